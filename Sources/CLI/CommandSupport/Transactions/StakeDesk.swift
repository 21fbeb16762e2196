import API
import ArgumentParser
import Chain
import KeyTool
import Terminal
import Texts

/// What the commands that move stake share: the chain, its validators, the sender's stake, what
/// follows from a move, and what came of it.
package struct StakeDesk {
    package let builder: TransactionBuilder
    package let book: ValidatorBook
    /// The chain's answer about stake: the epoch, the next election, what an exit gets.
    package let staking: StakingJSON

    package var chain: ChainInfo { builder.chain }

    /// - Parameter isForOne: whether the command looks at the sender's stake, so that there can be
    ///   only one.
    package init(_ options: WriteOptions, isForOne: Bool = false) async throws {
        builder = try await TransactionBuilder(options)
        if isForOne { _ = try builder.onlySender(orElse: "stake.one_account") }
        book = try await ValidatorBook(
            builder.client, builder.chain, home: options.client.home)
        staking = try await builder.client.get(Routes.staking).value
    }

    /// The validator that a name selects, whatever the node has left out of its list.
    package func validator(_ name: String) async throws -> ValidatorJSON {
        let found = try book.find(name).value
        if found.moniker == name.trimmingInvisible {
            try await builder.client.checkMoniker(
                of: found, chain, home: builder.options.client.home)
        }
        return found
    }

    /// - Parameter others: actions of the same transaction that come after.
    package func send(
        _ action: StakingAction, and others: [Action] = [], summary: String, effects: [Line]
    ) async throws {
        try await send([.staking(action)] + others, summary: summary, effects: effects)
    }

    package func send(_ actions: [Action], summary: String, effects: [Line]) async throws {
        let results = try await builder.send(actions, summary: summary, effects: effects)
        builder.options.note(results.flatMap(StakeReport(chain: chain, book: book).lines))
    }

    /// A command of the same sender, to be pasted.
    package func command(_ words: String...) -> String {
        NextCommand.text(words, from: (try? builder.options.actor()).map { [$0] })
    }

    package func stakeAmount(_ text: String) throws -> StakeAmount {
        text == "all" ? .all : .tokens(try chain.amount(text, "the amount"))
    }

    package func text(_ amount: StakeAmount) -> String {
        switch amount {
        case .all: "all"
        case .tokens(let tokens): chain.text(tokens)
        }
    }

    // MARK: The sender's stake

    /// The address of the only one who sends.
    private var sender: String {
        get throws { try builder.address(of: builder.senders.first ?? "") }
    }

    /// The validator whose operator sends.
    package func ownValidator() throws -> ValidatorJSON {
        try builder.options.refuseCommittee()
        if let own = book.validator(AddressJSON(try sender)) { return own }
        let from = try builder.options.from()
        throw CommandError(
            "staking.not_an_operator", "\(from) does not operate a validator",
            hint: "sign with the operator's key, or create a validator: "
                + NextCommand.text(
                    ["validator", "create", "--node-home", "HOME", "--self-bond", "AMOUNT"],
                    from: [from]), exit: .notFound)
    }

    /// What slashes cut of the sender's stake.
    package func losses() async throws -> [LossJSON] {
        try await builder.client.list(Routes.accountLosses, try sender, limit: 10_000)
            .map(\.value)
    }

    private func holdings(with validator: ValidatorJSON) async throws -> [HoldingJSON] {
        try await builder.client.list(Routes.accountStake, try sender, limit: 10_000)
            .map(\.value).filter { $0.validator == validator.operator }
    }

    /// Where the sender's stake with a validator rests: its pool, unless only a lot is there or the
    /// flags name one.
    package func place(with validator: ValidatorJSON, _ flags: OriginOptions) async throws
        -> StakePlace
    {
        let address = try chain.address(validator.operator)
        let mine = try await holdings(with: validator)
        let isNamed = flags.movedFrom != nil || flags.exit != nil
        if !isNamed, mine.contains(where: { $0.type == "pool" }) { return .pool(address) }
        guard let lot = try one("lot", of: mine, flags) else {
            // The chain says that there is none, with its own code.
            guard isNamed else { return .pool(address) }
            throw none(
                "you have no stake with \(book.title(validator)) that was redelegated from there")
        }
        guard let origin = try origin(of: lot) else {
            throw none("a redelegation has no source validator")
        }
        return .lot(LotID(validator: address, origin: origin))
    }

    /// The sender's bucket with a validator.
    package func bucket(with validator: ValidatorJSON, _ flags: OriginOptions) async throws
        -> BucketID
    {
        let mine = try await holdings(with: validator)
        guard let bucket = try one("bucket", of: mine, flags), let exit = bucket.exitEpoch else {
            throw none("you have no stake unbonding from \(book.title(validator))")
        }
        guard bucket.free?.wrappedValue?.isFree != true else {
            throw CommandError(
                "stake.already_free",
                "\(chain.text(bucket.value)) have finished unbonding from \(book.title(validator))",
                hint: "run `\(command("stake", "claim"))`, then delegate again",
                exit: .refused)
        }
        return BucketID(
            validator: try chain.address(validator.operator), exit: exit,
            origin: try origin(of: bucket))
    }

    /// The record of a type that the flags mean; nil if there is none.
    private func one(
        _ type: String, of holdings: [HoldingJSON], _ flags: OriginOptions
    ) throws -> HoldingJSON? {
        let source = try flags.movedFrom.map { try book.find($0).operator }
        let found = holdings.filter { holding in
            holding.type == type
                && (source == nil || holding.origin?.wrappedValue?.validator == source)
                && (flags.exit == nil || holding.exitEpoch?.value == flags.exit)
        }
        guard found.count > 1 else { return found.first }
        let ways = found.map { holding in
            let source = holding.origin?.wrappedValue?.validator
            return (source.map { "--moved-from \(Shell.quoted(printable($0))) " } ?? "")
                + "--exit \(holding.exitEpoch ?? .zero)"
        }
        throw CommandError(
            "stake.ambiguous", "\(found.count) records match",
            hint: "choose one: \(ways.joined(separator: " | "))", exit: .usage)
    }

    private func origin(of holding: HoldingJSON) throws -> StakeOrigin? {
        try holding.origin?.wrappedValue.map {
            StakeOrigin(validator: try chain.address($0.validator), exit: $0.exitEpoch)
        }
    }

    private func none(_ message: String) -> CommandError {
        let account = builder.planner.acting.map { [chain.text($0.address)] } ?? []
        return CommandError(
            "staking.no_position", message,
            hint: "`\(NextCommand.text(["stake", "list"] + account))` lists your stake",
            exit: .notFound)
    }
}

