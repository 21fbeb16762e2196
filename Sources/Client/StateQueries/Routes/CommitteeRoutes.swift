import API
import Chain
import Cryptography
import Ledger
import Metering
import StateTree

extension StateRoutes {
    func addCommitteeRoutes(to table: inout Table) {
        table.answer(Routes.committees) { query, _ in try await committees(query) }
        table.answer(Routes.committee) { _, path in
            let (status, state) = (await node.status(), await node.state())
            return CommitteeJSON(try committee(path, over: state), after: status, node.chain)
        }
        table.answer(Routes.committeeMotions) { query, path in
            let (wanted, state) = (try query.motionStatus(), await node.state())
            let (view, isArchived) = (try committee(path, over: state), try query.flag("archived"))
            var ended = wanted == .open ? [] : view.committee.executed + view.committee.discarded
            if isArchived, wanted != .open {
                // One more than a page can read, which shows that the list continues.
                let before = MotionID(try query.numberCursor() ?? .max)
                ended += node.archive.motions(view.address, before, RequestLimits.pageItemsMax + 1)
            }
            let queued = [nil, .open, .expired].contains(wanted) ? view.committee.queue : []
            return try await motions(
                Array(Set(queued.map(\.motion) + ended)), of: view.address, wanted, query, state)
        }
        table.answer(Routes.accountMotions) { query, path in
            let member = Committee.Member(try address(in: path), isActive: true)
            let (status, state) = (await node.status(), await node.state())
            let queued = CommitteeQueries.committees(
                .member(member), limit: CommitteeQueries.limitMax, over: state
            ).map(\.committee).filter { !$0.hasTermEnded(after: status) }.flatMap(\.queue)
            return try await motions(queued.map(\.motion), of: nil, .open, query, state)
        }
        table.answer(Routes.motion) { _, path in
            let (status, state) = (await node.status(), await node.state())
            let view = try motion(path, after: status, over: state)
            let content = node.archive.content(of: view.motion, over: state)
            var json = MotionJSON(view, after: status, node.chain)
            json.actions = content?.actions.map { ActionJSON($0, node.chain) }
            let reviewed = content.map { ReviewedMotion(id: view.motion.id, content: $0) }
            let hasEnded = view.motion.end != nil
            json.duplicates = hasEnded ? [] : reviewed?.duplicates(over: state).map(\.id) ?? []
            return json
        }
    }

    private func committees(_ query: Query) async throws -> Page<CommitteeJSON> {
        let (size, isElected) = (try query.pageSize(), try query.flag("elected"))
        let (member, after) = (try address("member", in: query), try address("cursor", in: query))
        let (status, state) = (await node.status(), await node.state())
        let (found, next) = readPage(of: size, after: after, by: \.address) { after, limit in
            member.map { memberships(of: $0, after: after, limit: limit, over: state) }
                ?? CommitteeQueries.committees(
                    isElected ? .elected : .all, after: after, limit: limit, over: state)
        }
        WorkMeter.charge(found.count, .item)
        return Page(
            items: found.filter { $0.committee.isElected || !isElected }
                .map { CommitteeJSON($0, after: status, node.chain) },
            next: next?.text(prefix: node.chain.addressPrefix))
    }

    /// Active memberships come first, so that third parties cannot bury them with new ones.
    private func memberships(
        of account: Address, after: Address?, limit: Int, over state: some StateReader
    ) -> [CommitteeView] {
        let active = Committee.Member(account, isActive: true)
        let listed = Committee.Member(account, isActive: false)
        if let after,
            State(over: state).contains(.committees(.membership(listed, committee: after)))
        {
            return CommitteeQueries.committees(
                .member(listed), after: after, limit: limit, over: state)
        }
        let found = CommitteeQueries.committees(
            .member(active), after: after, limit: limit, over: state)
        return found
            + CommitteeQueries.committees(.member(listed), limit: limit - found.count, over: state)
    }

    private func motions(
        _ ids: [MotionID], of committee: Address?, _ wanted: MotionStatus?, _ query: Query,
        _ state: any StateReader & Sendable
    ) async throws -> Page<MotionJSON> {
        let (size, before) = (try query.pageSize(), try query.numberCursor() ?? .max)
        let status = await node.status()
        WorkMeter.charge(ids.count, .scannedItem)
        var rest = ids.filter { $0.value < before }.sorted()
        var (items, last) = ([MotionJSON](), MotionID?.none)
        // The filter may skip motions, so the reads need a bound of their own.
        for _ in 0..<RequestLimits.pageItemsMax {
            guard items.count < size, let id = rest.popLast() else { break }
            last = id
            WorkMeter.charge(1, .item)
            guard let view = node.archive.view(of: id, at: status.chainTime, over: state),
                committee == nil || view.motion.committee == committee,
                wanted == nil || view.status == wanted
            else { continue }
            items.append(MotionJSON(view, after: status, node.chain))
        }
        return Page(items: items, next: rest.isEmpty ? nil : last?.description)
    }

    private func committee(_ path: PathParameters, over state: some StateReader) throws(Problem)
        -> CommitteeView
    {
        guard let view = CommitteeQueries.committee(try address(in: path), over: state) else {
            throw Problem(.committeeNotFound, "There is no committee at this address.")
        }
        return view
    }

    package func motion(
        _ path: PathParameters, after status: NodeStatus, over state: some StateReader
    )
        throws(Problem) -> MotionView
    {
        let id = MotionID(try path.number("id"))
        guard let view = node.archive.view(of: id, at: status.chainTime, over: state) else {
            throw Problem(
                .motionNotFound,
                "Motion \(id) does not exist, or this node has no "
                    + (node.archive.needsProof ? "proof" : "record") + " of it.")
        }
        return view
    }
}

extension Query {
    fileprivate func motionStatus() throws(Problem) -> MotionStatus? {
        guard let name = text("status") else { return nil }
        guard let status = Name<MotionStatus>(form: name)?.value else {
            throw .badParameter("status", "The status must be \(Name<MotionStatus>.form).")
        }
        return status
    }
}
