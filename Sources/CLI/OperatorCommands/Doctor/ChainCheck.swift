import API
import Chain
import Codec
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import Host
import Node
import Terminal

/// What only nodes can tell: whether this one keeps up with the chain, and whether another one uses
/// its keys.
struct ChainCheck {
    let home: NodeHome
    let process: DatabaseHolder?
    /// Where the home's own node answers, if it runs.
    let own: String?
    /// The API of another node, if the operator named one.
    let other: String?
    /// Nil unless the home has a remote signer that replies.
    var signer: SignerStatus?

    func run(_ checkup: inout Checkup) async {
        if let own { await checkOwn(at: own, &checkup) }
        guard let other else {
            if let checkpoint {
                checkup.unknown("checkpoint", "\(checkpoint) was not compared with another node")
            }
            return checkup.unknown(
                "others", "compare with another node: --node URL")
        }
        await compare(with: other, &checkup)
    }

    private func client(_ base: String) throws -> Client { try Client(base: base, patience: 10) }

    private var networkKey: String? { try? home.readKey(.network).publicKey.hex }

    /// A signer's active node runs under the validator's network key instead of its own.
    private func isOwn(_ nodeID: String) -> Bool {
        nodeID == networkKey || signer?.isActive == true && nodeID == signer?.networkKey.hex
    }

    private var consensusKeys: [PublicKey] {
        home.usesRemoteSigner ? signer?.keys ?? [] : home.localPublicKeys
    }

    private var checkpoint: Checkpoint? {
        try? NodeSettings.load(home.configuration).disk.checkpoint
    }

    // MARK: The own node

    private func checkOwn(at base: String, _ checkup: inout Checkup) async {
        guard let client = try? client(base),
            let status = try? await client.unverified(Routes.status).marked
        else {
            guard let process else { return checkup.unknown("node", "not running") }
            guard process.isVisible else {
                return checkup.unknown(
                    "node",
                    "running in another container or on another host, and not reachable at "
                        + "\(base); run `althing doctor` there")
            }
            return checkup.wrong(
                "node", "process \(process.id) is running but does not respond at \(base)",
                cure:
                    "check its log; if there is no new entry for a minute, run `kill "
                    + "\(process.id)`, then "
                    + Shell.command(["node", "start", "--home", home.path]))
        }
        let isUnknown = home.usesRemoteSigner && signer == nil
        guard isOwn(status.nodeID) || isUnknown, process != nil else {
            return checkup.wrong(
                "node",
                "the node at \(base) uses a different home directory"
                    + (status.nodeID == networkKey ? ", with the same keys" : ""),
                cure: status.nodeID == networkKey
                    ? "keep only one of them: two nodes with the same key double-sign and are "
                        + "slashed"
                    : Shell.command(["node", "config", "get", "api.listen", "--home", home.path]))
        }
        if status.version == Node.version {
            checkup.fine("program", "version \(Node.version)")
        } else {
            checkup.wrong(
                "program",
                "the node runs version \(printable(status.version)), but \(Node.version) is "
                    + "installed",
                cure: "restart the node")
        }
        await checkHealth(client, hasPeers: status.peers.value > 0, &checkup)
        await checkProtocol(client, &checkup)
    }

    /// An old protocol is no fault of this node, because only a vote can upgrade the chain.
    private func checkProtocol(_ client: Client, _ checkup: inout Checkup) async {
        guard let upgrade = try? await client.get(Routes.upgrade),
            let advice = Revision(version: upgrade.version).flatMap(Self.upgradeAdvice)
        else { return }
        checkup.unknown("protocol", advice)
    }

    static func upgradeAdvice(for revision: Revision) -> String? {
        let risk: String
        switch revision {
        case .one, .two:
            risk =
                "new stake can take over voting power and one round of votes can drain the treasury"
        case .three:
            risk = "new stake can bypass the activation limit and withdrawn stake can decide a vote"
        case .four: risk = "a small holder can capture a committee through an election"
        case .five: risk = "a minority can take an elected committee, and nobody can stop it"
        case .six: risk = "a spend can pass without a quorum, and a committee may pay at once"
        case .seven: return nil
        }
        let released = Revision.allCases.last { $0 > revision && !$0.isDraft }
        let remedy =
            released.map { ", until an upgrade proposal activates version \($0.name)" }
            ?? "; propose an upgrade once version \(Revision.newest.rawValue) is released"
        return "under version \(revision.name), \(risk)\(remedy)"
    }