// What follows from a move, before anybody signs it.
extension StakeDesk {
    package func effects(ofStakeTo validator: ValidatorJSON) -> [Line] {
        let start = "from the election for epoch \(election.epoch), "
        var lines: [Line] = [
            .field("commission", commission(validator)),
            .field("active", start + WhenText.print(election.expected)).verbose,
        ]
        lines += warmUp(isGradual: validator.counted != nil)
        lines += [
            shares(validator, "even for an earlier offence"),
            .field("unbonding", "takes at least \(WhenText.span(chain.parameters.unbonding))"),
            .more("from one epoch after the exit period; if you left now: \(release)").verbose,
        ]
        if let jail = validator.jail {
            lines.append(
                .field(
                    "jailed",
                    "for \(printable(jail.reason)): no rewards until the operator "
                        + "unjails it, which is possible from \(WhenText.time(jail.until))"))
        }
        return lines + cap(of: validator)
    }

    /// How newly bonded stake comes to count in elections and in votes.
    private func warmUp(isGradual: Bool) -> [Line] {
        var lines: [Line] = []
        if chain.parameters.rulesKind != .development, isGradual {
            lines.append(
                .field(
                    "activates",
                    "gradually: new stake adds at most 10% to the validators' "
                        + "total voting power per day"))
        }
        if chain.parameters.warmUp > 0 {
            lines.append(
                .field(
                    "votes",
                    "on proposals that open \(WhenText.span(chain.parameters.warmUp))"
                        + " from now or later"))
        }
        let delayEnd = chain.description.genesisTime.advanced(by: 2 * chain.parameters.warmUp)
        if chain.revision.countsNewStakeInPolls, chain.parameters.warmUp > 0, .now < delayEnd {
            lines.append(.more("and at once on polls, during the chain's opening delay"))
        }
        return lines
    }

    package func effects(ofExitFrom source: ValidatorJSON, _ place: StakePlace) -> [Line] {
        var liable = printable(source.moniker)
        if case .lot(let id) = place {
            liable += " and " + book.name(id.origin.validator)
        }
        return part(place) + [
            Line.field("exits", "at the end of epoch \(exit.epoch); rewards stop now"),
            .field(
                "votes",
                "only on proposals with an earlier snapshot"
                    + (chain.revision.capsVotesByLockedStake
                        ? ", and only if their vote or petition ends before the payout" : "")),
            .field(
                "paid",
                "\(release), with `\(command("stake", "claim"))` or your first "
                    + "transaction after that"
            ).hint,
            .field(
                "until then",
                "slashable for offences by \(liable) up to the end of the epoch after "
                    + "the exit"),
            .more("to cancel: " + command("stake", "cancel", printable(source.operator), "all"))
                .hint,
        ]
    }

