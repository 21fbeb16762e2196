import CommandSupport
import Foundation
import GenesisTool
import Node
import Storage
import Terminal

/// What can be wrong with the machine: what the system gives a node, and what else takes it.
struct MachineCheck {
    let home: NodeHome
    /// nil if they cannot be read.
    let settings: NodeConfiguration?
    /// The node, if it runs.
    let process: DatabaseHolder?

    func run(_ checkup: inout Checkup) {
        if BuildProfile.isDevelopment {
            checkup.unknown(
                "build", "this is a development build; for a real network, " + BuildProfile.advice)
        }
        checkFiles(&checkup)
        checkMemory(&checkup)
        checkSpace(&checkup)
        checkDiskSpeed(&checkup)
        checkTreeFiles(&checkup)
        checkPorts(&checkup)
    }

    // MARK: Files and memory

    /// For the database, the peers and a good part of the API's clients.
    private static let filesMin = 4_096

    private func checkFiles(_ checkup: inout Checkup) {
        guard process?.isVisible ?? true else {
            return checkup.unknown("files", "not checked: the node's process is not visible here")
        }
        var limits = rlimit()
        getrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limits)
        // A node takes by itself what the hard limit allows; a service may have another than a
        // shell.
        let limit = process?.files?.limit ?? Int(clamping: limits.rlim_max)
        guard limit >= MachineCheck.filesMin else {
            checkup.wrong(
                "files", "the open file limit is only \(limit)",
                cure: "set LimitNOFILE=65536 in the node's service, or `ulimit -Hn 65536` in the "
                    + "shell that starts it")
            return
        }
        let open = process?.files.map { ", \($0.open) in use" } ?? ""
        checkup.fine("files", "open file limit \(limit)\(open)")
    }

    /// A node's peak memory (<doc:Measurements#Voting>), plus some for the system.
    private static let memoryMin: UInt64 = 512 << 20

    private func checkMemory(_ checkup: inout Checkup) {
        guard let text = try? String(contentsOfFile: "/proc/meminfo", encoding: .utf8),
            let line = text.split(separator: "\n").first(where: { $0.hasPrefix("MemAvailable:") }),
            let free = line.split(separator: " ").dropFirst().first.flatMap({ UInt64($0) })
        else {
            checkup.unknown("memory", "the system does not report how much is free")
            return
        }
        let size = sizeText(bytes: free << 10)
        guard free << 10 >= MachineCheck.memoryMin || process != nil else {
            checkup.wrong(
                "memory", "\(size) free, but a node needs up to 512 MiB",
                cure: "free some memory; to list the largest processes: `ps -e -o rss,pid,comm | "
                    + "sort -rn | head`")
            return
        }
        checkup.fine("memory", "\(size) free")
    }

    // MARK: The disk

    /// Weeks of a busy chain; alerts begin there, too.
    private static let spaceMin: UInt64 = 2 << 30

    private func checkSpace(_ checkup: inout Checkup) {
        checkSpace(at: home.path, as: "disk", &checkup)
        var (top, data) = (stat(), stat())
        guard stat(home.path, &top) == 0, stat(home.data, &data) == 0, top.st_dev != data.st_dev
        else { return }
        checkSpace(at: home.data + "/", as: "data disk", &checkup)
    }

    private func checkSpace(at path: String, as check: String, _ checkup: inout Checkup) {
        var disk = statvfs()
        guard statvfs(path, &disk) == 0 else {
            return checkup.unknown(check, "not checked: cannot read the free space of \(path)")
        }
        let free = UInt64(disk.f_bavail) * UInt64(disk.f_frsize)
        guard free >= MachineCheck.spaceMin, disk.f_favail > 1_000 || disk.f_files == 0 else {
            checkup.wrong(
                check, "\(sizeText(bytes: free)) and \(disk.f_favail) inodes free",
                cure: "free some disk space; to see the node's usage: `du -xh "
                    + "\(Shell.quoted(path)) | sort -h | tail`")
            return
        }
        checkup.fine(check, "\(sizeText(bytes: free)) free")
    }

    /// A running node reports this itself.
    private func checkTreeFiles(_ checkup: inout Checkup) {
        let path = "\(HomeFolder(path: home.path).database)/\(Database.treeDirectory)"
        guard process == nil, home.exists(path), access(path + "/", W_OK) != 0, errno != EROFS
        else { return }
        checkup.wrong(
            "tree files", "cannot write to \(path)",
            cure: "make it a directory that the node's user owns: `ls -ld \(Shell.quoted(path))`")
    }

    /// How long half of the votes may wait for the disk.
    private static let syncMillisecondsMax: UInt64 = 50

    private func checkDiskSpeed(_ checkup: inout Checkup) {
        if [home.path, home.data].contains(where: { (path: String) in
            access(path, W_OK) != 0 && errno == EROFS
        }) {
            return checkup.wrong(
                "read-only", "the file system of \(home.path) or its data is read-only",
                cure:
                    "look for disk errors with `dmesg`, and rescue the validator to another disk: "
                    + Shell.command(["validator", "export", "FILE", "--node-home", home.path]))
        }
        guard let microseconds = DiskTrial.syncMicroseconds(in: home.path) else {
            checkup.wrong(
                "disk speed", "cannot write to \(home.path)",
                cure: "run this command as the directory's owner: `ls -ld "
                    + "\(Shell.quoted(home.path))`")
            return
        }
        let time =
            "syncing a vote to disk takes \(microseconds / 1_000).\(microseconds / 100 % 10) ms"
        guard microseconds < MachineCheck.syncMillisecondsMax * 1_000 else {
            checkup.wrong(
                "disk speed", time,
                cure: "move the home to a faster disk, or reduce other disk load: `iostat -x 1`")
            return
        }
        checkup.fine("disk speed", time)
    }

    // MARK: Ports

    /// Only while the node is stopped: else it has them itself.
    func checkPorts(_ checkup: inout Checkup) {
        guard process == nil, let settings else { return }
        let hasDatagrams = settings.discovery.hasDatagrams
        checkPort(settings.listen, "p2p.listen", withDatagrams: hasDatagrams, &checkup)
        checkPort(settings.api, "api.listen", withDatagrams: false, &checkup)
    }

    private func checkPort(
        _ endpoint: NodeConfiguration.Endpoint, _ key: String, withDatagrams: Bool,
        _ checkup: inout Checkup
    ) {
        func isFree(_ port: Int) -> Bool {
            LocalPort.isFree(port) && (!withDatagrams || LocalPort.isFreeForDatagrams(port))
        }
        guard endpoint.port != 0, !isFree(endpoint.port) else {
            checkup.fine("ports", "\(endpoint.port) is free for \(key)")
            return
        }
        let rest = LocalPort.isFree(endpoint.port) ? " for UDP, which peer discovery needs" : ""
        checkup.wrong(
            "ports", "port \(endpoint.port) (\(key)) is already in use" + rest,
            cure: PortAdvice.command(moving: key, from: endpoint, home: home, isFree: isFree))
    }
}

/// Tries how fast a disk keeps what it is told to keep.
enum DiskTrial {
    private static let tries = 20

    /// The middle time of some small writes; nil if nothing can be written. No file is left behind,
    /// whatever ends the process: it has no name while it is used.
    static func syncMicroseconds(in folder: String) -> UInt64? {
        let path = "\(folder)/.doctor.\(getpid())"
        let file = open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
        guard file >= 0 else { return nil }
        unlink(path)
        defer { close(file) }
        let block = [UInt8](repeating: 7, count: 256)
        var times: [UInt64] = []
        for _ in 0..<tries {
            let start = DispatchTime.now().uptimeNanoseconds
            guard write(file, block, block.count) == block.count, fdatasync(file) == 0 else {
                return nil
            }
            times.append((DispatchTime.now().uptimeNanoseconds - start) / 1_000)
        }
        return times.sorted()[tries / 2]
    }
}
