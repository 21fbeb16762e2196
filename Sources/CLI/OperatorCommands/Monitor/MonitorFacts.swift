import API
import Chain
import CommandSupport
import Foundation
import Terminal

/// What a node said when it was asked last.
struct MonitorFacts: Sendable {
    struct Proposal: Sendable {
        let content: ProposalJSON
        /// Whether the person's account has answered, or others with all of its stake; nil if no
        /// account is known.
        let isAnswered: Bool?
    }

    let node: String
    var status: StatusJSON?
    var metrics: MetricsAnswer?
    var problems: [HealthJSON.Issue] = []
    var validators: [ValidatorJSON] = []
    /// Those that are open.
    var proposals: [Proposal] = []
    /// How the person's key is called in commands.
    var voter: String?
    /// The middle time to finality of the last blocks, in milliseconds.
    var finality: Int64?
    /// Since when the node does not answer; nil if it does.
    var silentSince: Timestamp?
}

/// Asks a node, as seldom as what it says changes.
struct MonitorSource {
    private let client: Client
    /// By name or address, as the person gave it.
    private let voter: String?
    private let home: String?
    private var chain: ChainInfo?
    private(set) var facts: MonitorFacts
    private var round = 0
    private var finalitySum: Int64 = 0
    private var finalityCount: Int64 = 0

    /// Stake and proposals change seldom.
    private static let slowRounds = 5
    private static let validatorsMax = 200
    private static let proposalsMax = 10

    init(_ client: Client, voter: String?, home: String?) {
        self.client = client
        self.voter = voter
        self.home = home
        facts = MonitorFacts(node: client.displayedBase)
    }

    /// Asks once; what cannot be had stays as it was.
    mutating func refresh() async {
        do {
            facts.status = try await client.unverified(Routes.status).marked.value
            facts.metrics = try await client.metrics()
            facts.problems = try await client.health().problems
            noteFinality()
            if round % MonitorSource.slowRounds == 0 { try await refreshSlow() }
            round += 1
            facts.silentSince = nil
        } catch {
            facts.silentSince = facts.silentSince ?? .now
            // All of it may be another chain's afterwards.
            (round, chain) = (0, nil)
        }
    }

    private mutating func noteFinality() {
        guard let sum = facts.metrics?.milliseconds("consensus_finality_seconds_sum"),
            let count = facts.metrics?.integer("consensus_finality_seconds_count")
        else { return }
        if count > finalityCount, finalityCount > 0 {
            facts.finality = (sum - finalitySum) / (count - finalityCount)
        }
        (finalitySum, finalityCount) = (sum, count)
    }

    private mutating func refreshSlow() async throws {
        let chain = if let chain { chain } else { try await ChainInfo(client) }
        self.chain = chain
        facts.validators = try await client.list(
            Routes.validators, limit: MonitorSource.validatorsMax
        ).map(\.value)
        let address = account(in: chain)
        facts.voter = address == nil ? nil : voter
        var proposals: [MonitorFacts.Proposal] = []
        for proposal in try await client.list(
            Routes.proposals, query: [("status", ProposalStatus.voting.name)],
            limit: MonitorSource.proposalsMax)
        {
            var isAnswered: Bool?
            if let address {
                let weight = try await client.get(
                    Routes.weight, String(proposal.id.value), address)
                isAnswered = weight.ballot != nil || weight.power == .zero
            }
            proposals.append(.init(content: proposal.value, isAnswered: isAnswered))
        }
        facts.proposals = proposals
    }

    /// Whose votes are looked for: the person's, or those of the node's validator.
    private func account(in chain: ChainInfo) -> String? {
        if let voter { return (try? chain.address(voter, home: home)).map { chain.text($0) } }
        return facts.ownValidator?.operator.text
    }
}

extension MonitorFacts {
    /// The validator whose node this is.
    var ownValidator: ValidatorJSON? {
        guard let key = status?.validator.publicKey else { return nil }
        return validators.first { $0.publicKey == key || $0.seat?.publicKey == key }
    }
}
