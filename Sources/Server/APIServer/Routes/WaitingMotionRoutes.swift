import API
import Chain
import Cryptography
import Ledger
import Metering
import StateQueries
import StateTree

/// Lists the motions that holders can still stop, and singles out the unusual ones.
struct WaitingMotionRoutes: RouteGroup {
    /// How many of a committee's ended motions show whom it has paid before.
    private static let comparedMax = 50
    /// A quarter of a budget or balance is much, also in several motions.
    private static let largeShare = Ratio(1, 4)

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

    /// Newest first, including those whose wait has ended but not lapsed.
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
        let known = formerPayees(of: committee, after: head, over: state)
        var drawn: [Commitment.Source: Amount] = [:]
        WorkMeter.charge(ids.count, .request)
        return ids.compactMap { id in
            guard let content = CommitteeQueries.content(of: id, over: state) else { return nil }
            let draws = Commitment(id, content).draws
            for (source, amount) in draws {
                drawn[source] = (drawn[source] ?? .zero).advanced(by: amount.value)
            }
            guard wanted.contains(id),
                let view = CommitteeQueries.motion(id, at: head.chainTime, over: state)
            else { return nil }
            let isLarge = draws.contains { source, _ in
                Self.largeShare.isReached(
                    by: drawn[source]?.value ?? 0,
                    of: funds(source, of: committee.address, over: state).value)
            }
            return Joined(
                MotionJSON(view, after: head, node.chain),
                outline(of: content, known, isLarge: isLarge, over: state))
        }
    }

    private func outline(
        of content: MotionContent, _ known: Set<Address>, isLarge: Bool,
        over state: some StateReader
    ) -> MotionOutlineJSON {
        var seen: Set<Address> = []
        let payees = content.payments.sorted { $0.amount > $1.amount }.map(\.recipient)
            .filter { seen.insert($0).inserted }
        let new = payees.count { !known.contains($0) }
        let isOnlyPayments = Commitment(nil, content).draws.count == content.actions.count
        let unusual = [
            isLarge
                ? "With any earlier waiting motions, it spends a quarter or more of its budget or "
                    + "balance." : nil,
            new > 0 ? "It pays \(new == 1 ? "a new payee" : "\(new) new payees")." : nil,
            isOnlyPayments ? nil : "It does more than make payments.",
        ]
        return MotionOutlineJSON(
            totals: content.totals(over: state), payees: payees.map { node.chain.text($0) },
            unusual: unusual.compactMap(\.self))
    }

    private func formerPayees(
        of view: CommitteeView, after head: NodeStatus, over state: some StateReader
    ) -> Set<Address> {
        let ids = Set(
            view.committee.executed
                + node.archive.motions(view.address, MotionID(.max), Self.comparedMax))
        WorkMeter.charge(ids.count, .request)
        let executed = ids.compactMap { node.archive.view(of: $0, at: head.chainTime, over: state) }
            .filter { $0.status == .executed && $0.motion.committee == view.address }
        return Set(
            executed.compactMap { node.archive.content(of: $0.motion, over: state) }
                .flatMap(\.payments).map(\.recipient))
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
    /// What it pays, by asset.
    func totals(over state: some StateReader) -> [BalanceJSON] {
        Dictionary(grouping: payments, by: \.asset).sorted { $0.key < $1.key }.map {
            let sum = $1.reduce(Amount.zero) { $0.advanced(by: $1.amount.value) }
            return BalanceJSON(
                AssetBalance(asset: $0, amount: sum), of: Queries.asset($0, over: state))
        }
    }
}
