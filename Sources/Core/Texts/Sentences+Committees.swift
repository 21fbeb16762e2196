extension Sentences {
    /// The part of `ofLedger` about committees, motions and elections.
    static let ofCommittees = """
        committee.name
            The committee's name is invalid.
            - Use up to 32 lowercase letters, digits or hyphens, starting with a letter.
        committee.members
            A committee needs 1 to 16 distinct members, and a threshold from 1 to their number.
            - Remove duplicate members, or change the threshold.
        committee.term
            A committee's term can last at most ten years.
            - Use a shorter term, or omit it for an unlimited one.
        committee.member_cannot_sign
            The account {account} cannot sign, so it cannot be a member.
            - Do not list contracts, module accounts or committees.
        committee.unknown
            There is no committee at {committee}.
            - `committee list` shows the committees.
        committee.not_member
            You are not a member of the committee {committee}.
            - Use a member's account. `committee show` lists the members.
        committee.not_self_governed
            Only a self-governed committee can set its members, and only by motion.
            - For an elected committee, propose an election or appointment.
        committee.in_use
            The committee cannot dissolve while it has {what}.
            - Clear its funds, stake, streams, invitations, profile, representatives and motions.
        committee.dissolved
            The committee {committee} has dissolved, so nobody could use what it receives.
            - Choose another recipient.
        committee.frozen
            The committee {committee} is frozen: it has fewer members than its threshold.
            - A proposal can seat an elected committee again. A self-governed one stays frozen.
        committee.term_ended
            The term of the committee {committee} has ended.
            - Propose an election or appointment. The committee keeps its funds and roles.
        committee.seated_twice
            The proposal seats the committee {committee} more than once.
            - Remove all but one of these actions.
        committee.funded_before_creation
            The address {committee} already has a stream, so it cannot become a committee.
            - Choose another name, and create the committee before you fund it.
        committee.rules_tightened
            The rules for seating the committee {committee} became stricter after this vote opened.
            - Submit the proposal again.
        committee.seated_during_vote
            The committee {committee} was seated after this funding vote opened.
            - Submit the proposal again, so that voters know whom they fund.
        committee.superseded
            Proposal {proposal} has since seated the committee {committee}, and its decision stands.
            - Submit a new proposal if you still want to change the members.
        committee.would_freeze
            Your resignation would permanently freeze the committee {committee} and its funds.
            - Replace yourself with `committee set-members`.
        committee.seated_since
            The committee {committee} was seated after this vote opened.
            - Submit a new proposal if it also concerns the new members.
        committee.suspended
            Holders have suspended the committee {committee} until {until}.
            - An election or appointment ends the suspension sooner.
        suspension.not_alone
            A suspension must be its proposal's only action, with no conditions or discussion.
            - Submit the other actions in a separate proposal.
        suspension.not_cancellable
            Proposal {proposal} is a suspension, which its proposer cannot cancel.
            - Vote No instead. Other holders may rely on it to hold a motion.
        suspension.own
            A committee cannot vote on its own suspension.
            - Its members can vote with their own accounts.
        suspension.too_soon
            Suspension {proposal} opened within the last day, so no other can open until {until}.
            - Vote on that proposal instead.
        committee.opening_delay
            The committee {committee} cannot act or be suspended until members can vote.
            - Wait until the opening delay ends, by default two weeks after the launch.
        committee.no_representatives
            An elected committee cannot name representatives.
            - Cast its ballots by motion.
        motion.title
            The motion's title is invalid.
            - Use one line of 1 to 256 bytes.
        motion.lifetime
            A motion must expire in the future, and within 30 days.
            - Use a duration such as 14d.
        motion.action_not_allowed
            A committee cannot perform the action {action}.
            - Remove the action from the motion.
        motion.dissolution_not_last
            Dissolving the committee must be the motion's last action.
            - Move it to the end.
        motion.too_many
            You already have 16 open motions in this committee.
            - Withdraw one with `committee withdraw`, or wait until one ends.
        motion.unknown
            Motion {motion} does not exist, or has left its committee's history.
            - `committee queue` shows the open motions.
        motion.not_open
            Motion {motion} is no longer open: {status}.
            - Check `committee motion` before you open a new one, or you may pay twice.
        motion.content_differs
            The content hash does not match motion {motion}.
            - Check the motion's number and review it again with `committee motion`.
        motion.not_author
            Only its author can withdraw motion {motion}.
            - Vote against it with `committee reject`.
        motion.below_threshold
            Motion {motion} has too few approvals: it needs {missing} more.
            - Ask the other members. Anyone whose keys changed after approving must approve again.
        motion.waiting
            Motion {motion} waits until {until}, so that holders can object.
            - Run `committee execute` after that time.
        motion.held
            Motion {motion} is held until proposal {proposal}, a suspension, has ended.
            - `gov show` gives the end of that vote.
        motion.needs_wait
            Motion {motion} must wait for objections, but it has no wait.
            - Run `committee approve` again to start the wait.
        election.seats
            An election needs 1 to 16 seats, and a threshold that is a majority of them.
            - For example, use 5 seats and a threshold of 3.
        election.lowers_threshold
            An election cannot lower a funded committee's threshold, which is {threshold}.
            - Keep the threshold, or lower it with an appointment first.
        election.became_restructuring
            The committee {committee} changed during the vote, so the election would restructure it.
            - Propose the election again.
        election.not_alone
            An election must be its proposal's only action, and cannot be a ranked option.
            - Submit the other actions in a separate proposal.
        election.nomination_period
            An election needs a nomination period of 1 to 14 days.
            - Use a duration such as 7d.
        election.not_revisable
            Proposal {proposal} cannot be revised, because it is or would become an election.
            - Submit a new proposal.
        election.not_an_election
            Proposal {proposal} is not an election.
            - Check its number with `gov list`.
        election.nominations_closed
            Nominations for election {proposal} have closed.
            - Candidates can claim their deposits once the election has ended.
        election.candidates_locked
            The candidate list of election {proposal} is full, or its nominations close soon.
            - Candidates can claim their deposits once the election has ended.
        election.deposit_too_low
            Your total deposit as a candidate must be at least {minimum}.
            - If you already stand, you need to do nothing. Otherwise raise the deposit.
        election.not_a_candidate
            The account {account} is not a candidate in this election.
            - `gov show` lists the candidates.
        election.candidates_differ
            The ballot does not match the final candidates of election {proposal}.
            - Review the candidates and vote again.
        election.allocation
            A ballot must divide 100 % among 1 to {seats} distinct candidates.
            - Name each candidate once, with a share above 0.
        election.allocation_required
            Proposal {proposal} is an election, so it accepts no plain Yes or split votes.
            - Choose candidates with `gov vote --for`, or vote no, abstain or veto.
        election.too_few_candidates
            there were fewer candidates than the threshold
        election.awaits_appointment
            the election waits for the result of an earlier appointment, proposal {proposal}
        election.ratification_demanded
            holders have demanded a yes/no vote on the winners
        election.awaits_ratification
            the winners are seated if their ratification, proposal {proposal}, passes
        election.ratifies
            this vote ratifies the winners of election {proposal}
        election.ended_with
            an election and its ratification end together; see proposal {proposal}
        election.no_mandate
            too few candidates had enough votes to be seated

        """
}
