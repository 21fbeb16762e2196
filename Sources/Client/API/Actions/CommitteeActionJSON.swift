import Chain
import Cryptography
import Texts

/// Actions for committees, motions and elections.
public enum CommitteeActionJSON: Codable, Sendable {
    case createCommittee(name: String, members: [AddressJSON], threshold: UInt8)
    case setMembers(members: [AddressJSON], threshold: UInt8)
    case dissolveCommittee
    case resign(committee: AddressJSON)
    /// `expires` is in milliseconds from now.
    case openMotion(committee: AddressJSON, title: String, actions: [ActionJSON], expires: Number)
    case approveMotion(motion: MotionID, contentHash: Digest)
    case rejectMotion(motion: MotionID, contentHash: Digest)
    case executeMotion(motion: MotionID, contentHash: Digest)
    case withdrawMotion(motion: MotionID)
    /// `deposit` is the candidate's total, including any earlier deposit.
    case stand(proposal: ProposalID, deposit: Amount)
    case withdrawCandidacy(proposal: ProposalID)
    case castAllocation(
        proposal: ProposalID, contentHash: Digest, candidatesHash: Digest, shares: [VoteShareJSON],
        reason: String)

    enum CodingKeys: String, CodingKey, CaseIterable {
        case createCommittee, setMembers, dissolveCommittee, resign, openMotion, approveMotion
        case rejectMotion, executeMotion, withdrawMotion, stand, withdrawCandidacy, castAllocation
    }

    init(_ action: CommitteeAction, _ chain: ChainDescription) {
        let text = chain.text(_:)
        self =
            switch action {
            case .create(let name, let roster):
                .createCommittee(
                    name: name, members: roster.members.map(text), threshold: roster.threshold)
            case .setMembers(let roster):
                .setMembers(members: roster.members.map(text), threshold: roster.threshold)
            case .dissolve: .dissolveCommittee
            case .resign(let committee): .resign(committee: text(committee))
            case .open(let content, let lifetime):
                .openMotion(
                    committee: text(content.committee), title: content.title,
                    actions: content.actions.map { ActionJSON($0, chain) },
                    expires: Number(lifetime))
            case .approve(let id, let hash): .approveMotion(motion: id, contentHash: hash)
            case .reject(let id, let hash): .rejectMotion(motion: id, contentHash: hash)
            case .execute(let id, let hash): .executeMotion(motion: id, contentHash: hash)
            case .withdraw(let id): .withdrawMotion(motion: id)
            case .stand(let id, let deposit): .stand(proposal: id, deposit: deposit)
            case .withdrawCandidacy(let id): .withdrawCandidacy(proposal: id)
            case .castAllocation(let cast):
                .castAllocation(
                    proposal: cast.proposal, contentHash: cast.contentHash,
                    candidatesHash: cast.candidatesHash,
                    shares: cast.shares.map {
                        VoteShareJSON(candidate: text($0.candidate), weight: $0.weight)
                    }, reason: cast.reason)
            }
    }

    func value(_ chain: ChainDescription) throws(IntentProblem) -> CommitteeAction {
        switch self {
        case .createCommittee(let name, let members, let threshold):
            .create(name: name, try chain.roster(members, threshold))
        case .setMembers(let members, let threshold):
            .setMembers(try chain.roster(members, threshold))
        case .dissolveCommittee: .dissolve
        case .resign(let committee): .resign(committee: try chain.address(committee, "committee"))
        case .openMotion(let committee, let title, let actions, let expires):
            .open(try chain.motion(committee, title, actions), lifetime: expires.value)
        case .approveMotion(let id, let hash): .approve(id, contentHash: hash)
        case .rejectMotion(let id, let hash): .reject(id, contentHash: hash)
        case .executeMotion(let id, let hash): .execute(id, contentHash: hash)
        case .withdrawMotion(let id): .withdraw(id)
        case .stand(let id, let deposit): .stand(id, deposit: deposit)
        case .withdrawCandidacy(let id): .withdrawCandidacy(id)
        case .castAllocation(let id, let hash, let candidates, let shares, let reason):
            .castAllocation(
                AllocationCast(
                    proposal: id, contentHash: hash, candidatesHash: candidates,
                    shares: try shares.reading("shares") { share throws(IntentProblem) in
                        VoteShare(
                            try chain.address(share.candidate, "candidate"), weight: share.weight)
                    }, reason: reason))
        }
    }

    /// The content hash of the motion that this action approves or executes.
    var authorizedContent: Digest? {
        if case .approveMotion(_, let hash) = self { return hash }
        if case .executeMotion(_, let hash) = self { return hash }
        return nil
    }
}

