import API
import Chain
import Cryptography
import Ledger
import StateTree

extension StateRoutes {
    func addGovernanceRoutes(to table: inout Table) {
        addParameterRoutes(to: &table)
        table.answer(Routes.pauses) { query, _ in
            let pauses = Rules(over: await node.state()).pauses
            let dates = await dates()
            return try page(of: pauses.entries.map { PauseJSON($0, dates) }, query)
        }
        table.answer(Routes.proposals) { query, _ in try await proposals(query) }
        table.answer(Routes.proposal) { _, path in
            let state = await node.state()
            let view = try proposal(path, over: state)
            var json = ProposalJSON(view, node.chain, await dates(), hasBody: true)
            json.election?.minimumDeposit = view.minimumCandidateDeposit(over: state)
            for (index, candidate) in (view.candidates?.candidates ?? []).enumerated() {
                json.election?.candidates[index].profile = PublicProfileJSON(
                    Queries.profile(of: candidate.account, over: state))
            }
            return json
        }
        table.answer(Routes.votes) { query, path in
            try await ballots(query, path)
        }
        addProgressRoutes(to: &table)
        table.answer(Routes.documentBytes) { _, _ in
            DocumentBytesJSON(bytes: DocumentQueries.bytes(over: await node.state()))
        }
        table.answer(Routes.deposits) { query, path in
            let state = await node.state()
            let id = try proposal(path, over: state).proposal.id
            let deposits = GovernanceQueries.deposits(of: id, over: state)
            return try page(of: deposits.map { DepositorJSON($0, node.chain) }, query)
        }
    }

    package func earlyVote(
        on proposal: ProposalView, at point: ChainPoint, over state: some StateReader
    )
        -> EarlyVoteJSON?
    {
        GovernanceQueries.earlyVote(on: proposal, at: point, over: state).map {
            EarlyVoteJSON($0, on: proposal, Rules(over: state).revision)
        }
    }

    /// How a proposal stands: its tally, its time line, and what it would do.
    private func addProgressRoutes(to table: inout Table) {
        table.answer(Routes.dryRun) { query, path in
            try await dryRun(query, path)
        }
        table.answer(Routes.tally, isTagged: true) { _, path in
            let view = try proposal(path, over: await node.state())
            let dates = await dates()
            return ProposalTallyJSON(view, dates)
        }
        table.answer(Routes.timeline, isTagged: true) { _, path in
            let view = try proposal(path, over: await node.state())
            let dates = await dates()
            return TimelineJSON(view, node.chain, dates)
        }
    }

    /// The stored dry run, or with `now=1` one that is made over the last final state.
    private func dryRun(_ query: Query, _ path: PathParameters) async throws -> DryRunJSON {
        let isNow = try query.flag("now")
        let status = await node.status()
        let state = await node.state()
        let view = try proposal(path, over: state)
        let id = view.proposal.id
        let chosen = try query.integer("option")
        let option = Int(clamping: chosen ?? UInt64(view.proposal.winner ?? 0))
        var run = (chosen == nil ? view.dryRun : nil) ?? view.dryRun(of: option)
        if isNow, !view.proposal.status.isFinal {
            let block = BlockContext(after: status, at: status.timestamp, over: state)
            (run, _) = await inTurn {
                let run = GovernanceQueries.dryRunNow(
                    of: id, option: option, in: block, over: state, onViolation: node.onViolation)
                // A dry run does not tell the gas of the decision that failed.
                return (run, run?.failure == nil ? run?.gas ?? 0 : GasSchedule.proposalLimit)
            }
        }
        guard let run else {
            throw Problem(.dryRunNotFound, "Proposal \(id) has no such dry run.")
        }
        return DryRunJSON(run, node.chain, DeadlineDates(after: status))
    }

    /// Nil before version 4: the CLI derives these responses from proofs, and the proofs of release
    /// 0.3 lack the supply.
    func supplyForBounds(over state: some StateReader) -> Amount? {
        Rules(over: state).revision >= .four ? Queries.supply(over: state) : nil
    }

