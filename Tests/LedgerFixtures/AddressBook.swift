import Chain
import Codec
import Cryptography
import Ledger
import StateTree

/// The addresses on a chain, by kind.
struct AddressBook {
    /// Multisigs and other accounts that have changed their keys.
    private(set) var multisigs: [Address] = []
    let streams: [Address]
    let invitations: [Address]
    let contracts: [Address]
    /// Read once, because most draws need them.
    let proposals: [Proposal]
    let assets: [AssetView]
    let committees: [CommitteeView]
    private var kinds: [[Address]] = []

    init(_ chain: AuditedChain) {
        let state = chain.state
        let last = GovernanceQueries.lastProposal(over: state)
        proposals = (0..<UInt64(40)).compactMap {
            State(over: state).read(.proposal(last.lowered(by: $0)), as: Proposal.self)
        }
        assets = Queries.assets(limit: 12, over: state)
        committees = CommitteeQueries.committees(.all, limit: 12, over: state)
        streams = Queries.streams(limit: 20, at: chain.head.timestamp, over: state).map(
            \.id.account)
        invitations = Community.accounts.flatMap {
            Queries.invitations(of: $0, limit: 2, over: state)
        }.map(\.id.account)
        contracts = Queries.contracts(of: nil, after: nil, limit: 20, over: state).map(\.address)
        Queries.forEachRights(over: state) { account, _ in multisigs.append(account) }
        // Ended ones, and ones that are yet to be created.
        let numbered = (1...UInt64(16)).flatMap {
            [StreamID($0).account, InvitationID($0).account]
        }
        kinds =
            [
                Community.accounts, Community.newcomers + [Address(words: Digest.zero.words)],
                multisigs,
                Community.dormant, streams, invitations, contracts,
                numbered, committees.map(\.address) + [Committee.address(electedAs: "council")],
            ].filter { !$0.isEmpty } + (ModuleAccounts.all + [ModuleAccounts.deposits]).map { [$0] }
    }

    /// Every kind is equally likely, and each module account is a kind of its own.
    func any(_ dice: Dice) -> Address { dice.pick(dice.pick(kinds)) }
}