    package func effects(ofReturnTo validator: ValidatorJSON, from bucket: BucketID) -> [Line] {
        let isGradual = chain.revision.countsStakePerPosition
        var lines = [
            Line.field(
                "then",
                "the stake earns rewards again"
                    + (isGradual ? ", and must activate like new stake" : ""))
        ]
        lines += warmUp(isGradual: isGradual) + [shares(validator)]
        if let origin = bucket.origin {
            lines.append(
                .field(
                    "slashable",
                    "also for \(book.name(origin.validator)), as it was while unbonding"))
        }
        return lines
    }

    package func effects(
        ofMoveFrom source: ValidatorJSON, _ place: StakePlace, to target: ValidatorJSON
    ) -> [Line] {
        part(place) + [
            Line.field("commission", commission(target)),
            .field(
                "active",
                "with \(printable(target.moniker)) from the election for epoch "
                    + "\(election.epoch), \(WhenText.print(election.expected))"),
            .field(
                "slashable",
                "until \(release), for offences by \(printable(source.moniker)) up to the "
                    + "end of epoch \(exit.epoch.advanced(by: 1))"),
            .field(
                "until then",
                "you can only redelegate it back to \(printable(source.moniker)) or "
                    + "undelegate it"),
            shares(target, "even for an earlier offence"),
        ] + cap(of: target)
    }

    /// What there is to claim for each sender.
    package func effectsOfClaim() async throws -> [Line] {
        var lines: [Line] = []
        for name in builder.senders {
            let address = try builder.address(of: name)
            let sums = try await builder.client.get(Routes.accountStake, address)
            lines.append(.field("rewards", "\(chain.text(sums.claimable)) for \(name)"))
            for item in try await builder.client.list(
                Routes.accountStake, address, limit: 10_000)
            where item.free?.wrappedValue?.isFree == true {
                let isBucket = item.type == "bucket"
                lines.append(
                    .field(
                        isBucket ? "unbonded" : "settled",
                        "\(chain.text(item.value.value)) that "
                            + (isBucket ? "left " : "was redelegated to ")
                            + book.name(item.validator)))
            }
        }
        return lines
    }

    /// Says so where another part than the delegation itself is meant.
    private func part(_ place: StakePlace) -> [Line] {
        guard case .lot(let id) = place else { return [] }
        return [
            .field(
                "applies to",
                "stake redelegated from \(book.name(id.origin.validator)) in epoch "
                    + "\(id.origin.exit), still slashable for that validator")
        ]
    }

    /// When a validator can come into a set, from now on.
    package var elected: Line {
        Line.field(
            "election",
            "\(WhenText.print(election.expected)); votes from epoch \(election.epoch) "
                + "at the earliest")
    }

    private var election: StakingJSON.Election { staking.nextElection }
    private var exit: StakingJSON.Exit { staking.exit }
    private var release: String { WhenText.print(exit.free) }

    private func shares(_ validator: ValidatorJSON, _ more: String? = nil) -> Line {
        Line.field(
            "risk",
            "you are slashed if \(printable(validator.moniker)) is"
                + (more.map { ", " + $0 } ?? ""))
    }

    private func commission(_ validator: ValidatorJSON) -> String {
        PercentText.print(basisPoints: validator.commission) + " of its rewards"
            + (validator.rise.map {
                ", and \(PercentText.print(basisPoints: $0.commission)) from "
                    + "\(WhenText.time($0.notBefore))"
            } ?? "")
    }

    private var saturation: UInt64 {
        ValidatorSet.saturation(of: book.validators.count { $0.nextSeat != nil })
    }

    /// What keeps more stake with a validator from counting or earning.
    private func cap(of validator: ValidatorJSON) -> [Line] {
        var lines: [Line] = []
        let name = printable(validator.moniker)
        if validator.weight < validator.bonded {
            lines.append(
                .field(
                    "capped",
                    "\(name) has all the stake that its self-bond allows: more stake adds no "
                        + "consensus power"))
        }
        if let seat = validator.nextSeat,
            let share = multiplyDividingUp(
                seat.power.value, ValidatorSet.basisPoints, by: seat.totalPower.value),
            share > saturation
        {
            lines.append(
                .field(
                    "saturated",
                    "\(name) has \(seat.share) of the voting power; stake above "
                        + "\(PercentText.print(basisPoints: saturation)) earns no rewards"))
        }
        return lines
    }
}

