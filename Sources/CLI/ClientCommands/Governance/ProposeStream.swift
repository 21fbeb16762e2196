import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import ListReader
import Terminal

extension ProposeCommand {
    struct Stream: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "stream",
            abstract: "Pay from the treasury over time, until recalled.",
            discussion: """
                The full amount is set aside at execution. The recipient claims it as it vests, \
                and a later proposal can recall the unvested part. `now` and `+30d` count from the \
                proposal's execution, unless you also give a date or the chain runs protocol \
                version 1 or 2: then they count from today.

                Examples:
                  althing gov propose stream bob 100alt --over 365d --cliff 90d --from alice
                  althing gov propose stream --csv members.csv --over 365d --from alice
                  althing gov propose stream bob --tranche +30d=10alt \\
                    --tranche 2027-12-24=20alt --from alice
                """)

        @Argument(help: "The recipient.")
        var to: String?

        @Argument(help: "The amount that vests linearly, like 100alt; not with --tranche.")
        var amount: String?

        @Option(help: "The start: now, +2h, or a date in UTC.")
        var start = "now"

        @Option(help: "The vesting duration, like 365d.")
        var over: String?

        @Option(help: "The cliff: nothing can be claimed for this long after the start, like 90d.")
        var cliff: String?

        @Option(help: "An instalment as TIME=AMOUNT; repeat up to 16 times.")
        var tranche: [String] = []

        @OptionGroup var file: PaymentListOptions
        @OptionGroup var options: Options

        func validate() throws {
            let isLinear = amount != nil || file.csv != nil
            guard (to == nil) == (file.csv != nil), tranche.isEmpty == isLinear,
                isLinear == (over != nil)
            else {
                throw ValidationError(
                    "pass TO AMOUNT and --over, TO and --tranche, or --csv FILE and --over")
            }
            guard tranche.count <= StreamSchedule.tranchesMax else {
                throw ValidationError("at most \(StreamSchedule.tranchesMax) tranches")
            }
        }

        func run() async throws {
            let proposer = try await Proposer(options)
            let builder = proposer.builder
            let now = try await builder.chain.now(builder.client)
            let times = tranche.isEmpty ? [start] : tranche.map { String($0.prefix { $0 != "=" }) }
            let clock = StreamClock(for: times, today: now, builder.chain)
            guard let to else {
                let list = try await PaymentList(file: file.csv ?? "", file.list, builder)
                return try await propose(list, clock, proposer)
            }
            let book = try await builder.assets(
                in: amount.map { [$0] } ?? tranche.map(\.afterEqualSign))
            let recipient = try builder.address(named: to)
            let (asset, schedule) = try schedule(book, clock.now)
            let total = schedule.total.map { book.text($0, of: asset) } ?? "an out-of-range amount"
            try await proposer.submit(
                [clock.stream(schedule, of: asset, to: recipient)],
                title: "Stream \(total) to \(to)",
                effects: ["the treasury puts \(total) aside for \(to)"] + dates(schedule, clock))
        }

        /// One stream for each row, all with the same times.
        private func propose(_ list: PaymentList, _ clock: StreamClock, _ proposer: Proposer)
            async throws
        {
            guard list.entries.count <= ProposalDraft.decisionsMax else {
                throw CommandError(
                    "list.too_long",
                    "a proposal holds at most \(ProposalDraft.decisionsMax) streams",
                    hint: "split the list into several proposals", exit: .usage)
            }
            let streams = try list.entries.map {
                clock.stream(
                    try linear($0.funds.amount, clock.now), of: $0.funds.asset, to: $0.account)
            }
            list.book.review(
                Array(zip(list.labels, list.entries.map(\.funds))), summary: list.summary,
                options.write)
            try await proposer.submit(
                streams, title: "Start \(streams.count) stream\(streams.count == 1 ? "" : "s")",
                effects: dates(linear(.zero, clock.now), clock))
        }

        private func dates(_ schedule: StreamSchedule, _ clock: StreamClock) -> [String] {
            guard !clock.isRelative else { return [] }
            return [
                "claims start at \(WhenText.time(schedule.firstDue)); fully vested "
                    + "at \(WhenText.time(schedule.end))",
                "these dates are fixed: whatever vests during the vote is claimable at once",
            ]
        }

        private func linear(_ amount: Amount, _ now: Timestamp) throws -> StreamSchedule {
            let start = try MomentText.parse(start, now: now, "--start")
            let cliff = try cliff.map { try MomentText.duration($0, "--cliff") } ?? 0
            return .linear(
                amount: amount, start: start, cliff: start.advanced(by: cliff),
                end: start.advanced(by: try MomentText.duration(over ?? "", "--over")))
        }

        private func schedule(
            _ book: AssetBook, _ now: Timestamp
        ) throws -> (AssetID, StreamSchedule) {
            if let amount {
                let parsed = try book.parse(amount, "the amount")
                return (parsed.asset, try linear(parsed.amount, now))
            }
            var asset: AssetID?
            var tranches: [StreamTranche] = []
            for text in tranche {
                let (time, sum) = try text.pair(like: "TIME=AMOUNT", code: "stream.tranche")
                let parsed = try book.parse(sum, "--tranche")
                guard asset == nil || asset == parsed.asset else {
                    throw CommandError(
                        "stream.assets", "all tranches must use the same asset", exit: .usage)
                }
                asset = parsed.asset
                tranches.append(
                    StreamTranche(
                        time: try MomentText.parse(time, now: now, "--tranche"),
                        amount: parsed.amount))
            }
            return (asset ?? .native, .tranches(tranches.sorted { $0.time < $1.time }))
        }
    }

    struct RecallStream: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "recall-stream",
            abstract: "End a stream: pay the vested part and return the rest to the treasury.",
            discussion: "Example:\n  althing gov propose recall-stream 1 --from alice")

        @Argument(help: "The stream's number.")
        var id: UInt64

        @OptionGroup var options: Options

        func run() async throws {
            let proposer = try await Proposer(options)
            let stream = try await proposer.builder.client.get(Routes.paymentStream, id)
            let book = try await AssetBook(proposer.builder.chain)
                .adding([stream.asset], proposer.builder.client)
            guard stream.vesting == nil else {
                throw CommandError("stream.irrevocable", "a vesting stream cannot be recalled")
            }
            let rest = stream.unclaimed.lowered(by: stream.claimable.value)
            try await proposer.submit(
                [.recallStream(StreamID(id))], title: "Recall stream \(id)",
                effects: [
                    "\(printable(stream.recipient)) receives the claimable amount, currently "
                        + book.text(stream.claimable, of: stream.asset),
                    "the rest returns to the treasury, currently "
                        + book.text(rest, of: stream.asset),
                ])
        }
    }
}
