import API
import Chain
import Cryptography
import HummingbirdCore
import Ledger
import Metering
import StateQueries
import StateTree

/// Display names of accounts.
struct LabelRoute: RouteGroup {
    let sources: RouteSources
    private let streamAccounts = NumberedAccounts(module: StreamID.moduleID)
    private let invitationAccounts = NumberedAccounts(module: InvitationID.moduleID)

    private static let moduleNames = [
        ModuleAccounts.treasury: "Treasury", ModuleAccounts.bondedPool: "Staking pool",
        ModuleAccounts.depositEscrow: "Proposal deposits",
        ModuleAccounts.slashEscrow: "Slashing escrow",
        ModuleAccounts.feeCollector: "Collected fees", ModuleAccounts.deposits: "Storage deposits",
    ]

    func addRoutes(to table: inout RouteTable) {
        table.answer(Routes.labels) { request, _ in
            let (accounts, state) = (try accounts(in: request.query), await node.state())
            WorkMeter.charge(accounts.count, .item)
            return LabelsJSON(accounts.compactMap { label(of: $0, over: state) })
        }
    }

    private func accounts(in query: Query) throws -> [Address] {
        func list(_ name: String) -> [String] {
            query.text(name)?.split(separator: ",", omittingEmptySubsequences: false)
                .map(String.init) ?? []
        }
        let (addresses, streams) = (list("accounts"), list("streams"))
        guard addresses.count + streams.count <= RequestLimits.labelsMax else {
            throw Problem.badParameter(
                "accounts", "Pass at most \(RequestLimits.labelsMax) accounts and streams.")
        }
        let numbers = streams.compactMap { UInt64(decimal: $0) }
        guard numbers.count == streams.count else {
            throw Problem.badParameter("streams", "A stream ID must be a non-negative integer.")
        }
        return try addresses.map { try queries.address("accounts", $0) }
            + numbers.map { StreamID($0).account }
    }

    private func label(of account: Address, over reader: some StateReader) -> LabelJSON? {
        let (state, address) = (State(over: reader), node.chain.text(account))
        if let name = Self.moduleNames[account] {
            return LabelJSON(address, kind: "module", name: name)
        }
        if let committee = CommitteeQueries.committee(account, over: reader)?.committee {
            let kind = committee.isElected ? "electedCommittee" : "committee"
            return LabelJSON(address, kind: kind, name: committee.name)
        }
        let name = Queries.profile(of: account, over: reader).name
        guard name.isEmpty else { return LabelJSON(address, kind: "profile", name: name) }
        if let validator = Queries.validator(operator: account, over: reader) {
            return LabelJSON(address, kind: "validator", name: validator.moniker)
        }
        if let id = stream(of: account, over: reader) { return streamLabel(id, over: reader) }
        guard let last: InvitationID = state.read(.community(.lastInvitation)),
            let number = invitationAccounts.number(of: account, through: last.value)
        else { return nil }
        var label = LabelJSON(address, kind: "invitation", name: "Invitation \(number)")
        label.invitation = InvitationID(number)
        return label
    }

    func stream(of account: Address, over reader: some StateReader) -> StreamID? {
        State(over: reader).read(.streams(.lastStream), as: StreamID.self)
            .flatMap { streamAccounts.number(of: account, through: $0.value) }.map { StreamID($0) }
    }

    func streamLabel(_ id: StreamID, over reader: some StateReader) -> LabelJSON {
        WorkMeter.charge(1, .request)
        let record: StreamRecord? = State(over: reader).read(.streams(.stream(id)))
        let view = (record?.proposal ?? node.books.funding(id.account))
            .flatMap { GovernanceQueries.proposal($0, over: reader) }.map(node.archive.restore)
        // An ended stream has no record, but its proposal rarely created several kinds.
        let proposed = Set((view?.content?.decisions ?? []).compactMap(\.streamKind))
        let kind = record?.kind ?? (proposed.count == 1 ? proposed.first : nil) ?? "stream"
        let suffix = view?.content.map { ": " + $0.title } ?? " \(id)"
        var label = LabelJSON(
            node.chain.text(id.account), kind: kind,
            name: kind.prefix(1).uppercased() + kind.dropFirst() + suffix)
        (label.stream, label.proposal) = (id, view?.proposal.id)
        return label
    }
}

extension StreamRecord {
    fileprivate var kind: String {
        switch terms {
        case .managed(let management): management.isGrant ? "grant" : "budget"
        case .vesting: "vesting"
        case nil: "stream"
        }
    }
}

extension Decision {
    fileprivate var streamKind: String? {
        if case .stream = self { return "stream" }
        guard case .community(let decision) = self else { return nil }
        switch decision {
        case .budget, .grant, .vesting: return decision.actionType.rawValue
        case .fundingRound: return "stream"
        case .describe, .amendCharter, .approvalPoll: return nil
        }
    }
}
