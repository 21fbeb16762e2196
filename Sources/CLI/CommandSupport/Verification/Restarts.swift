import API
import Chain
import Codec
import Cryptography
import Foundation
import GenesisTool
import KeyTool
import LightClient
import Terminal
import Texts

// Anyone can derive a restart, so only the user can decide that one continues their chain.
extension ClientOptions {
    /// The node's genesis, if it claims to continue the chain with this genesis hash.
    package func restart(of earlier: Digest) async throws -> Genesis? {
        let node = try client(isRelay: true)
        guard try await node.get(Routes.chain).genesisHash != earlier,
            let genesis = try? await node.offeredGenesis()
        else { return nil }
        return genesis.continues(earlier) ? genesis : nil
    }

    package func offeredGenesis() async throws -> Genesis {
        try await client(isRelay: true).offeredGenesis()
    }

    /// Shows a restart, and pins its genesis if the user supplies the same hash.
    package func follow(_ genesis: Genesis, confirmedBy hash: String?) throws {
        if let problem = genesis.check().first {
            throw CommandError(
                "genesis.invalid",
                "the node's genesis is invalid: \(printable(problem.description))",
                hint: "use another node", exit: .refused)
        }
        let home = Home.path(home)
        let known = try FollowedChain.pinned(genesis.chainID, home: home)
        let ancestor = genesis.lineage.first { $0.genesisHash == known?.genesisHash }
        let isFollowed = known?.genesisHash == genesis.hash
        guard let old = genesis.continuation, known == nil || isFollowed || ancestor != nil else {
            throw CommandError(
                "genesis.other_chain", "the node's chain is not a restart of the one that you use",
                hint: "use another node. To trust a different chain with this ID, delete "
                    + FollowedChain.file(of: genesis.chainID, home: home)
                    + " and replace any genesis.json in \(home)", exit: .refused)
        }
        var lines = [
            Line.title("The node says that \(genesis.chainID) was restarted."),
            .field("after", "block \(old.height), of \(TimeText.print(genesis.time))"),
        ]
        if let ancestor, ancestor.genesisHash != old.genesisHash {
            lines.append(.field("earlier", "another restart, after block \(ancestor.height)"))
        }
        let dropped = ancestor.flatMap { known?.height.lowered(by: $0.height.value).value } ?? 0
        lines.append(
            .field(
                "dropped",
                (dropped > 0
                    ? "at least \(dropped) blocks that you have verified" : "any later blocks")))
        Console.note(lines + genesis.restartSummary)
        try Self.confirm(genesis.hash, given: hash)
        if !isFollowed { try FollowedChain.pin(LightClient(genesis), home: home) }
        try FollowedChain.write(
            [], to: FollowedChain.confirmation(of: genesis.hash, home: home), home: home)
    }

    private static func confirm(_ hash: Digest, given: String?) throws {
        let source = "a source other than this node, such as an operator whom you know"
        var text = given
        if text == nil, Console.isInputTerminal {
            Console.note("To follow this restart, enter the new genesis hash from \(source):")
            text = readLine() ?? ""
        }
        guard let text else {
            throw CommandError(
                "confirm.needed", "the restart has not been confirmed",
                hint: "pass --genesis-hash with the new hash from \(source)", exit: .refused)
        }
        guard Digest(hex: text.trimmingInvisible.lowercased()) == hash else {
            throw CommandError(
                "genesis.other_chain", "that is not the genesis hash of this node's chain",
                hint: "copy all 64 characters again, or use another node; nothing was changed",
                exit: .refused)
        }
    }
}

extension ChainInfo {
    /// Call this before records of an earlier chain are carried over, even without verification.
    package func checkRestartIsConfirmed(home: String?) throws {
        // A pin is not enough, because the first verified read creates one.
        let file = FollowedChain.confirmation(of: genesisHash, home: Home.path(home))
        guard FileManager.default.fileExists(atPath: file) else {
            throw CommandError.unconfirmedRestart
        }
    }
}

extension CommandError {
    static var unconfirmedRestart: CommandError {
        CommandError(
            "light.restarted", "the node says that the chain was restarted",
            hint: "review the restart and confirm its genesis hash: "
                + NextCommand.text(["genesis", "follow"]), exit: .refused)
    }
}

extension Genesis {
    func continues(_ earlier: Digest) -> Bool { lineage.contains { $0.genesisHash == earlier } }
}
