import Foundation

/// Recognises the directory of a local test network.
public enum DevnetDirectory {
    public static let record = "devnet.json"
    public static let conditions = "conditions.json"
    /// Marks a network that `Tools/localnet` made up to release 0.6.
    public static let localnetMarker = ".localnet"

    /// The record alone proves nothing, because `Genesis/devnet.json` has the same name.
    public static func exists(_ path: String) -> Bool {
        [[record, conditions], [localnetMarker, "genesis.json"]].contains { names in
            names.allSatisfy { FileManager.default.fileExists(atPath: "\(path)/\($0)") }
        }
    }

    /// The network whose own home, or whose validator's home, this is.
    static func containing(home: String) -> String? {
        let url = URL(fileURLWithPath: home).resolvingSymlinksInPath()
        let isValidator = url.lastPathComponent.hasPrefix("validator")
        return [url, isValidator ? url.deletingLastPathComponent() : url].map(\.path)
            .first(where: exists)
    }
}
