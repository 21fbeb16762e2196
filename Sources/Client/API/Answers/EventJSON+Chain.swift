import Chain
import Cryptography

// Events as the chain has them.
extension EventJSON {
    public init(_ event: Event, _ chain: ChainDescription, _ dates: DeadlineDates) {
        switch event {
        case .transferred(let from, let to, let asset, let amount):
            self = .transferred(
                from: chain.text(from), to: chain.text(to), asset: asset, amount: amount)
        case .validators(.elected(let epoch, let setHash, let isFallback)):
            self = .setElected(epoch: epoch, setHash: setHash, isFallback: isFallback)
        case .validators(.offended(let validator, let key, let epoch, let view, let reporter)):
            self = .offenceProven(
                operator: chain.text(validator), consensusKey: key, epoch: epoch, view: view,
                reporter: chain.text(reporter))
        case .staking(let event): self = event.json(chain, dates)
        case .governance(let event): self = event.json(chain, dates)
        case .contract(let event): self = event.json(chain, dates)
        case .community(let event): self = event.json(chain)
        case .committee(let event): self = event.json(chain, dates)
        case .token(let event): self = event.json(chain)
        case .account(let event): self = event.json(chain, dates)
        }
    }
}

extension AccountEvent {
    fileprivate func json(_ chain: ChainDescription, _ dates: DeadlineDates) -> EventJSON {
        let owner = chain.text(account)
        return switch step {
        case .created(let creator): .accountCreated(account: owner, creator: chain.text(creator))
        case .planned(let time):
            dates.tell(time) { .authorityPlanned(account: owner, at: $0, atMs: $1) }
        case .changed: .authorityChanged(account: owner)
        case .stopped: .changeStopped(account: owner)
        case .voted(let guardian): .recoveryVoted(account: owner, guardian: chain.text(guardian))
        case .agreed(let time):
            dates.tell(time) { .recoveryAgreed(account: owner, at: $0, atMs: $1) }
        case .granted(let key):
            .sessionGranted(account: owner, key: BytesJSON(key.bytes), kind: Name(key.kind))
        case .revoked(let key):
            .sessionRevoked(account: owner, key: BytesJSON(key.bytes), kind: Name(key.kind))
        }
    }
}

extension StakingEvent {
    fileprivate func json(_ chain: ChainDescription, _ dates: DeadlineDates) -> EventJSON {
        let text = chain.text(_:)
        return switch self {
        case .validatorCreated(let validator, let key):
            .validatorCreated(validator: text(validator), consensusKey: key)
        case .validatorEdited(let validator): .validatorEdited(validator: text(validator))
        case .commissionAnnounced(let validator, let rate, let time):
            dates.tell(time) {
                .commissionAnnounced(
                    validator: text(validator), commission: rate, notBefore: $0, notBeforeMs: $1)
            }
        case .commissionChanged(let validator, let rate):
            .commissionChanged(validator: text(validator), commission: rate)
        case .keyRotated(let validator, let key):
            .keyRotated(validator: text(validator), consensusKey: key)
        case .jailed(let validator, let reason, let end):
            dates.tell(end) {
                .validatorJailed(
                    validator: text(validator), reason: Name(reason), until: $0, untilMs: $1)
            }
        case .unjailed(let validator): .validatorUnjailed(validator: text(validator))
        case .leaving(let validator): .validatorLeaving(validator: text(validator))
        case .removed(let validator): .validatorRemoved(validator: text(validator))
        case .delegated(let owner, let validator, let amount):
            .delegated(account: text(owner), validator: text(validator), amount: amount)
        case .undelegated(let owner, let validator, let amount, let exit):
            .undelegated(
                account: text(owner), validator: text(validator), amount: amount, exitEpoch: exit)
        case .cancelled(let owner, let validator, let amount):
            .unbondingCancelled(account: text(owner), validator: text(validator), amount: amount)
        case .redelegated(let owner, let from, let to, let amount, let exit):
            .redelegated(
                account: text(owner), from: text(from), to: text(to), amount: amount,
                exitEpoch: exit)
        case .modeChanged(let owner, let validator, let mode):
            .stakeModeChanged(account: text(owner), validator: text(validator), mode: Name(mode))
        case .rewardsClaimed(let owner, let validator, let amount):
            .rewardsClaimed(account: text(owner), validator: text(validator), amount: amount)
        case .unbonded(let owner, let validator, let amount):
            .unbonded(account: text(owner), validator: text(validator), amount: amount)
        case .merged(let owner, let validator, let amount):
            .stakeMerged(account: text(owner), validator: text(validator), amount: amount)
        case .slashed(let validator, let epoch, let amount):
            .slashed(validator: text(validator), epoch: epoch, amount: amount)
        case .escrowReleased(let validator, let treasury, let reporter, let reward):
            .slashReleased(
                validator: text(validator), treasury: treasury,
                reporter: Nullable(reporter.map(text)), reward: reward)
        case .returnClaimed(let owner, let validator, let escrow, let amount):
            .slashReturned(
                account: text(owner), validator: text(validator), escrow: escrow, amount: amount)
        case .releaseFailed(let validator, let escrow, let code):
            .slashReleaseFailed(validator: text(validator), escrow: escrow, code: code)
        case .rewarded(let validator, let epoch, let amount, let part):
            .validatorRewarded(
                validator: text(validator), epoch: epoch, amount: amount, commission: part)
        case .rewardsPaid(let epoch, let amount, let new, let treasury):
            .rewardsPaid(epoch: epoch, amount: amount, minted: new, treasury: treasury)
        case .inflated(let epoch, let rate, let new, let fees, let rest):
            .inflated(epoch: epoch, rate: Number(rate), mintable: new, fees: fees, treasury: rest)
        }
    }
}

