import API
import Chain
import Codec
import Cryptography
import HTTPTypes
import HummingbirdCore
import Ledger
import NIOCore
import StateQueries
import StateTree

extension TransactionRoutes {
    func addMotionDryRunRoutes(to table: inout RouteTable) {
        table.answer(Routes.motionDryRun) { request, context in
            let executor = try queries.address("executor", in: request.query)
            let (status, state) = (await node.status(), await node.state())
            let view = try queries.motion(context.path, after: status, over: state)
            let (record, content) = (
                view.motion, node.archive.content(of: view.motion, over: state)
            )
            let reviewed =
                record.end == nil ? content.map { ReviewedMotion(id: record.id, content: $0) } : nil
            var facts = MotionFactsJSON(
                contentHash: record.contentHash, deposit: record.deposit,
                duplicates: reviewed?.duplicates(over: state).map(\.id) ?? [])
            facts.totals = content?.totals(over: state)
            if view.status == .open, let content {
                facts.deadline = deadline(of: view, content, after: status, over: state)
            }
            // Clients add the execution to an approval if this dry run succeeds.
            let obstacle =
                try request.query.flag("afterWait") ? nil : view.obstacle(at: status.chainTime)
            let simulation = await dryRun(reviewed, failingWith: obstacle) { block, state in
                try Ledger.dryRun(
                    record.id, executor: executor, gasLimit: block.gasLimit, context: block,
                    over: state)
            }
            return Joined(facts, simulation)
        }
        table.answer(Routes.motionDraftDryRun) { request, context in
            let (content, executor) = try await readDraft(request, context)
            let (reviewed, state) = (ReviewedMotion(id: nil, content: content), await node.state())
            var facts = MotionFactsJSON(
                contentHash: content.hash,
                deposit: Queries.parameters(over: state).deposit(for: content),
                duplicates: reviewed.duplicates(over: state).map(\.id))
            facts.totals = content.totals(over: state)
            let simulation = await dryRun(reviewed) { block, state in
                try Ledger.dryRun(
                    content, executor: executor, gasLimit: block.gasLimit, context: block,
                    over: state)
            }
            return Joined(facts, simulation)
        }
    }

    private func deadline(
        of view: MotionView, _ content: MotionContent, after head: NodeStatus,
        over reader: some StateReader
    ) -> MotionDeadlineJSON {
        let (state, now) = (State(over: reader), head.chainTime)
        var earliest = (cause: "motion", time: view.motion.expiry)
        func limit(_ cause: String, to time: Timestamp?) {
            if let time, time < earliest.time { earliest = (cause, time) }
        }
        limit("term", to: view.committee?.termEnd)
        for action in content.actions {
            if let id = action.ballotProposal, let proposal: Proposal = state.read(.proposal(id)) {
                limit("vote", to: proposal.vote?.end)
                limit("vote", to: proposal.status.isFinal ? now : nil)
            } else if case .signPetition(let signature) = action,
                let proposal: Proposal = state.read(.proposal(signature.proposal))
            {
                limit("petition", to: proposal.status.isFinal ? now : proposal.eta)
            } else if case .community(.payFromStream(let id, _, _, _)) = action {
                let stream: StreamRecord? = state.read(.streams(.stream(id)))
                limit("budget", to: stream == nil ? now : stream?.management?.expiry)
            }
        }
        return MotionDeadlineJSON(earliest.cause, at: earliest.time, after: head)
    }

    private func readDraft(_ request: Request, _ context: APIContext) async throws -> (
        content: MotionContent, executor: Address
    ) {
        let executor = try queries.address("executor", in: request.query)
        let isBinary = request.headers[.contentType]?.lowercased() == "application/octet-stream"
        guard isBinary == (executor != nil) else {
            throw Problem.badParameter(
                "executor", "Pass executor in the query for a BCS body, and in the body for JSON.")
        }
        guard let executor else {
            return try await readIntent(request, context, MotionDraftJSON.read)
        }
        let body = try await request.collectBody(
            limit: Limits.transactionBytesMax, within: sources.bodyTime, context)
        do {
            return (try MotionContent(decoding: Array(buffer: body)), executor)
        } catch {
            var problem = Problem(malformed: "a motion's content", .malformedIntent, error)
            problem.hint = "Send its committee, title and actions in the canonical encoding (BCS)."
            throw problem
        }
    }

    /// - Parameter motion: nil once it has ended, which `run` reports.
    private func dryRun(
        _ motion: ReviewedMotion?, failingWith obstacle: Rejection? = nil,
        _ run: (BlockContext, any StateReader & Sendable) throws -> MotionDryRun
    ) async -> SimulationJSON {
        let (outcome, _) = await queries.inTurn {
            () -> ((run: MotionDryRun?, failure: Reason?), gas: UInt64) in
            if let refusal = node.refusal() { return ((nil, refusal.reason), 0) }
            let (status, state) = (await node.status(), await node.state())
            let now = status.timestamp.advanced(by: status.finalityAge)
            let block = BlockContext(after: status, at: now, over: state)
            do {
                let done = try run(block, state)
                return ((done, (done.failure ?? obstacle)?.reason), done.gasUsed)
            } catch {
                node.onViolation(BrokenInvariant(error), .simulation)
                return ((nil, BrokenInvariant.refusal.reason), block.gasLimit)
            }
        }
        var json = SimulationJSON(
            outcome.run, failure: outcome.failure, node.chain, await queries.dates())
        let all = await Warnings(sources: sources).warnings(
            about: [], motions: motion.map { [$0] } ?? [], proposals: outcome.run?.proposals ?? [])
        json.warnings = all.isEmpty ? nil : all
        return json
    }
}
