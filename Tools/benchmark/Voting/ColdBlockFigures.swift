import ArgumentParser
import Chain
import Codec
import Cryptography
import Terminal

/// Whether validators keep the default interval when blocks are full of one action, and every
/// transaction comes from an account that no node has cached.
struct ColdBlockFigures {
    private typealias Actions = @Sendable (_ holder: Int) -> [Action]

    private static let blocks = 6
    private static let amount = Amount(2_000_000)

    private let chain: VotingChain

    /// - Parameter words: measures only the actions whose names contain one of them, if any.
    static func measure(
        program: Program, holders count: Int, validators: Int, actions words: [String],
        barrier: Barrier?, into report: inout Report
    ) async throws {
        let holders = await Holders(count: count, signers: blocks * Limits.blockTransactionsMax)
        let figures = ColdBlockFigures(
            chain: try VotingChain(holders, for: [program], validators: validators))
        let all = figures.payments + figures.staking + figures.governance
        let names = all.map(\.0)
        if let word = words.first(where: { word in !names.contains { $0.contains(word) } }) {
            await figures.chain.cluster.remove()
            throw ValidationError(
                "--action '\(word)' matches none of: \(names.joined(separator: ", "))")
        }
        for (name, actions) in all where words.isEmpty || words.contains(where: name.contains) {
            try await figures.chain.restart(with: program, after: barrier)
            await report.attempt { try await figures.measure(name, actions, into: &$0) }
        }
        await figures.chain.cluster.remove()
    }

    private func measure(_ name: String, _ actions: @escaping Actions, into report: inout Report)
        async throws
    {
        let blockGas = VotingChain.parameters.blockGasLimit
        let sample = chain.holders.sign(actions(0), by: 0, gas: blockGas, on: chain.facts)
        let gas = try await chain.cluster.gasUsed(by: sample)
        let perBlock = Int(blockGas / gas)
        let batches = await chain.holders.batches(
            from: 0..<Self.blocks * perBlock, size: max(1, perBlock / 8), gas: 2 * gas,
            on: chain.facts, actions)
        let before = chain.cluster.ledgerMicroseconds
        let (load, time) = try await chain.send(batches, window: 4 * perBlock)
        let ledger = chain.cluster.ledgerMicroseconds - before
        let middle = load.middle
        // A leader that runs out of time proposes a smaller block, so time is divided by gas.
        report.add(
            "full block: \(name)",
            middle.microseconds * Int64(perBlock) / Int64(max(middle.transfers, 1)) / 1_000, "ms",
            "\(perBlock) transactions of \(gas) gas; \(time / Int64(Self.blocks) / 1_000) ms of "
                + "CPU per node, \(ledger / Int64(Self.blocks) / 1_000) of them in the ledger")
    }

    private var payments: [(String, Actions)] {
        let (holders, most) = (chain.holders, Limits.transactionActionsMax)
        let pay: @Sendable (Address) -> Action = {
            .transfer(to: $0, asset: .native, amount: Self.amount)
        }
        let key = chain.cluster.genesis.validators[0].networkKey
        let session = Session(
            key: .ed25519(key), may: [.vote],
            until: chain.facts.time.advanced(by: Milliseconds.day),
            lane: 1, daily: [AssetBalance(amount: Self.amount)])
        let invite = CommunityAction.createInvitation(
            key: key, amount: Self.amount, lifetime: Milliseconds.day)
        let token = TokenAction.create(
            name: "Token", Asset(symbol: "tok", decimals: 0), minter: nil, supply: Self.amount)
        return [
            ("transfer", { [pay(holders.recipient($0))] }),
            (
                "\(most) transfers",
                { ($0 * most..<($0 + 1) * most).map(holders.recipient).map(pay) }
            ),
            ("transfer to a new account", { [pay(Holders.keyless(1 << 40 + $0))] }),
            (
                "create an account",
                { [.account(.create(Custody(SignerSet(Holders.key($0).publicKey))))] }
            ),
            ("grant a session key", { _ in [.account(.grant(session))] }),
            ("create an invitation", { _ in [.community(invite)] }),
            ("create a token", { _ in [.token(token)] }),
        ]
    }

    private var staking: [(String, Actions)] {
        let (genesis, part) = (chain.cluster.genesis, StakeAmount.tokens(Self.amount))
        let own: @Sendable (Int) -> Address = { Holders.validator(of: $0, in: genesis) }
        let actions: [(String, Actions)] = [
            ("delegate", { [.staking(.delegate(validator: own($0 + 1), amount: Self.amount))] }),
            ("undelegate", { [.staking(.undelegate(from: .pool(own($0)), amount: part))] }),
            (
                "redelegate",
                { [.staking(.redelegate(from: .pool(own($0)), to: own($0 + 1), amount: part))] }
            ),
            ("set the reward mode", { [.staking(.setMode(validator: own($0), .paying))] }),
        ]
        return actions.filter { chain.validators > 1 || $0.0 != "redelegate" }
    }

    private var governance: [(String, Actions)] {
        let (holders, ballot, ranking) = (chain.holders, chain.ballot, chain.ranking)
        let post = CommentPost(
            proposal: ballot.proposal, contentHash: ballot.contentHash, text: "I agree.")
        let represent: Actions = {
            let list = (4 * $0..<4 * $0 + 4).map {
                Representative(account: holders.recipient($0), weight: 2_500)
            }
            return [.representation(RepresentationAction(group: .general, representatives: list))]
        }
        var approval: [(String, Actions)] = []
        if let cast = chain.approval {
            approval.append(("ballot with 32 ticks", { _ in [.community(.castApproval(cast))] }))
        }
        return approval + [
            ("ballot", { _ in [.castBallot(ballot)] }),
            ("ranked ballot", { _ in [.community(.castRanking(ranking))] }),
            ("choose 4 representatives", represent),
            ("publish a profile", { _ in [.community(.setProfile(PublicProfile(name: "Ada")))] }),
            ("comment", { _ in [.community(.comment(post))] }),
            ("submit a proposal", { _ in [.submitProposal(VotingChain.draft)] }),
        ]
    }
}