extension GovernanceEvent {
    fileprivate func json(_ chain: ChainDescription, _ dates: DeadlineDates) -> EventJSON {
        let text = chain.text(_:)
        return switch self {
        case .submitted(let id, let proposer):
            .proposalSubmitted(proposal: id, proposer: text(proposer))
        case .deposited(let id, let account, let amount):
            .deposited(proposal: id, account: text(account), amount: amount)
        case .statusChanged(let id, let status):
            .proposalStatusChanged(proposal: id, status: Name(status))
        case .ballotCast(let id, let voter, let amounts):
            .ballotCast(proposal: id, voter: text(voter), power: AmountsJSON(amounts))
        case .extended(let id, let end):
            dates.tell(end) { .voteExtended(proposal: id, endsAt: $0, endsAtMs: $1) }
        case .depositClaimed(let id, let account, let amount):
            .depositClaimed(proposal: id, account: text(account), amount: amount)
        case .depositForfeited(let id, let sum): .depositForfeited(proposal: id, amount: sum)
        case .depositDestroyed(let id, let sum): .depositDestroyed(proposal: id, amount: sum)
        case .parameterChanged(let id, let name, let from, let to):
            .parameterChanged(
                proposal: id, name: name, from: ParameterValueJSON(from, ofParameter: name),
                to: ParameterValueJSON(to, ofParameter: name),
                fromText: chain.text(of: from, ParameterID(name: name)),
                toText: chain.text(of: to, ParameterID(name: name)))
        case .takenBack(let id, let representative, let voter, let power, let amounts):
            .powerTakenBack(
                proposal: id, representative: text(representative), voter: text(voter),
                taken: Amount(power), power: AmountsJSON(amounts))
        case .representativesSet(let account, let group, let list):
            .representativesSet(
                account: text(account), topic: Name(group), representatives: chain.list(list))
        case .flagsChanged(let id, let flags): .dryRunChanged(proposal: id, flags: flags.names)
        case .executionFailed(let id, let code): .executionFailed(proposal: id, code: code)
        case .petitionSigned(let id, let kind, let signer, let power):
            .petitionSigned(
                proposal: id, kind: Name(kind), signer: text(signer), power: Amount(power))
        case .reopened(let id, let end):
            dates.tell(end) { .voteReopened(proposal: id, endsAt: $0, endsAtMs: $1) }
        case .pause(let id, let event): event.json(id, dates)
        case .stream(let id, let event): event.json(id, chain)
        case .asset(let id, let event): event.json(id, chain)
        case .upgrade(let id, let event): event.json(id)
        case .stakeReturned(let id, let escrow, let sum, let end):
            dates.tell(end) {
                .stakeReturned(proposal: id, escrow: escrow, amount: sum, until: $0, untilMs: $1)
            }
        }
    }
}

