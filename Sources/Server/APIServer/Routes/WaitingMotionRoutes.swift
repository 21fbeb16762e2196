import API
import Chain
import Cryptography
import Ledger
import Metering
import StateQueries
import StateTree

/// Lists the motions that holders can still stop, and singles out the unusual ones.
struct WaitingMotionRoutes: RouteGroup {
    private struct Payee: Hashable {
        let address: Address
        let asset: AssetID
    }

    /// How many of a committee's ended motions show whom it has paid before.
    private static let comparedMax = 50
    /// A quarter of a budget or balance is much, also in several motions.
    private static let largeShare = Ratio(1, 4)
    /// A payee can routinely get this multiple of the most that one executed motion paid it.
    private static let routineMultiple: UInt128 = 2

    let sources: RouteSources

    func addRoutes(to table: inout RouteTable) {
        table.answer(Routes.waitingMotions) { request, _ in
            let (size, before) = (try request.query.pageSize(), try request.query.numberCursor())
            let found = waitingMotions(
                before: MotionID(before ?? .max), limit: size + 1, after: await node.status(),
                over: await node.state())
            return Page(first: size, of: found) { $0.first.id.description }
        }
    }

    /// Newest first, including those whose wait has ended.
    func waitingMotions(
        before: MotionID = MotionID(.max), limit: Int, after head: NodeStatus,
        over state: some StateReader
    ) -> [WaitingMotionJSON] {
        let committees = CommitteeQueries.overseen(over: state)
        WorkMeter.charge(committees.count, .item)
        let waiting = committees.map { $0.waitingMotions(at: head.chainTime) }
        let wanted = Set(waiting.joined().filter { $0 < before }.sorted().suffix(limit))
        return zip(committees, waiting).filter { !wanted.isDisjoint(with: $1) }
            .flatMap { outlines(of: $1, wanted, $0, after: head, over: state) }
            .sorted { $0.first.id > $1.first.id }
    }

    /// - Parameter ids: all waiting motions of the committee, oldest first.
    private func outlines(
        of ids: [MotionID], _ wanted: Set<MotionID>, _ committee: CommitteeView,
        after head: NodeStatus, over state: some StateReader
    ) -> [WaitingMotionJSON] {
        let largest = largestPayments(of: committee, after: head, over: state)
        let known = Set(largest.keys.map(\.address))
        var due: [Payee: UInt128] = [:]
        var drawn: [Commitment.Source: Amount] = [:]
        WorkMeter.charge(ids.count, .request)
        return ids.compactMap { id in
            guard let content = CommitteeQueries.content(of: id, over: state) else { return nil }
            let draws = Commitment(id, content).draws
            for (source, amount) in draws {
                drawn[source] = (drawn[source] ?? .zero).advanced(by: amount.value)
            }
            let paid = Self.sums(of: content)
            due.merge(paid, uniquingKeysWith: +)
            guard wanted.contains(id),
                let view = CommitteeQueries.motion(id, at: head.chainTime, over: state)
            else { return nil }
            let isLarge = draws.contains { source, _ in
                Self.largeShare.isReached(
                    by: drawn[source]?.value ?? 0,
                    of: funds(source, of: committee.address, over: state).value)
            }
            let isRaised = paid.keys.contains { payee in
                known.contains(payee.address)
                    && due[payee, default: 0] > Self.routineMultiple * largest[payee, default: 0]
            }
            return Joined(
                MotionJSON(view, after: head, node.chain),
                outline(of: content, known, isLarge: isLarge, isRaised: isRaised, over: state))
        }
    }

    private func outline(
        of content: MotionContent, _ known: Set<Address>, isLarge: Bool, isRaised: Bool,
        over state: some StateReader
    ) -> MotionOutlineJSON {
        let outflows = content.outflows
        let payees = content.payees
        let new = payees.count { !known.contains($0) }
        let isOnlyPayments = outflows.count { $0.kind == .payment } == content.actions.count
        let runsContract = content.actions.contains {
            if case .contract = $0 { true } else { false }
        }
        let unusual: [String?] = [
            isLarge
                ? "With any earlier waiting motions, it spends a quarter or more of its budget or "
                    + "balance." : nil,
            new > 0 ? "It pays \(new == 1 ? "a new payee" : "\(new) new payees")." : nil,
            isRaised
                ? "With any earlier waiting motions, it pays a payee more than twice as much as "
                    + "before." : nil,
            isOnlyPayments ? nil : "It does more than make payments.",
            Self.otherOutflows(among: outflows),
            runsContract ? "A contract can move further funds that it holds or controls." : nil,
        ]
        return MotionOutlineJSON(
            totals: content.totals(over: state), payees: payees.map { node.chain.text($0) },
            unusual: unusual.compactMap(\.self))
    }

    /// Keeps a reader from attributing the whole total to the payees.
    private static func otherOutflows(among outflows: [MotionOutflow]) -> String? {
        let names = MotionOutflow.Kind.allCases.filter { kind in
            outflows.contains { $0.kind == kind }
        }.compactMap { kind -> String? in
            switch kind {
            case .payment: nil
            case .mint: "minted tokens"
            case .invitation: "invitations, which anyone with the link can redeem"
            case .contract: "payments to contracts"
            case .deposit: "deposits"
            case .stake: "stake"
            case .burn: "burned tokens"
            }
        }
        return names.isEmpty ? nil : "Its total includes \(names.joined(separator: "; "))."
    }

    private static func sums(of content: MotionContent) -> [Payee: UInt128] {
        var sums: [Payee: UInt128] = [:]
        for outflow in content.outflows {
            guard let address = outflow.payee else { continue }
            let payee = Payee(address: address, asset: outflow.funds.asset)
            sums[payee, default: 0] += UInt128(outflow.funds.amount.value)
        }
        return sums
    }

    /// The most that one of the committee's recent executed motions paid each payee.
    private func largestPayments(
        of view: CommitteeView, after head: NodeStatus, over state: some StateReader
    ) -> [Payee: UInt128] {
        let ids = Set(
            view.committee.executed
                + node.archive.motions(view.address, MotionID(.max), Self.comparedMax))
        WorkMeter.charge(ids.count, .request)
        let executed = ids.compactMap { node.archive.view(of: $0, at: head.chainTime, over: state) }
            .filter { $0.status == .executed && $0.motion.committee == view.address }
        var largest: [Payee: UInt128] = [:]
        for content in executed.compactMap({ node.archive.content(of: $0.motion, over: state) }) {
            largest.merge(Self.sums(of: content)) { max($0, $1) }
        }
        return largest
    }

    private func funds(_ source: Commitment.Source, of owner: Address, over state: some StateReader)
        -> Amount
    {
        switch source {
        case .balance(let asset): State(over: state).balance(of: owner, asset: asset)
        case .stream(let id):
            State(over: state).read(.streams(.stream(id)), as: StreamRecord.self)?.total ?? .zero
        }
    }
}

extension MotionContent {
    /// All its outflows, by asset.
    func totals(over state: some StateReader) -> [BalanceJSON] {
        Dictionary(grouping: outflows.map(\.funds), by: \.asset).sorted { $0.key < $1.key }.map {
            let sum = $1.reduce(Amount.zero) { $0.advanced(by: $1.amount.value) }
            return BalanceJSON(
                AssetBalance(asset: $0, amount: sum), of: Queries.asset($0, over: state))
        }
    }
}
