import API
import Chain
import Cryptography
import Foundation
import KeyTool
import Terminal

/// The lanes that this home has given to saved transactions. Nodes do not know about unsubmitted
/// files, so without this record a file could find no lane after everyone has signed it.
struct SavedLanes {
    struct Slot: Codable, Equatable {
        let lane: UInt16
        let sequence: UInt64
        let validUntil: Height
        var expiresAt: Timestamp?
        /// The absolute path of the file that holds the slot; nil for standard output.
        var file: String?
    }

    private let directory: String
    private let path: String

    init(of account: Address, _ chain: ChainInfo, home: String?) {
        directory = Self.directory(home)
        path = "\(directory)/\(chain.genesisHash.hex.prefix(16))-\(chain.text(account)).json"
    }

    private static func directory(_ home: String?) -> String { Home.path(home) + "/lanes" }

    /// Held from choosing a slot until it is recorded.
    static func lock(home: String?) -> EditLock? {
        try? FileManager.default.createDirectory(
            atPath: Home.path(home), withIntermediateDirectories: true,
            attributes: [.posixPermissions: 0o700])
        return EditLock(directory(home))
    }

    /// The slots of files that are neither used nor expired.
    func outstanding(beside live: [LaneJSON], at status: StatusJSON) -> [Slot] {
        guard FileManager.default.fileExists(atPath: path) else { return [] }
        guard let text = try? GivenText.read(file: path, atMost: GivenText.largeBytesMax),
            let slots = try? JSONDecoder().decode([Slot].self, from: Data(text.utf8))
        else {
            Console.note("warning: cannot read \(path); earlier files may collide with this one")
            return []
        }
        return slots.filter { slot in
            slot.validUntil > status.height && slot.expiresAt ?? status.timeMs >= status.timeMs
                && !live.contains { $0.lane == slot.lane && $0.sequence.value > slot.sequence }
        }
    }

    /// A read-only home can still save transactions, so a failure is only a warning.
    func record(_ slots: [Slot]) {
        do {
            try FileManager.default.createDirectory(
                atPath: directory, withIntermediateDirectories: true)
            try Data(json(slots)).write(to: URL(fileURLWithPath: path), options: .atomic)
        } catch {
            Console.note("warning: cannot write \(path); later files may collide with this one")
        }
    }

    static func absolutePath(_ file: String) -> String? {
        file == "-" ? nil : URL(fileURLWithPath: file).standardizedFileURL.path
    }
}