extension PauseEvent {
    fileprivate func json(_ id: ProposalID, _ dates: DeadlineDates) -> EventJSON {
        switch self {
        case .paused(let module, let end):
            dates.tell(end) {
                .modulePaused(proposal: id, module: Name(module), until: $0, untilMs: $1)
            }
        case .resumed(let module): .moduleResumed(proposal: id, module: Name(module))
        case .pauseEnded(let module): .pauseEnded(proposal: id, module: Name(module))
        }
    }
}

extension AssetEvent {
    fileprivate func json(_ id: ProposalID, _ chain: ChainDescription) -> EventJSON {
        switch self {
        case .assetCreated(let number, let asset, let supply):
            .assetCreated(
                proposal: id, asset: number, symbol: asset.symbol, decimals: asset.decimals,
                supply: supply)
        case .minted(let asset, let recipient, let amount):
            .minted(proposal: id, asset: asset, recipient: chain.text(recipient), amount: amount)
        }
    }
}

extension StreamEvent {
    fileprivate func json(_ id: ProposalID, _ chain: ChainDescription) -> EventJSON {
        switch self {
        case .streamCreated(let stream, let recipient, let asset, let amount):
            .streamCreated(
                proposal: id, stream: stream, recipient: chain.text(recipient), asset: asset,
                amount: amount)
        case .streamClaimed(let stream, let recipient, let asset, let amount):
            .streamClaimed(
                proposal: id, stream: stream, recipient: chain.text(recipient), asset: asset,
                amount: amount)
        case .streamRecalled(let stream, let recipient, let paid, let returned):
            .streamRecalled(
                proposal: id, stream: stream, recipient: chain.text(recipient), paid: paid,
                returned: returned)
        }
    }
}

extension UpgradeEvent {
    fileprivate func json(_ id: ProposalID) -> EventJSON {
        switch self {
        case .upgradeScheduled(let plan):
            .upgradeScheduled(
                proposal: id, name: plan.name, version: plan.version, firstEpoch: plan.firstEpoch,
                lastEpoch: plan.lastEpoch)
        case .upgradeActivated(let version):
            .upgradeActivated(
                proposal: id, number: version.number, version: version.hash, epoch: version.since)
        case .upgradePostponed(let first, let last):
            .upgradePostponed(proposal: id, firstEpoch: first, lastEpoch: last)
        case .upgradeDropped(let version): .upgradeDropped(proposal: id, version: version)
        case .upgradeCancelled(let version): .upgradeCancelled(proposal: id, version: version)
        }
    }
}

extension ContractEvent {
    fileprivate func json(_ chain: ChainDescription, _ dates: DeadlineDates) -> EventJSON {
        let text = chain.text(_:)
        return switch self {
        case .stored(let code, let sender): .codeStored(code: code, sender: text(sender))
        case .created(let contract, let code, let creator):
            .contractCreated(contract: text(contract), code: code, creator: text(creator))
        case .called(let contract, let caller, let method, let result):
            .contractCalled(
                contract: text(contract), caller: text(caller), method: method,
                result: BytesJSON(result))
        case .emitted(let contract, let name, let data):
            EventJSON(
                emittedBy: text(contract), name: name, data: data, prefix: chain.addressPrefix)
        case .migrated(let contract, let code):
            .contractMigrated(contract: text(contract), code: code)
        case .keeperChanged(let contract, let keeper):
            .keeperChanged(contract: text(contract), keeper: Nullable(keeper.map(text)))
        case .paused(let contract, let end):
            dates.tell(end) { .contractPaused(contract: text(contract), until: $0, untilMs: $1) }
        case .resumed(let contract): .contractResumed(contract: text(contract))
        }
    }
}