    private func checkHealth(_ client: Client, hasPeers: Bool, _ checkup: inout Checkup) async {
        guard let health = try? await client.health() else {
            return checkup.unknown("ready", "not reported by the node")
        }
        for problem in health.problems { checkup.add(problem) }
        // The node's own report replaces the finding from its files.
        if checkup.has(.signerDown) { checkup.removeFault("signer") }
        if (try? await client.readiness())?.ready == true {
            checkup.fine("ready", "the node is in sync")
        }
        if health.voting { checkup.fine("voting", "the validator is voting") }
        guard !checkup.has(.clock) else { return }
        guard hasPeers else { return checkup.unknown("clock", "no peer has reported its time") }
        checkup.fine("clock", "in sync with peers")
    }

    // MARK: Another node

    private func compare(with base: String, _ checkup: inout Checkup) async {
        let client: Client
        let status: Answered<StatusJSON>
        do {
            client = try self.client(base)
            status = try await client.unverified(Routes.status).marked
        } catch {
            return checkup.wrong("others", error)
        }
        guard !isOwn(status.nodeID) || process == nil else {
            return checkup.unknown("others", "that URL is this node itself")
        }
        if let genesis = try? GenesisFile.read(home.genesis), genesis.hash != status.genesisHash {
            return await explain(genesis, beside: status.genesisHash, client, &checkup)
        }
        if ChainCheck.isOlder(Node.version, than: status.version) {
            checkup.wrong(
                "program",
                "the other node runs version \(printable(status.version)), but \(Node.version) is "
                    + "installed here",
                cure: "install that release")
        }
        await checkCheckpoint(client, newest: status.checkpoint, &checkup)
        if process == nil {
            await checkUse(client, hasSeat: status.validator.index != nil, &checkup)
        }
        // A local key shows which validator a wrong signer should have served.
        for key in consensusKeys.reversed() + (signer == nil ? [] : home.localPublicKeys) {
            let found: ValidatorJSON?
            do { found = try await client.validator(withKey: key) } catch {
                return checkup.unknown("record", "not checked: cannot query the validators")
            }
            guard let validator = found else { continue }
            checkRegistration(validator, &checkup)
            if !home.usesRemoteSigner { await checkRecord(client, validator, &checkup) }
            return
        }
    }

    /// What a stopped or lagging node cannot report itself.
    private func checkRegistration(_ validator: ValidatorJSON, _ checkup: inout Checkup) {
        if !consensusKeys.contains(validator.publicKey), !checkup.has(.keyMissing) {
            let message =
                "The chain expects the key \(validator.publicKey), which is not in use here."
            checkup.add(.init(.keyMissing, message))
        }
        if validator.jail != nil, !checkup.has(.jailed) {
            checkup.add(.init(.jailed, "The validator is jailed."))
        }
    }

    /// - Parameter newest: the checkpoint that the other node is at.
    private func checkCheckpoint(
        _ client: Client, newest: Checkpoint?, _ checkup: inout Checkup
    ) async {
        guard let own = checkpoint else { return }
        let hasEnded = newest.map { own.epoch <= $0.epoch } ?? false
        let end = hasEnded ? await client.end(of: own.epoch) : nil
        guard end?.hash != own.hash else {
            return checkup.fine("checkpoint", "matches the other node's history")
        }
        guard !hasEnded || end != nil else {
            return checkup.unknown(
                "checkpoint", "the other node does not have the last block of epoch \(own.epoch)")
        }
        checkup.wrong(
            "checkpoint", "the other node's history does not include the checkpoint \(own)",
            cure: "if you trust that node: "
                + Shell.command([
                    "node", "config", "set", DiskSettings.checkpointKey, newest?.description ?? "",
                    "--home", home.path,
                ]))
    }

