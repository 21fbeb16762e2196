import Chain
import Cryptography
import Texts

extension CommitteeActionJSON {
    /// The content hash of the motion that this action approves or executes.
    var authorizedContent: Digest? {
        if case .approveMotion(_, let hash) = self { return hash }
        if case .executeMotion(_, let hash) = self { return hash }
        return nil
    }
}

extension ChainDescription {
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
            "Create the self-governed committee “\(line(name))”, for a permanent deposit, with "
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
                + "up to a fifth of it if a full list of candidates seats nobody or, before "
                + "protocol version 7, if you miss the minimum share of the votes."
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
