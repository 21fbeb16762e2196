import Chain
import Cryptography
import Ledger

extension Generator {
    func draft(_ kind: DecisionKind? = nil) -> ProposalDraft {
        var decisions = [decision(kind ?? dice.pick(DecisionKind.allCases))]
        if dice.oneIn(8) { decisions.append(decision(dice.pick(DecisionKind.allCases))) }
        if kind == nil, dice.oneIn(3) { decisions = [] }
        let track = try? GovernanceQueries.classify(decisions, over: state)
        let deposit = track?.requiredDeposit.value ?? 0
        return ProposalDraft(
            title: text(), body: text(), decisions: decisions,
            conditions: dice.oneIn(10) ? [condition()] : [],
            deposit: Amount(dice.number(deposit, kind == nil ? deposit / 2 : deposit)))
    }

    func decision(_ kind: DecisionKind) -> Decision {
        switch kind {
        case .setParameter: .setParameter(parameterChange())
        case .spend: .spend(TreasurySpend(payments: dice.list(upTo: 3, payment)))
        case .stream: .stream(streamPlan())
        case .recallStream: .recallStream(stream().id)
        case .createAsset: .createAsset(assetCreation())
        case .mint:
            .mint(
                AssetMint(
                    asset: asset { $0.record != nil }.id, amount: amount(), recipient: recipient()))
        case .returnStake: .returnStake(escrow().id)
        case .pause:
            .pause(ModulePause(module: dice.pick(PausableModule.allCases), duration: duration()))
        case .resume:
            .resume(
                dice.usually(Rules(over: state).pauses.entries)?.module
                    ?? dice.pick(PausableModule.allCases))
        case .cancelQueued: .cancelQueued(proposal { $0.status == .queued }.id)
        case .upgrade: .upgrade(upgradePlan())
        case .cancelUpgrade:
            .cancelUpgrade(Queries.scheduledUpgrade(over: state)?.plan.version ?? .zero)
        case .storeCode: .contract(storeCode())
        case .createContract: .contract(createContract())
        case .callContract: .contract(callContract())
        case .migrateContract: .contract(migrate(governedContract()))
        case .setKeeper: .contract(.setKeeper(governedContract(), admin()))
        case .pauseContract: .pauseContract(contract().address, duration: duration())
        case .resumeContract: .resumeContract(contract { $0.pausedUntil != nil }.address)
        case .budget: .community(budget())
        case .grant: .community(grant())
        case .vesting: .community(vesting())
        case .describe: .community(.describe(publicProfile()))
        case .amendCharter: .community(.amendCharter)
        case .approvalPoll: .community(.approvalPoll(approvalPoll()))
        case .fundingRound: .community(.fundingRound(fundingRound()))
        case .appointCommittee: .committee(.appoint(appointment()))
        case .electCommittee: .committee(.elect(electionPlan()))
        case .suspendCommittee: .committee(.suspend(name: electedName()))
        case .misplaced: .misplaced(action(.transfer).action)
        }
    }

    private func condition() -> ProposalCondition {
        dice.pick([
            .treasuryAtLeast(asset: asset(), amount: amount()),
            .heightAtMost(Height(dice.number(chain.head.height.value + 20))),
            .executed(proposal { !$0.status.isFinal }.id),
        ])
    }

    private func parameterChange() -> ParameterChange {
        let id = dice.pick(ParameterID.allCases)
        let value: ParameterValue =
            switch id.definition.bounds {
            case .integer(let range, let least):
                .integer(dice.number(least, range.lowerBound, range.upperBound))
            case .ratio(let least, let most): ParameterValue(dice.pick([least, most]))
            }
        return ParameterChange(name: dice.usually([id.name]) ?? text(), value: value)
    }

    func payment() -> TreasuryPayment {
        // A few of the larger payments exhaust the outflow limits, so some executions fail.
        let large = Queries.balance(of: ModuleAccounts.treasury, over: state).value / 12
        return TreasuryPayment(
            recipient: recipient(), asset: asset(),
            amount: dice.oneIn(4) ? Amount(large) : amount())
    }

    private func streamPlan() -> StreamPlan {
        guard dice.oneIn(3) else {
            return StreamPlan(recipient: recipient(), asset: asset(), schedule: schedule(time))
        }
        let offsets = schedule { Timestamp(duration()) }
        return StreamPlan(recipient: recipient(), asset: asset(), afterExecution: offsets)
    }

    private func schedule(_ time: () -> Timestamp) -> StreamSchedule {
        let times = [time(), time(), time()].sorted()
        return dice.pick([
            .linear(amount: amount(), start: times[0], cliff: times[1], end: times[2]),
            .tranches(times[dice.below(3)...].map { StreamTranche(time: $0, amount: amount()) }),
        ])
    }

    private func assetCreation() -> AssetCreation {
        AssetCreation(
            name: text(), asset: denomination(), mintAuthority: dice.oneIn(4) ? .none : .governance,
            allotments: dice.list(upTo: 3) {
                AssetAllotment(
                    recipient: dice.pick([recipient(), ModuleAccounts.treasury]), amount: amount())
            })
    }

    private func upgradePlan() -> UpgradePlan {
        let first = dice.number(chain.instance.epoch.value + 10)
        // Nobody signals readiness for the unknown version, so it is postponed and then dropped.
        let name = dice.pick(ProtocolVersion.names + ["unknown"])
        if dice.oneIn(4) { return UpgradePlan(name: name, version: ProtocolVersion.hash(of: name)) }
        return UpgradePlan(
            name: name, version: ProtocolVersion.hash(of: name), firstEpoch: Epoch(first),
            lastEpoch: Epoch(first &+ dice.number(2, 100)))
    }

    private func governedContract() -> Address {
        contract { $0.keeper == ModuleAccounts.treasury }.address
    }
}