    /// The other node has another genesis. One of the two may have been founded anew on the other.
    private func explain(
        _ own: Genesis, beside hash: Digest, _ client: Client, _ checkup: inout Checkup
    ) async {
        let node = "the node at \(client.displayedBase)"
        guard !own.lineage.contains(where: { $0.genesisHash == hash }) else {
            return checkup.unknown(
                "others", "\(node) is still on the old chain, which this node's genesis continues")
        }
        let other = (try? await client.bytes(Routes.genesis)).flatMap { try? Genesis(decoding: $0) }
        let ancestors = other?.hash == hash ? other?.lineage.map(\.genesisHash) ?? [] : []
        // The other chain continues this one, or corrects it.
        let common = [own.hash, own.continuation?.genesisHash].firstIndex {
            $0.map(ancestors.contains) == true
        }
        guard let old = other?.continuation, let common else {
            // `mv -n` needs a free name. `;` lets the line be repeated after `init` has failed.
            var kept = home.keptGenesisFile(own.hash)
            while home.exists(kept) { kept += "+" }
            return checkup.wrong(
                "genesis", "\(node) has a different genesis: \(hash)",
                cure: "use the same genesis file as the other nodes: "
                    + Shell.move(home.genesis, to: kept) + "; "
                    + Shell.command(["init", "--home", home.path, "--genesis", "FILE"]))
        }
        let restore = [
            "snapshot", "restore", "SNAPSHOT", "--genesis", "GENESIS", "--home", home.path,
        ]
        guard common == 0 else {
            return checkup.wrong(
                "genesis", "\(node) has another restart of the same chain: \(hash)",
                cure: "ask the other operators which is right. If theirs is, get its genesis and "
                    + "snapshot, stop the node, and run: "
                    + Shell.command(restore + ["--replace-genesis"]))
        }
        checkup.wrong(
            "genesis",
            "\(node) reports that the chain restarted from a new genesis after block "
                + "\(old.height): \(hash)",
            cure: "confirm the hash with other operators, get their genesis and snapshot, stop "
                + "the node, and run this for each restart that it has missed: "
                + Shell.command(restore))
    }

    static func isOlder(_ version: String, than other: String) -> Bool {
        func numbers(_ text: String) -> [Int] { text.split(separator: ".").map { Int($0) ?? 0 } }
        return numbers(version).lexicographicallyPrecedes(numbers(other))
    }

    /// The home's node does not run here, so that nobody may be connected with its key.
    private func checkUse(_ client: Client, hasSeat: Bool, _ checkup: inout Checkup) async {
        guard let key = networkKey,
            let peers = try? await client.unverifiedList(Routes.peers, limit: 1_000).marked
        else { return checkup.unknown("copy", "not checked: cannot compare with the node's peers") }
        guard peers.contains(where: { $0.nodeID == key }) else {
            guard !hasSeat else { return }
            return checkup.unknown(
                "copy", "to detect a duplicate of this node, pass a validator's API as --node")
        }
        checkup.wrong(
            "copy", "a node with the same keys is running on another machine",
            cure: "do not start this node; to create a separate one: "
                + Shell.command(["init", "--home", home.path + "-2", "--genesis", home.genesis]))
    }

    /// Blocks that are looked at for votes of the key: a record from a backup lacks all of them.
    private static let blocksMax = 20

    private func checkRecord(_ client: Client, _ validator: ValidatorJSON, _ checkup: inout Checkup)
        async
    {
        guard let seat = validator.seat, consensusKeys.contains(seat.publicKey) else { return }
        guard
            let heads = try? await client.unverifiedList(Routes.blocks, limit: ChainCheck.blocksMax)
                .marked
        else { return checkup.unknown("record", "not checked: the other node lists no blocks") }
        for head in heads where head.epoch == seat.epoch {
            guard let block = try? await client.unverified(Routes.block, head.hash.hex).marked,
                let view = block.value.latestVote(of: seat.index)
            else { continue }
            let epoch = try? await client.unverified(Routes.epoch, head.epoch).marked.value
            guard let instance = epoch?.instance else { break }
            // Read after the vote was seen, so that a record that goes on has it.
            let history: SigningHistory
            do { history = try SignerRecord.history(in: home.signedVotes) } catch {
                return checkup.unknown("record", "not checked: \(error)")
            }
            guard history.lastVote != nil else {
                return checkup.unknown("record", "not checked: the signing record has no vote")
            }
            guard history.reaches(view, in: instance) else {
                return checkup.wrong(
                    "record",
                    "the chain has votes by this key that are not in the signing record: the "
                        + "record is from a backup, or another host uses the key",
                    cure: "stop the other host if there is one, then "
                        + Shell.command([
                            "validator", "resume", "--node-home", home.path, "--node", client.base,
                        ]))
            }
            return checkup.fine("record", "matches the votes on chain")
        }
        checkup.unknown("record", "not checked: the latest blocks have no vote by this key")
    }
}