extension ValidatorJSON.Seat {
    /// Of the whole set's power.
    package var share: String { PercentText.print(power.value, of: totalPower.value) }
}

/// What came of a transaction, in sentences.
struct StakeReport {
    let chain: ChainInfo
    let book: ValidatorBook

    func lines(_ result: TransactionJSON) -> [Line] {
        result.events.compactMap { event in
            // The review has already given a delegation's exact amount.
            let isRepeated = if case .delegated = event { true } else { false }
            return line(event).map { Line.text($0).verbose(if: isRepeated) }
        }
    }

    private func line(_ event: EventJSON) -> String? {
        switch event {
        case .delegated(_, let validator, let amount):
            "delegated \(chain.text(amount)) to \(book.name(validator))"
        case .undelegated(_, let validator, let amount, let exit):
            "\(chain.text(amount)) start unbonding from \(book.name(validator)) at the end of "
                + "epoch \(exit)"
        case .unbondingCancelled(_, let validator, let amount):
            "rebonded \(chain.text(amount)) to \(book.name(validator))"
        case .redelegated(_, let source, let target, let amount, _):
            "redelegated \(chain.text(amount)) from \(book.name(source)) to \(book.name(target))"
        case .stakeModeChanged(_, let validator, let mode):
            "rewards from \(book.name(validator)) "
                + (mode == .paying
                    ? "are now paid when you claim them" : "are now restaked automatically")
        case .rewardsClaimed(_, let validator, let amount):
            "claimed \(chain.text(amount)) in rewards from \(book.name(validator))"
        case .unbonded(_, let validator, let amount):
            "received \(chain.text(amount)) unbonded from \(book.name(validator))"
        case .stakeMerged(_, let validator, let amount):
            "\(chain.text(amount)) with \(book.name(validator)) are no longer slashable for the "
                + "previous validator"
        case .slashReturned(_, let validator, _, let amount):
            "refunded \(chain.text(amount)) slashed from \(book.name(validator))"
        case .validatorCreated(let validator, _): "\(book.name(validator)) is now a validator"
        case .validatorEdited: "the validator was edited"
        case .commissionAnnounced(_, let commission, let time, _):
            "the commission changes to \(PercentText.print(basisPoints: commission)) at the first "
                + "epoch boundary after \(WhenText.time(time))"
        case .commissionChanged(_, let commission):
            "the commission is \(PercentText.print(basisPoints: commission))"
        case .keyRotated(_, let key): "the consensus key is \(key)"
        case .validatorUnjailed: "the validator is unjailed"
        case .validatorLeaving: "the validator is retiring"
        case .transferred, .setElected, .offenceProven, .validatorJailed, .validatorRemoved,
            .slashed, .slashReleased, .slashReleaseFailed, .validatorRewarded, .rewardsPaid,
            .inflated, .proposalSubmitted, .deposited, .proposalStatusChanged, .ballotCast,
            .voteExtended, .depositClaimed, .depositForfeited, .depositDestroyed, .powerTakenBack,
            .representativesSet, .dryRunChanged, .executionFailed, .petitionSigned, .voteReopened,
            .parameterChanged, .stakeReturned, .modulePaused, .moduleResumed, .pauseEnded,
            .streamCreated, .streamClaimed, .streamRecalled, .streamPaid, .streamClosed,
            .invitationCreated, .invitationAccepted, .invitationReturned, .profileChanged,
            .commentPosted, .revisionPublished, .optionWon, .optionsWon, .assetCreated, .minted,
            .upgradeScheduled, .upgradeActivated, .upgradePostponed, .upgradeDropped,
            .upgradeCancelled, .authorityChanged, .accountCreated, .authorityPlanned,
            .changeStopped, .recoveryVoted, .recoveryAgreed, .sessionGranted, .sessionRevoked,
            .codeStored, .contractCreated, .contractCalled,
            .contractEmitted, .contractMigrated, .keeperChanged, .contractPaused, .contractResumed,
            .tokenCreated, .tokenMinted, .tokenBurned, .minterChanged, .tokenClosed,
            .membersChanged, .committeeDissolved, .motionOpened, .motionVoted, .motionEnded,
            .nominated, .candidacyEnded, .motionWaiting, .motionsHeld, .committeeSuspended,
            .unknown:
            nil
        }
    }
}

/// Which of several records is meant that are with the same validator.
package struct OriginOptions: ParsableArguments {
    @Option(help: "For redelegated stake, the source validator.")
    var movedFrom: String?

    @Option(help: "The exit epoch, as `althing stake list` shows it.")
    var exit: UInt64?

    package init() {}
}
