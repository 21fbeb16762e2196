import Chain
import Codec
import Cryptography
import Foundation
import Terminal

/// The two requests of the SSH agent protocol that signing needs.
///
/// Source: draft-ietf-sshm-ssh-agent, "Requesting a list of keys" and "Private key operations".
public struct SSHAgent: Sendable {
    private static let replyBytesMax = 256 << 10

    public let socket: String
    /// A device may wait for a touch.
    var signingTime = Duration.seconds(60)

    public init(socket: String) { self.socket = socket }

    /// Without the variable, ssh-add would give the key to the user's login agent.
    private var sshAdd: String { "SSH_AUTH_SOCK=\(Shell.quoted(socket)) ssh-add" }
    var addCommand: String { "\(sshAdd) -s DRIVER" }

    /// OpenSSH keeps an unplugged card's dead session, and refuses to load its driver twice.
    private var reloadHint: String {
        "connect the device, and reload its driver: `\(sshAdd) -e DRIVER`, then `\(addCommand)`"
    }

    /// The keys that the ledger accepts.
    func identities(within time: Duration = .seconds(5)) throws -> [SSHIdentity] {
        var reply = try exchange([11], expecting: 12, within: time)
        guard let count = reply.number() else { throw malformed }
        var found: [SSHIdentity] = []
        for _ in 0..<count {
            guard let blob = reply.string(), let comment = reply.string() else { throw malformed }
            if let identity = SSHIdentity(blob: blob, comment: comment) { found.append(identity) }
        }
        return found
    }

    public func has(_ key: PublicKey, within time: Duration) throws -> Bool {
        try identities(within: time).contains { $0.key.ed25519 == key }
    }

    /// Returns only a signature that the ledger accepts.
    public func sign(_ message: [UInt8], with key: AccountKey) throws -> TransactionSignature {
        guard let identity = try identities().first(where: { $0.key == key }) else {
            throw CommandError(
                "agent.key_missing", "the agent at \(socket) does not have the key \(key.text)",
                hint: reloadHint, exit: .refused)
        }
        Console.note("signing with \(identity.fingerprint); the device may need a touch")
        return try sign(message, as: identity, within: signingTime)
    }

    /// Signs with one request, for a service. Returns only a valid signature.
    public func sign(_ message: [UInt8], withEd25519 key: PublicKey, within time: Duration) throws
        -> Signature
    {
        let blob = SSHFields.string(Array("ssh-ed25519".utf8)) + SSHFields.string(key.bytes)
        guard let identity = SSHIdentity(blob: blob, comment: []) else { throw malformed }
        return try sign(message, as: identity, within: time).signature
    }

    /// Whether this is the agent that the user's SSH sessions may forward.
    public var isLoginAgent: Bool {
        let paths = [ProcessInfo.processInfo.environment["SSH_AUTH_SOCK"], socket].map {
            $0.map { URL(fileURLWithPath: $0).resolvingSymlinksInPath() }
        }
        return paths[0] == paths[1]
    }

    /// - Parameter fingerprint: nil if the agent has only one usable key.
    public func choose(fingerprint: String?) throws -> AccountKey {
        let all = try identities()
        let matches = all.filter { fingerprint == nil || $0.fingerprint == fingerprint }
        if matches.count == 1 { return matches[0].key }
        let choices = all.map { "\n  \($0.fingerprint)  \($0.comment)" }.joined()
        let hint =
            all.isEmpty
            ? "add one with `\(addCommand)`" : "pass --fingerprint with one of:" + choices
        throw matches.isEmpty
            ? CommandError(
                "agent.key_missing", "the agent has no matching Ed25519 or P-256 key", hint: hint,
                exit: .refused)
            : CommandError(
                "agent.several_keys", "the agent has several keys", hint: hint, exit: .usage)
    }

    private func sign(_ message: [UInt8], as identity: SSHIdentity, within time: Duration) throws
        -> TransactionSignature
    {
        let fields = SSHFields.string(identity.blob) + SSHFields.string(message)
        var reply = try exchange([13] + fields + [0, 0, 0, 0], expecting: 14, within: time)
        guard let signature = reply.string().flatMap(identity.signature),
            signature.isValid(for: message)
        else { throw malformed }
        return signature
    }

    private func exchange(_ request: [UInt8], expecting type: UInt8, within time: Duration) throws
        -> SSHFields
    {
        let (connection, deadline) = (try connect(), ContinuousClock.now + time)
        defer { close(connection) }
        let frame = SSHFields.string(request)
        guard send(connection, frame, frame.count, Int32(MSG_NOSIGNAL)) == frame.count else {
            throw unreachable(errno)
        }
        var head = SSHFields(try read(4, from: connection, until: deadline))
        guard let length = head.number(), (1...Self.replyBytesMax).contains(length) else {
            throw malformed
        }
        let reply = try read(length, from: connection, until: deadline)
        guard reply[0] == type else {
            throw CommandError(
                "agent.refused", "the agent at \(socket) refused the request",
                hint: reloadHint + ". Or use another key", exit: .refused)
        }
        return SSHFields(Array(reply.dropFirst()))
    }

    private func connect() throws -> Int32 {
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        guard socket.utf8.count < MemoryLayout.size(ofValue: address.sun_path) else {
            throw unreachable(ENAMETOOLONG)
        }
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: socket.utf8) }
        let type = SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue | SOCK_NONBLOCK.rawValue
        let connection = Glibc.socket(AF_UNIX, Int32(type), 0)
        let result = withUnsafeBytes(of: address) {
            Glibc.connect(
                connection, $0.baseAddress?.assumingMemoryBound(to: sockaddr.self),
                socklen_t($0.count))
        }
        guard result != 0 else { return connection }
        defer { close(connection) }
        throw unreachable(errno)
    }

    private func read(_ count: Int, from connection: Int32, until deadline: ContinuousClock.Instant)
        throws -> [UInt8]
    {
        var (bytes, buffer) = ([UInt8](), [UInt8](repeating: 0, count: count))
        while bytes.count < count {
            guard ContinuousClock.now < deadline else {
                throw CommandError(
                    "agent.timeout", "the agent at \(socket) did not reply in time",
                    hint: "try again, and touch the device if it blinks", exit: .refused)
            }
            var wanted = pollfd(fd: connection, events: Int16(POLLIN), revents: 0)
            guard poll(&wanted, 1, 100) > 0 else { continue }
            let received = recv(connection, &buffer, count - bytes.count, 0)
            guard received > 0 else { throw malformed }
            bytes += buffer[..<received]
        }
        return bytes
    }

    private func unreachable(_ code: Int32) -> CommandError {
        // A killed agent leaves its socket behind, where no new one can listen.
        var file = stat()
        let isStale =
            code == ECONNREFUSED && lstat(socket, &file) == 0 && file.st_mode & S_IFMT == S_IFSOCK
        let removal = isStale ? "rm \(Shell.quoted(socket)); " : ""
        return CommandError(
            "agent.unreachable",
            "cannot reach an SSH agent at \(socket): \(String(cString: strerror(code)))",
            hint:
                "start it with `\(removal)ssh-agent -a \(Shell.quoted(socket))`, "
                + "then run `\(addCommand)`",
            exit: .refused)
    }

    private var malformed: CommandError {
        CommandError(
            "agent.invalid_reply", "the agent at \(socket) sent an invalid reply or signature",
            exit: .refused)
    }
}