    private func addParameterRoutes(to table: inout Table) {
        table.answer(Routes.chain) { _, _ in
            let state = await node.state()
            let parameters = Queries.parameters(over: state)
            var json = ChainJSON(node.chain, parameters, supply: supplyForBounds(over: state))
            if parameters.revision.hasSelfBondMultiple {
                json.selfBondMultiple = UInt8(clamping: Queries.selfBondMultiple(over: state))
            }
            return json
        }
        table.answer(Routes.kinds) { _, _ in
            KindsJSON(Queries.parameters(over: await node.state()))
        }
        table.answer(Routes.parameters) { query, _ in
            let state = await node.state()
            let (parameters, supply) = (
                Queries.parameters(over: state), supplyForBounds(over: state)
            )
            return try page(
                of: parameters.all.map {
                    ParameterJSON($0.id, of: parameters, supply: supply, node.chain)
                },
                query)
        }
        table.answer(Routes.parameter) { _, path in
            let state = await node.state()
            let (parameters, supply) = (
                Queries.parameters(over: state), supplyForBounds(over: state)
            )
            guard let id = ParameterID(name: path.parameter("name")),
                id.revision <= parameters.revision
            else {
                throw Problem(
                    .parameterNotFound, "Unknown parameter.",
                    hint: "The names are at /v1/gov/params.")
            }
            return ParameterJSON(id, of: parameters, supply: supply, node.chain)
        }
    }

    private func proposals(_ query: Query) async throws -> Page<ProposalJSON> {
        let size = try query.pageSize()
        let before = try query.numberCursor().map { ProposalID($0) }
        var status: ProposalStatus?
        if let name = query.text("status") {
            guard let named = ProposalStatus(name: name) else {
                let names = ProposalStatus.allCases.map(\.name).joined(separator: ", ")
                throw Problem.badParameter("status", "The status must be one of \(names).")
            }
            status = named
        }
        let voter = try address("voter", in: query)
        let state = await node.state()
        let (found, next) = readPage(of: size, after: before, by: \.proposal.id) {
            GovernanceQueries.proposals(status: status, before: $0, limit: $1, over: state)
        }
        let dates = await dates()
        let items = found.map { view in
            var json = ProposalJSON(
                node.archive.restore(view), node.chain, dates, hasBody: false,
                mine: voter.flatMap { weight(of: $0, on: view.proposal.id, over: state) })
            json.election?.minimumDeposit = view.minimumCandidateDeposit(over: state)
            return json
        }
        return Page(items: items, next: next?.description)
    }

    package func proposal(
        _ path: PathParameters, over reader: some StateReader
    ) throws(Problem) -> ProposalView {
        try proposal(ProposalID(try path.number("id")), over: reader)
    }

    package func proposal(
        _ id: ProposalID, over reader: some StateReader
    ) throws(Problem) -> ProposalView {
        guard let view = GovernanceQueries.proposal(id, over: reader) else {
            throw Problem(.proposalNotFound, "There is no proposal \(id).")
        }
        return node.archive.restore(view)
    }

    private func ballots(
        _ query: Query, _ path: PathParameters
    ) async throws -> Page<BallotJSON> {
        let size = try query.pageSize()
        let after = try address("cursor", in: query)
        let state = await node.state()
        let view = try proposal(path, over: state)
        let id = view.proposal.id
        let (found, next) = readPage(of: size, after: after, by: \.voter) {
            // Ballots move from the state to the archive in the order of their addresses.
            let archived = node.archive.ballots(id, $0, $1)
            return archived
                + GovernanceQueries.ballots(
                    of: id, after: archived.last?.voter ?? $0, limit: $1 - archived.count,
                    over: state)
        }
        return Page(
            items: found.map {
                BallotJSON($0.voter, $0.ballot, among: view.candidates, node.chain)
            },
            next: next?.text(prefix: node.chain.addressPrefix))
    }
}

extension ProposalView {
    fileprivate func minimumCandidateDeposit(over state: some StateReader) -> Amount? {
        guard let candidates, proposal.status == .draft else { return nil }
        return candidates.minimumDeposit(base: Queries.parameters(over: state).depositBase)
    }
}
