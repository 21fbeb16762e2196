import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import HomeDirectory
import KeyTool
import Terminal
import Texts

/// The flags of commands that read a file of several signers, with a node or without.
struct ReadingOptions: ParsableArguments {
    @Flag(help: "Do not contact a node. This is also the fallback if the node is unreachable.")
    var offline = false

    @Option(
        help: "The genesis file that defines the token unit offline (default: from the home).")
    var genesis: String?

    @OptionGroup var client: ClientOptions
}

/// What a signer reads of a file. All of it comes from the bytes that are signed, from this home or
/// from the node: the file has no words of its own.
struct SignerView {
    let chain: ChainInfo
    let names: NameBook
    private let home: String?
    /// Nil without a node.
    private let client: Client?
    let parties: Parties?

    init(of shared: SharedTransaction, _ options: ReadingOptions) async throws {
        home = options.client.home
        var connection: (client: Client, chain: ChainInfo)?
        do {
            if !options.offline { connection = try await options.client.connect() }
        } catch let error as CommandError
            where ["node.unreachable", "proof.stale", "light.expired"].contains(error.code)
        {
            // A signature needs no fresh block, so the review continues as it does offline.
            Console.note(error.message)
        }
        client = connection?.client
        chain = try connection?.chain ?? Self.chain(of: shared, options)
        guard let (client, chain) = connection else {
            (names, parties) = (NameBook(self.chain, home: home), nil)
            return
        }
        let actions = shared.transaction.actions.map { ActionJSON($0, chain.description) }
        let shown = [chain.text(shared.transaction.sender), JSON(sent: actions).compact]
        names = await options.client.names(in: shown, client, chain)
        parties = try await shared.parties(client, chain)
    }

    /// Units come from a genesis with the file's hash alone: a wrong one could hide three zeros.
    private static func chain(
        of shared: SharedTransaction, _ options: ReadingOptions
    ) throws -> ChainInfo {
        let file = options.genesis ?? HomeEntry.genesis.path(in: Home.path(options.client.home))
        let read = {
            try Genesis(parsing: try GivenText.read(file: file, atMost: GivenText.largeBytesMax))
        }
        if let genesis = options.genesis == nil ? try? read() : try read() {
            if genesis.hash == shared.genesisHash {
                return try ChainInfo(ChainJSON(ChainDescription(genesis), genesis.parameters))
            }
            guard options.genesis == nil else {
                throw CommandError(
                    "tx.wrong_chain", "the file is for genesis hash \(shared.genesisHash)",
                    hint: "\(file) is a different genesis", exit: .refused)
            }
        }
        Console.note("amounts are in base units; pass --genesis FILE to show tokens")
        let unknown = ChainDescription(
            chainID: shared.transaction.chainID, genesisHash: shared.genesisHash,
            kind: ChainKind.main.name,
            addressPrefix: ChainPrefix.of(home: Home.path(options.client.home)),
            symbol: "base units", decimals: 0, genesisTime: Timestamp(0), validatorCount: 0)
        return try ChainInfo(ChainJSON(unknown, Parameters(kind: .main, decimals: 0)))
    }

    /// Writes what the transaction does and who has signed, for the person.
    ///
    /// - Throws: also if the file can never be submitted.
    func show(_ shared: SharedTransaction, toSign: Bool = false) async throws {
        let transaction = shared.transaction
        let review = try await ActionReview(transaction.actions, names, client, chain)
        let (motionLines, motionWarnings) = try await motions(in: transaction, toSign: toSign)
        var lines = await review.lines() + motionLines
        let trial = try await client?.simulate(transaction).marked
        var lookAlikes = LookAlikes(chain, home: home, client)
        var warnings = await lookAlikes.warnings(about: transaction)
        if toSign { try LookAlikes.refuse(warnings) }
        warnings += motionWarnings
        if let client, let trial {
            lines += try await TransactionBuilder.movements(
                trial.events, review.book, names, client)
            lines += TransactionBuilder.effects(of: trial.events)
            if let error = await client.orderError(for: transaction) {
                warnings.append(error.message)
            }
            warnings += (trial.warnings ?? []).map(printable).filter {
                !motionWarnings.contains($0)
            }
        }
        lines += try await facts(of: shared)
        let outcome = trial.map { names.relabel(printable($0.error ?? $0.code)) }
        Console.note(lines + [.field("dry run", outcome ?? "skipped (offline)")], isVerbose: true)
        for warning in warnings { Console.note("warning: " + warning) }
        try await client?.checkIsUsable(transaction, dryRun: trial?.code)
    }

