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
        let node = try unverifiedClient()
        guard try await node.get(Routes.chain).genesisHash != earlier,
            let genesis = try? await node.offeredGenesis()
        else { return nil }
        return genesis.continues(earlier) ? genesis : nil
    }

    package func offeredGenesis() async throws -> Genesis {
        try await unverifiedClient().offeredGenesis()
    }

    /// Pins a genesis hash from an invitation, if the home trusts no chain yet.
    ///
    /// - Returns: false if the node serves another chain, which then is not pinned.
    package func pinFirstChain(_ hash: Digest) async throws -> Bool {
        let pins = PinnedChains(home: Home.path(home))
        guard verify, try pins.all().isEmpty, pins.ownGenesis() == nil else { return true }
        let genesis = try await offeredGenesis()
        guard genesis.hash == hash, let client = try? LightClient(genesis) else { return false }
        Client.cache(genesis, home: pins.home)
        try? pins.save(client)
        return true
    }

    /// Shows the node's chain, and pins it if the user supplies the same genesis hash.
    package func follow(_ genesis: Genesis, confirmedBy hash: String?) throws {
        if let problem = genesis.check().first {
            throw CommandError(
                "genesis.invalid",
                "the node's genesis is invalid: \(printable(problem.description))",
                hint: "use another node", exit: .refused)
        }
        let pins = PinnedChains(home: Home.path(home))
        // This command also repairs a corrupt pin.
        var known = (try? pins.all()) ?? []
        if known.isEmpty, let own = pins.ownGenesis() { known = [try LightClient(own)] }
        let same = known.first { $0.genesisHash == genesis.hash }
        var lines = Self.review(genesis, after: known)
        for other in known
        where other.genesisHash != genesis.hash && !genesis.continues(other.genesisHash) {
            lines.append(
                .warning("it replaces \(other.chainID), the different chain that you use now"))
        }
        Console.note(lines)
        try Self.confirm(genesis.hash, given: hash)
        // A valid pin protects more than the genesis does, but a devnet may have been restored.
        let kept = same.flatMap {
            $0.isTrusted(at: .now) && genesis.kind != .development ? $0 : nil
        }
        try pins.replace(with: kept ?? LightClient(genesis))
        try pins.confirm(genesis.hash)
        Client.cache(genesis, home: pins.home)
    }

    private static func review(_ genesis: Genesis, after known: [LightClient]) -> [Line] {
        guard let old = genesis.continuation else {
            return [
                .title("The node serves \(genesis.chainID)."),
                .field("launch", TimeText.print(genesis.time)),
            ]
        }
        let pinned = known.first { genesis.continues($0.genesisHash) }
        let ancestor = genesis.lineage.first { $0.genesisHash == pinned?.genesisHash }
        var lines = [
            Line.title("The node says that \(genesis.chainID) was restarted."),
            .field("after", "block \(old.height), of \(TimeText.print(genesis.time))"),
        ]
        if let ancestor, ancestor.genesisHash != old.genesisHash {
            lines.append(.field("earlier", "another restart, after block \(ancestor.height)"))
        }
        let dropped = ancestor.flatMap { pinned?.height.lowered(by: $0.height.value).value } ?? 0
        lines.append(
            .field(
                "dropped",
                (dropped > 0
                    ? "at least \(dropped) blocks that you have verified" : "any later blocks")))
        return lines + genesis.restartSummary
    }

    private static func confirm(_ hash: Digest, given: String?) throws {
        let source = "a source other than this node, such as an operator whom you know"
        var text = given
        if text == nil, Console.isInputTerminal {
            Console.note("To follow this chain, enter its genesis hash from \(source):")
            text = readLine() ?? ""
        }
        guard let text else {
            throw CommandError(
                "confirm.needed", "the genesis hash has not been confirmed",
                hint: "pass --genesis-hash with the hash from \(source)", exit: .refused)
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
        guard PinnedChains(home: Home.path(home)).isConfirmed(genesisHash) else {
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