extension TokenEvent {
    fileprivate func json(_ chain: ChainDescription) -> EventJSON {
        let text = chain.text(_:)
        return switch self {
        case .created(let id, let asset, let creator):
            .tokenCreated(
                asset: id, symbol: asset.numbered(id).symbol, decimals: asset.decimals,
                creator: text(creator))
        case .minted(let id, let amount, let owner):
            .tokenMinted(asset: id, amount: amount, recipient: text(owner))
        case .burned(let id, let amount, let owner):
            .tokenBurned(asset: id, amount: amount, account: text(owner))
        case .minterChanged(let id, let minter):
            .minterChanged(asset: id, minter: Nullable(minter.map(text)))
        case .closed(let id): .tokenClosed(asset: id)
        }
    }
}

extension CommunityEvent {
    fileprivate func json(_ chain: ChainDescription) -> EventJSON {
        let text = chain.text(_:)
        return switch self {
        case .streamPaid(let id, let manager, let recipient, let funds):
            .streamPaid(
                stream: id, manager: text(manager), recipient: text(recipient), asset: funds.asset,
                amount: funds.amount)
        case .streamClosed(let id, let manager, let recipient, let funds):
            .streamClosed(
                stream: id, manager: text(manager), recipient: text(recipient), asset: funds.asset,
                returned: funds.amount)
        case .invitationCreated(let id, let funder, let key, let amount):
            .invitationCreated(invitation: id, funder: text(funder), key: key, amount: amount)
        case .invitationAccepted(let id, let funder, let key, let member, let amount):
            .invitationAccepted(
                invitation: id, funder: text(funder), key: key, member: text(member), amount: amount
            )
        case .invitationReturned(let id, let funder, let key, let amount):
            .invitationReturned(invitation: id, funder: text(funder), key: key, amount: amount)
        case .profileChanged(let account): .profileChanged(account: text(account))
        case .commented(let comment):
            .commentPosted(
                proposal: comment.header.proposal, number: Number(comment.header.number),
                author: text(comment.header.author), text: comment.text)
        case .revised(let revision):
            .revisionPublished(
                proposal: revision.content.id, number: Number(revision.number),
                contentHash: revision.contentHash)
        case .optionWon(let id, let option): .optionWon(proposal: id, option: option)
        }
    }
}

extension CommitteeEvent {
    fileprivate func json(_ chain: ChainDescription, _ dates: DeadlineDates) -> EventJSON {
        let text = chain.text(_:)
        switch self {
        case .membersChanged(let change):
            let (end, endMs) = change.termEnd.map(dates.date).told
            return .membersChanged(
                committee: text(change.committee), name: change.name, elected: change.isElected,
                members: change.roster.members.map(text), threshold: change.roster.threshold,
                termEnd: Nullable(end), termEndMs: Nullable(endMs),
                removed: change.removed.map(text), voided: change.voided)
        case .dissolved(let committee): return .committeeDissolved(committee: text(committee))
        case .motionOpened(let id, let committee, let author, let hash, let expiry, let title):
            return dates.tell(expiry) {
                .motionOpened(
                    motion: id, committee: text(committee), author: text(author), title: title,
                    contentHash: hash, expires: $0, expiresMs: $1)
            }
        case .motionVoted(let id, let committee, let member, let approves):
            return .motionVoted(
                motion: id, committee: text(committee), member: text(member), approves: approves)
        case .motionEnded(let id, let committee, let status):
            return .motionEnded(motion: id, committee: text(committee), status: Name(status))
        case .nominated(let id, let candidate, let deposit):
            return .nominated(proposal: id, candidate: text(candidate), deposit: deposit)
        case .candidacyEnded(let id, let candidate, let displaced):
            return .candidacyEnded(proposal: id, candidate: text(candidate), displaced: displaced)
        case .motionWaiting(let id, let committee, let end):
            return dates.tell(end) {
                .motionWaiting(motion: id, committee: text(committee), until: $0, untilMs: $1)
            }
        case .motionsHeld(let id, let committee):
            return .motionsHeld(proposal: id, committee: text(committee))
        case .suspended(let committee, let end, let voided):
            return dates.tell(end) {
                .committeeSuspended(
                    committee: text(committee), until: $0, untilMs: $1, voided: voided)
            }
        }
    }
}
