import API
import Chain
import Cryptography
import Foundation
import HomeDirectory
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

    private static func directory(_ home: String?) -> String {
        HomeEntry.lanes.path(in: Home.path(home))
    }

    /// Held from choosing a slot until it is recorded.
    static func lock(home: String?) -> FileLock {
        try? HomeEntry.lanes.createDirectory(in: Home.path(home))
        return FileLock.editing(directory(home))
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
            try DurableFile.createDirectory(directory, access: HomeEntry.lanes.access)
            try DurableFile.replace(path, with: json(slots), access: HomeEntry.lanes.access)
        } catch {
            Console.note("warning: cannot write \(path); later files may collide with this one")
        }
    }

    static func absolutePath(_ file: String) -> String? {
        file == "-" ? nil : URL(fileURLWithPath: file).standardizedFileURL.path
    }
}