extension DecisionJSON {
    init(_ decision: CommitteeDecision, _ chain: ChainDescription) {
        self =
            switch decision {
            case .appoint(let plan):
                .appointCommittee(
                    name: plan.name, members: plan.roster.members.map { chain.text($0) },
                    threshold: plan.roster.threshold, term: Number(plan.term))
            case .elect(let plan):
                .electCommittee(
                    name: plan.name, seats: plan.seats, threshold: plan.threshold,
                    term: Number(plan.term))
            case .suspend(let name): .suspendCommittee(name: name)
            }
    }
}

extension ChainDescription {
    func roster(_ members: [AddressJSON], _ threshold: UInt8) throws(IntentProblem) -> Roster {
        let accounts = try members.enumerated().map { index, member throws(IntentProblem) in
            try address(member, "members[\(index)]")
        }
        return Roster(accounts, threshold: threshold)
    }

    func motion(_ committee: AddressJSON, _ title: String, _ actions: [ActionJSON])
        throws(IntentProblem) -> MotionContent
    {
        MotionContent(
            committee: try address(committee, "committee"), title: title,
            actions: try actions.reading("actions") { json throws(IntentProblem) in
                if case .committee(.openMotion) = json {
                    throw IntentProblem("type", "a motion cannot open another motion")
                }
                return try Action(json, self)
            })
    }
}

extension ActionSentences {
    /// Makes the review of an approval or execution list the motion's actions. Content is matched
    /// by its hash, so it can come from an untrusted node.
    public mutating func add(_ content: MotionContent, _ chain: ChainDescription) {
        motions[content.hash] = (
            chain.text(content.committee), content.title,
            content.actions.map { ActionJSON($0, chain) }
        )
    }

    /// The review of the motion that an action opens, approves or executes.
    func motionLines(_ action: CommitteeActionJSON) -> [String] {
        func review(_ actions: [ActionJSON]) -> [String] {
            actions.flatMap { lines($0) }.map { "As the committee: \($0)" }
        }
        if case .openMotion(_, _, let actions, _) = action { return review(actions) }
        guard let motion = action.authorizedContent.flatMap({ motions[$0] }) else { return [] }
        return [
            "The motion is “\(line(motion.title))”, in the committee \(account(motion.committee))."
        ] + review(motion.actions)
    }

    func sentence(_ action: CommitteeActionJSON) -> String {
        switch action {
        case .createCommittee(let name, let members, let threshold):
            "Create the self-governed committee “\(line(name))”, for a refundable deposit, with "
                + "the members \(roster(members, threshold))"
        case .setMembers(let members, let threshold):
            "Replace the committee's members with \(roster(members, threshold)) "
                + "This voids its open motions."
        case .dissolveCommittee:
            "Dissolve the committee permanently and refund its creator's deposit."
        case .resign(let committee):
            "Resign from the committee \(account(committee)). This voids its open motions."
        case .openMotion(let committee, let title, _, let expires):
            "Open and approve the motion “\(line(title))” in the committee \(account(committee)), "
                + "for a refundable deposit. It expires after \(period(expires))."
        case .approveMotion(let id, let hash): "Approve motion \(id), with content hash \(hash)."
        case .rejectMotion(let id, let hash): "Reject motion \(id), with content hash \(hash)."
        case .executeMotion(let id, let hash): "Execute motion \(id), with content hash \(hash)."
        case .withdrawMotion(let id): "Withdraw motion \(id)."
        case .stand(let id, let deposit):
            "Stand in election \(id) with a total deposit of \(native(deposit)). You can lose "
                + "a fifth of it if you miss the minimum share of the votes, or if voters reject "
                + "a full list of candidates."
        case .withdrawCandidacy(let id): "Withdraw your candidacy in election \(id)."
        case .castAllocation(let id, let hash, let candidates, let shares, let reason):
            "Vote for \(list(shares)) in election \(id)\(ballotDetails(reason, hash)) "
                + "The candidate list's hash is \(candidates)."
        }
    }

    private func list(_ shares: [VoteShareJSON]) -> String {
        shares.map { "\(account($0.candidate)) (\(percent($0.weight)))" }.joined(separator: ", ")
    }

    func roster(_ members: [AddressJSON], _ threshold: UInt8) -> String {
        members.map(account).joined(separator: ", ")
            + ". \(approvals(threshold, of: members.count))"
    }

    func approvals(_ threshold: UInt8, of seats: Int) -> String {
        "A motion needs \(threshold) of \(seats) approvals."
    }

    func tenure(_ term: Number) -> String {
        term.value == 0 ? "for an unlimited term" : "for a term of \(period(term))"
    }
}
