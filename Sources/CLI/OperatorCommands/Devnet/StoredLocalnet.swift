import Chain
import Foundation
import KeyTool
import Node
import Terminal

/// Converts a network that `Tools/localnet` made up to release 0.6 into a devnet, by adding files.
enum StoredLocalnet {
    /// Holds the target that the default home's link had before this network took it.
    private static let previousDefault = ".default-before"

    static func isOwn(_ name: String) -> Bool {
        [DevnetDirectory.localnetMarker, previousDefault, ".listen", ".release"].contains(name)
            || name.wholeMatch(of: /entry[0-9]+\.json/) != nil
    }

    /// Repeatable, because the record is written last.
    static func convert(_ devnet: Devnet) throws {
        guard !FileManager.default.fileExists(atPath: devnet.recordFile) else { return }
        try restoreDefaultHome()
        try DevnetFounder.saveFaucetKey(in: devnet.path)
        let conditions = (try? devnet.conditions()) ?? DevelopmentConditions(since: .machine)
        try Devnet.write(conditions, to: devnet.conditionsFile)
        if !devnet.processes().isEmpty { try devnet.becomeDefault() }
        try Devnet.write(Devnet.Record(changed: .machine), to: devnet.recordFile)
    }

    /// - Throws: while validators that the script started run, because they ignore the conditions.
    static func checkIsRestarted(_ devnet: Devnet) throws {
        let running = devnet.processes()
        guard Devnet.names(in: devnet.path).contains(DevnetDirectory.localnetMarker),
            devnet.nodes.contains(where: { running[$0.number]?.isCurrent(for: $0) == false })
        else { return }
        throw CommandError(
            "devnet.running", "the validators run an earlier build, which ignores this command",
            hint: "restart them: " + devnet.command("up"), exit: .refused)
    }

    /// The script linked the default home to its network, where real keys would then be saved.
    private static func restoreDefaultHome() throws {
        let link = Home.nodePath(nil, environment: ["HOME": Home.expanded("~")])
        let manager = FileManager.default
        // Networks may have taken the link from each other, even in a circle.
        for _ in 0..<32 {
            guard (try? manager.destinationOfSymbolicLink(atPath: link)) != nil,
                manager.fileExists(atPath: "\(link)/\(DevnetDirectory.localnetMarker)")
            else { return }
            let previous = try? String(
                contentsOfFile: "\(link)/\(previousDefault)", encoding: .utf8)
            Console.note(
                "\(link) no longer leads to the test network. Keys that you saved through it are "
                    + "in \(Devnet.resolved(link))/keys.")
            unlink(link)
            guard let target = previous?.split(separator: "\n").first else { return }
            try manager.createSymbolicLink(atPath: link, withDestinationPath: String(target))
            // A dangling link would prevent a new default home.
            guard manager.fileExists(atPath: link) else { break }
        }
        unlink(link)
    }
}