    /// Reviews each motion that the transaction opens, approves or executes.
    private func motions(in transaction: Transaction, toSign: Bool) async throws
        -> (lines: [Line], warnings: [String])
    {
        var (lines, warnings) = ([Line](), [String]())
        var seen: Set<CommitteeAction> = []
        for case .committee(let action) in transaction.actions {
            var review = MotionReview(names, client, chain, home: home)
            switch action {
            case .open(let content, _): try await review.add(draft: content, by: transaction.sender)
            case .approve(let id, let hash), .execute(let id, let hash):
                guard seen.insert(.approve(id, contentHash: hash)).inserted else { continue }
                try await review.add(id, signedAs: hash, by: transaction.sender)
            case .resign(let address):
                let committee = try? await client?.get(Routes.committee, chain.text(address))
                warnings += committee?.value.resignationWarnings ?? []
            default: continue
            }
            if toSign { try LookAlikes.refuse(review.lookAlikes) }
            lines += review.lines
            warnings += review.warnings
        }
        return (lines, warnings)
    }

    /// Without a node nobody can say that the chain's tokens are worth nothing.
    func confirm() throws {
        guard client != nil || chain.kind != .main || Console.isInputTerminal else {
            throw CommandError(
                "confirm.required",
                "this may be a mainnet transaction, and no terminal is available to confirm it",
                hint: "add --yes to sign it", exit: .refused)
        }
        try chain.confirm("Sign it?")
    }

    private func facts(of shared: SharedTransaction) async throws -> [Line] {
        let transaction = shared.transaction
        var end = "height \(transaction.validUntil)"
        if let time = transaction.expiresAt {
            end = "\(WhenText.time(time)), or \(end) if that comes first"
        } else if let status = try await client?.unverified(Routes.status).marked,
            status.height < transaction.validUntil
        {
            let (span, overflow) = transaction.validUntil.lowered(by: status.height.value).value
                .multipliedReportingOverflow(by: chain.parameters.blockInterval)
            let isFar = overflow || span > 3_650 * Milliseconds.day
            end +=
                isFar
                ? ", effectively no expiry" : ", \(WhenText.time(.now.advanced(by: span))) or later"
        }
        let memo = printable(String(decoding: transaction.memo, as: UTF8.self))
        let isCancellation = transaction.actions == [.cancellation(by: transaction.sender)]
        let rows: [(String, String?)] = [
            ("from", names.long(chain.text(transaction.sender))),
            ("chain", "\(transaction.chainID.text), genesis \(shared.genesisHash.hex.prefix(16))…"),
            ("lane", "\(transaction.lane), sequence \(transaction.sequence)"),
            ("cancels", isCancellation ? "any other file with this lane and sequence" : nil),
            (
                "fee payer",
                transaction.acceptedInvitation.map { "invitation \($0)" }
                    ?? transaction.otherPayer.map { names.long(chain.text($0)) }
            ),
            ("maximum fee", chain.text(transaction.maxFee)), ("valid until", end),
            ("rights", transaction.rightsVersion.map { "version \($0); a key change voids it" }),
            ("memo", memo.isEmpty ? nil : memo),
        ]
        return rows.compactMap { name, value in value.map { Line.field(name, $0) } }
            + shared.keys.map { Line.field("signed by", names.long($0)) }
    }

    /// Prints who is missing, and what to do next.
    func report(_ shared: SharedTransaction, in file: String, _ output: OutputOptions) {
        let missing = parties?.missing(beside: shared.keys, for: shared.transaction, names)
        let isComplete = missing?.isEmpty
        let json = JSON.object([
            "complete": isComplete.map { .bool($0) } ?? .null,
            "signed": .array(shared.keys.map { .string($0.text) }),
        ])
        output.show(json, id: file) {
            guard let missing else {
                return [.sentence("connect to a node to see who else must sign")]
            }
            return missing.isEmpty
                ? [.success("enough keys have signed")] : missing.map { .field("missing", $0) }
        }
        guard isComplete == true else { return }
        output.note("to submit it: " + NextCommand.text(["tx", "submit", file]))
    }
}
