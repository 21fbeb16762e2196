import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import HomeDirectory
import Host
import KeyTool
import Node
import Storage
import Terminal

/// Lets keys with an incomplete signing record sign again, on the best evidence of how far they can
/// have voted (<doc:VoteDurability#Lost-files>).
struct ResumeOptions: ParsableArguments {
    struct Result {
        var key: PublicKey?
        /// Nil if the key sits out an epoch.
        var mark: ResumeMark?
        let summary: String
    }

    @Option(
        help: """
            Instead of --node: a restart's genesis, on which the keys have never voted. If they \
            have, on any host, you risk slashing.
            """)
    var genesis: String?

    @Flag(name: .shortAndLong, help: "Skip the confirmation.")
    var yes = false

    /// For a remote signer's keys.
    @OptionGroup var password: PasswordOptions

    // MARK: A node's own keys

    func run(in home: NodeHome, asking client: Client?, isQuiet: Bool) async throws -> Result {
        try home.requireLocalSigner(
            otherwise: "run this command on the signer's machine, with its home as --node-home")
        try home.checkPresent()
        let chain = try home.checkedGenesis()
        try home.whileStopped {}
        var result: Result
        if let restart = try restart(of: chain.chainID, beside: client) {
            guard try start(home, on: restart) else { return Self.intact }
            result = Result(summary: "the key will vote on the restarted chain")
        } else if let client {
            let rotate = ["validator", "rotate-key", "--node-home", home.path, "--from", "NAME"]
            let point = try await Resumer(
                client: client,
                keys: try home.consensusKeys.map { try home.readKey($0).publicKey },
                networkKey: try home.readKey(.network).publicKey,
                isOnChain: { $0.genesisHash == chain.hash }, isQuiet: isQuiet,
                ifRetired: "start the node and register a new key: "
                    + Shell.command(rotate)
            ).find(isConfirmed: yes)
            try home.whileStopped { try point.write(to: home.signedVotes) }
            result = Result(key: point.key, mark: point.mark, summary: point.summary)
        } else {
            result = try useOwnData(of: StoredHome(home))
        }
        try home.adopt(home.signedVotes)
        unlink(HomeEntry.duplicate.path(in: home.path))
        result.key = try result.key ?? home.readKey(.consensus).publicKey
        return result
    }

    /// Going back undoes key rotations on the chain, so this also restores archived keys.
    ///
    /// - Returns: false if nothing needs to change.
    private func start(_ files: NodeHome, on restart: Genesis) throws -> Bool {
        let home = try StoredHome(files)
        guard home.genesis.hash == restart.hash else {
            throw CommandError(
                "genesis.other_chain", "this home has not switched to the restart \(restart.hash)",
                hint: "first run `althing snapshot restore FILE --genesis FILE`", exit: .refused)
        }
        return try home.change { _, state in
            guard state.height <= restart.height else {
                throw CommandError(
                    "signer.resumed_on_chain",
                    "this home has blocks of the restarted chain, so the key may have voted there",
                    hint: "pass another validator's API as --node URL instead", exit: .refused)
            }
            let seat = try SeatCheck(files, on: restart, state: state)
            guard seat.isRepairable else { return false }
            try confirmNeverVoted(on: restart)
            try seat.repair()
            return true
        }
    }

