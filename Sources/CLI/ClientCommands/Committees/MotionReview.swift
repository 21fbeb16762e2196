import API
import Chain
import CommandSupport
import Cryptography
import Ledger
import Terminal

/// What a member reads before approving: every action, a current dry run and the warnings.
///
/// The committee, title and actions come from a `MotionContent` whose hash the member signs, so a
/// node cannot obtain an approval of anything else.
struct MotionReview {
    private(set) var lines: [Line] = []
    private(set) var warnings: [String] = []
    /// Those of the warnings that forbid an approval.
    private(set) var lookAlikes: [String] = []
    /// Nil offline, and for a motion that has ended.
    private(set) var dryRun: SimulationJSON?
    private(set) var deadline: MotionDeadlineJSON?
    private var names: NameBook
    private let client: Client?
    private let chain: ChainInfo
    private let home: String?

    init(_ names: NameBook, _ client: Client?, _ chain: ChainInfo, home: String?) {
        (self.names, self.client, self.chain, self.home) = (names, client, chain, home)
    }

    mutating func add(_ motion: MotionJSON, executor: Address?) async throws {
        let content = try motion.checkedContent(chain)
        if let client { names = await names.adding(in: motion, client, chain) }
        var outlook: MotionDryRunJSON?
        if let client, motion.status == .open {
            let query = motion.dryRunQuery + (executor.map { [("executor", chain.text($0))] } ?? [])
            let answer = try await client.unverified(Routes.motionDryRun, motion.id, query: query)
                .marked.value
            (outlook, deadline, dryRun) = (answer, answer.first.deadline, answer.second)
        }
        lines += CommitteeText(chain: chain, names: names).lines(motion, outlook)
        if let deadline, deadline.cause != "motion" {
            lines.append(.field("deadline", "\(deadline.text) (unverified)"))
        }
        guard let content else { return }
        try await add(content, status: motion.status.value)
    }

    /// For a saved transaction that opens a motion.
    mutating func add(draft content: MotionContent, by author: Address) async throws {
        dryRun = try await client?.simulate(
            MotionDraftJSON(content, executor: author, chain.description)
        ).marked.value
        try await add(content)
    }

    /// For a saved approval or execution, which holds only the motion's number and hash.
    mutating func add(_ id: MotionID, signedAs hash: Digest, by member: Address) async throws {
        var reason = client == nil ? "you are offline" : "the node does not know it"
        if let motion = try await client?.find(Routes.motion, id) {
            let content = try motion.checkedContent(chain)
            if content?.hash == hash, motion.endedHeight == nil {
                return try await add(motion, executor: member)
            }
            reason =
                motion.endedHeight != nil ? "it has ended" : "the node has other content for it"
        }
        warnings.append(
            "cannot show what motion \(id) does, because \(reason). Sign only if `committee motion "
                + "\(id)` on a machine that you trust shows the content hash \(hash)")
    }

    private mutating func add(_ content: MotionContent, status: MotionStatus? = .open) async throws
    {
        let review = try await ActionReview(content.actions, names, client, chain)
        let heading = [.open: "the committee would:", .executed: "the committee did:"][status]
        lines.append(.title(heading ?? "the committee did not execute:"))
        lines += await review.lines(isNested: true)
        lines += totals(of: content.outflows, review.book)
        guard status == .open else { return }
        for case .committee(.setMembers(let roster)) in content.actions {
            guard
                let sitting = try await client?.find(
                    Routes.committee, chain.text(content.committee))
            else { continue }
            lines += RosterChange(sitting, to: roster, chain).lines(names)
        }
        var check = LookAlikes(chain, home: home, client)
        lookAlikes = await check.warnings(about: content.actions, of: content.committee)
        warnings += lookAlikes
        guard let dryRun, let client else { return }
        // A payroll's movements would only repeat its rows.
        if content.payments.count < content.actions.count {
            lines += try await TransactionBuilder.movements(
                dryRun.events, review.book, names, client)
        } else {
            lines += balanceDeposits(in: dryRun.events)
        }
        warnings += (dryRun.warnings ?? []).map(printable)
        lines.append(.field("dry run", printable(dryRun.code)))
        if let error = dryRun.error {
            warnings.append("the motion would fail now: " + names.relabel(printable(error)))
        }
    }

    private func balanceDeposits(in events: [EventJSON]) -> [Line] {
        let deposits = chain.text(ModuleAccounts.deposits)
        var sum = Amount.zero
        for case .transferred(_, let to, _, let amount) in events where to.text == deposits {
            sum = sum.advanced(by: amount.value)
        }
        guard sum > .zero else { return [] }
        return [
            .field("deposits", "\(chain.text(sum)) for new token balances, paid by the executor")
        ]
    }

    private func totals(of outflows: [MotionOutflow], _ book: AssetBook) -> [Line] {
        guard outflows.count > 1 else { return [] }
        return Set(outflows.map(\.funds.asset)).sorted().flatMap { asset -> [Line] in
            let own = outflows.filter { $0.funds.asset == asset }
                .sorted { $0.funds.amount > $1.funds.amount }
            let sum = own.reduce(Amount.zero) { $0.advanced(by: $1.funds.amount.value) }
            let median = own[own.count / 2].funds.amount
            let largest = own.prefix(3).filter { $0.funds.amount > median }
            let noun = own.allSatisfy { $0.payee != nil } ? "payment" : "outflow"
            let count = "\(own.count) \(noun)\(own.count == 1 ? "" : "s")"
            return [.field("total", "\(book.text(sum, of: asset)) in \(count)")]
                + largest.map { outflow -> Line in
                    let target = outflow.payee.map { "to " + names.long(chain.text($0)) }
                    return Line.field(
                        "check first",
                        "\(book.text(outflow.funds.amount, of: asset)) "
                            + (target ?? "(\(outflow.kind))"))
                }
        }
    }
}

extension MotionDeadlineJSON {
    var text: String {
        passed
            ? "passed: the \(printable(cause)) has ended, so this motion cannot succeed"
            : "\(WhenText.print(at: timeMs)), when the \(printable(cause)) ends"
    }
}

extension MotionJSON {
    /// Nil for an ended motion whose actions the node lacks.
    func checkedContent(_ chain: ChainInfo) throws -> MotionContent? {
        do {
            return try content(chain.description)
        } catch {
            throw CommandError(
                "motion.content_differs",
                "cannot verify motion \(id): \(printable(error.place)): \(printable(error.detail))",
                hint: "nothing was signed; update the CLI or use another node", exit: .refused)
        }
    }
}
