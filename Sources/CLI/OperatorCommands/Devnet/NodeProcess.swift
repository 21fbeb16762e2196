import Foundation
import Terminal

/// The process of a node, as the system lists it: nothing that was noted down can be out of date.
struct NodeProcess {
    let id: Int32
    /// The home that it was started for.
    let home: String
    /// Whether a signal has stopped it until another one lets it go on.
    let isPaused: Bool
    private let arguments: [String]

    /// All processes that `DevnetNode.start` began and that have not ended.
    static func all() -> [NodeProcess] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: "/proc")) ?? []
        return names.compactMap { Int32($0) }.compactMap(NodeProcess.init)
    }

    /// nil if it is gone, or no node. One that has ended has no words any more.
    private init?(_ id: Int32) {
        let command = FileManager.default.contents(atPath: "/proc/\(id)/cmdline") ?? Data()
        let words = command.split(separator: 0).map { String(decoding: $0, as: UTF8.self) }
        guard words.count > 4, words[1...3].elementsEqual(NodeProcess.words) else { return nil }
        self.id = id
        home = Devnet.resolved(words[4].hasPrefix("/") ? words[4] : "/proc/\(id)/cwd/\(words[4])")
        arguments = Array(words.dropFirst())
        isPaused = NodeProcess.state(of: id) == "T"
    }

    /// Whether this binary runs in it, as `node.start()` would run it now.
    func isCurrent(for node: DevnetNode) -> Bool {
        arguments == node.arguments
            && Devnet.resolved("/proc/\(id)/exe") == Devnet.resolved("/proc/self/exe")
    }

    /// What comes before the home.
    static let words = ["node", "start", "--home"]

    /// A letter of proc(5); nil if there is no such process.
    private static func state(of id: Int32) -> Character? {
        // The name before it may have brackets and spaces.
        let stat = FileManager.default.contents(atPath: "/proc/\(id)/stat") ?? Data()
        return String(decoding: stat, as: UTF8.self).split(separator: ")").last?
            .first { $0 != " " }
    }

    /// Whether it has let go of everything: files, locks, ports. Nobody may have asked how it
    /// ended, and its first thread may be over before the others.
    private var hasEnded: Bool {
        guard let state = NodeProcess.state(of: id) else { return true }
        let threads = try? FileManager.default.contentsOfDirectory(atPath: "/proc/\(id)/task")
        return "ZX".contains(state) && threads?.count ?? 0 <= 1
    }

    /// Ends processes and returns when they are gone.
    ///
    /// - Parameter milliseconds: how long they may take to end by themselves; 0 kills them.
    static func end(_ processes: [NodeProcess], within milliseconds: UInt32 = 0) {
        var patience = milliseconds
        for process in processes {
            kill(process.id, milliseconds > 0 ? SIGTERM : SIGKILL)
            kill(process.id, SIGCONT)
        }
        while !processes.allSatisfy(\.hasEnded) {
            usleep(5_000)
            guard patience > 0 else { continue }
            patience -= min(5, patience)
            if patience == 0 { processes.forEach { kill($0.id, SIGKILL) } }
        }
    }
}