    private func useOwnData(of home: StoredHome) throws -> Result {
        let (files, record) = (home.files, home.files.signedVotes)
        // A node that happens to be down must not cost a record, or a sole validator's blocks.
        guard (try? SignerRecord.history(in: record))?.hasVotes != true else {
            throw CommandError(
                "validator.evidence_missing", "no other node was reached, and \(record) has votes",
                hint: "pass another validator's API, or a follower's, as --node URL. Only if there "
                    + "is none, move that file aside and repeat this command", exit: .refused)
        }
        let evidence: (missing: VoteSigner<SystemFiles>.MissingRecord, height: Height)
        do {
            evidence = try home.folder.ownEvidence(
                for: files.localPublicKeys, files.settings(), genesis: home.genesis)
        } catch let error as NodeError {
            throw StartCommandError.of(error, home: files)
        }
        // Sitting out would stall a restart that needs this validator.
        guard home.genesis.continuation == nil || evidence.height > home.genesis.height else {
            throw Self.needsEvidence(orGenesis: files.genesis)
        }
        switch evidence.missing {
        case .refuse: preconditionFailure("a lost record has a way to continue")
        case .resume(let mark):
            try confirmLoss(
                "No follower was given with --node. Continue from block \(evidence.height), and "
                    + "permanently lose any later blocks, even finalized ones?", isConfirmed: yes)
            try files.whileStopped {
                try home.mapped {
                    _ = try SignedVoteFile(path: record, on: SystemFiles(), resumed: mark)
                }
            }
            let summary = "without another node, the chain continues from block \(evidence.height)"
            Console.note("warning: " + summary)
            return Result(mark: mark, summary: summary)
        case .beginSilent(let time):
            try confirmLoss(
                "No other validator was given with --node, so the key must sit out this epoch, and "
                    + "can be jailed. Are you sure that no other host uses it?", isConfirmed: yes)
            try files.whileStopped {
                try home.mapped {
                    _ = try SignedVoteFile(path: record, on: SystemFiles(), loss: .init(time: time))
                }
            }
            Console.note("warning: without another node, the key sits out this epoch")
            return Result(
                summary: "the key will vote from the next epoch; with --node, in this one")
        }
    }

    // MARK: A remote signer's keys

    func run(in home: SignerHome, asking client: Client?) async throws -> Result {
        let settings = try home.settings()
        let nodes = settings.nodes.map { $0.name + ($0.name == settings.active ? " (active)" : "") }
        Console.note(
            "allowed nodes: \(printable(nodes.joined(separator: ", "))). After a restore, repeat "
                + "any later `signer revoke`, `promote` and `configure` before the start")
        let keys = try home.whileLocked { try home.unlock(password).keys }
        let point: ResumePoint
        if let restart = try restart(of: settings.chainID, beside: client) {
            let isEmpty = (try? SignerRecord.history(in: home.record))?.isEmpty == true
            guard try isEmpty || SignerRecord.silences(in: home.record, restart) else {
                return Self.intact
            }
            try confirmNeverVoted(on: restart)
            point = ResumePoint(startOf: restart)
        } else {
            // A signer has no blocks, so it cannot tell when an epoch is over.
            guard let client else { throw Self.needsEvidence(orGenesis: "FILE") }
            point = try await Resumer(
                client: client, keys: keys.consensusKeys + settings.linkedKeys.map(\.key),
                networkKey: keys.networkKey, isOnChain: { $0.chainID == settings.chainID.text }
            ).find(isConfirmed: yes)
        }
        try home.whileLocked {
            // The node must load the new record.
            unlink(home.session)
            try point.write(to: home.record)
            unlink(home.duplicate)
        }
        guard genesis == nil else {
            return Result(summary: "the keys will vote on the restarted chain")
        }
        return Result(key: point.key, mark: point.mark, summary: point.summary)
    }

    // MARK: Restarts

    private static let intact = Result(summary: "the signing record is intact; nothing was changed")

    private func restart(of chain: ChainID, beside client: Client?) throws -> Genesis? {
        guard let genesis else { return nil }
        guard client == nil else { throw ValidationError("pass --node or --genesis, not both") }
        let restart = try GenesisFile.readChecked(genesis)
        guard restart.continuation != nil, restart.chainID == chain else {
            throw CommandError(
                "genesis.other_chain", "\(genesis) is not a restart of \(chain.text)",
                hint: "pass the file from `genesis continue`", exit: .refused)
        }
        return restart
    }

    private func confirmNeverVoted(on restart: Genesis) throws {
        try confirmLoss(
            "This lifts the protection for all votes that the record lacks from epoch "
                + "\(restart.firstEpoch) on. Have these keys never voted on \(restart.hash), or on "
                + "a later restart?", isConfirmed: yes)
    }

    private static func needsEvidence(orGenesis file: String) -> CommandError {
        CommandError(
            "validator.evidence_missing", "nothing here shows how far the keys have voted",
            hint: "pass another validator's API as --node URL. After a chain restart on which the "
                + "keys have never voted, pass --genesis \(Shell.quoted(file)) instead",
            exit: .usage)
    }
}
