import Chain
import Cryptography
import Ledger

/// What a protocol version would change, compared with the active one.
public struct UpgradePreviewJSON: Codable, Sendable {
    /// Shares of the total voting power, in basis points.
    public struct Shift: Codable, Sendable {
        public let moniker: String
        public let `operator`: AddressJSON
        public let beforeBps: UInt16
        public let afterBps: UInt16
    }

    public let version: Digest
    @Nullable public var name: String?
    /// Whether the node has the version's rules. If not, the lists are empty.
    public let known: Bool
    public let changes: [String]
    public let powerShifts: [Shift]

    public init(
        _ version: Digest, from active: Revision, _ shifts: [PowerShift], _ chain: ChainDescription
    ) {
        self.init(version, from: active, shifts, openElections: [], chain)
    }

    package init(
        _ version: Digest, from active: Revision, _ shifts: [PowerShift],
        openElections: [ProposalID], _ chain: ChainDescription
    ) {
        let target = Revision(version: version)
        self.version = version
        name = target?.name
        known = target != nil
        let steps = Revision.allCases.filter { $0 > active && $0 <= target ?? active }
        let unchanged = (steps.contains(.five) ? openElections : []).map {
            "Election \($0) keeps the rules of version 4 if its vote opens before the upgrade."
        }
        changes = steps.flatMap(\.changes) + unchanged
        powerShifts = shifts.map {
            Shift(
                moniker: $0.validator.moniker, operator: chain.text($0.validator.operatorAddress),
                beforeBps: $0.before, afterBps: $0.after)
        }
    }
}

extension Revision {
    /// A summary for voters of <doc:StateAndEncoding#Protocol-versions>.
    fileprivate var changes: [String] {
        switch self {
        case .one: []
        case .two:
            [
                "Removes the cap on a validator's voting power, and picks leaders by power.",
                "Activates new stake gradually, up to 20 times a validator's self-bond.",
                "Adds minimum balances, and an outflow limit for constitution spends.",
                "Pauses voting and unbonding periods while the chain is stalled.",
                "Enables smart contracts, tokens, key changes, guardians and session keys.",
            ]
        case .three:
            [
                "Caps the staking yield, which lowers rewards and treasury income if little is "
                    + "staked.",
                "Stops redelegations from activating new stake early.",
                "Limits mints, spends of every token, and how fast treasury limits can rise.",
                "Protects emergency cancellations from petitions, and requires a constitution "
                    + "vote to cut validator seats.",
                "Requires deposits for new account records, and bounds fees and minimum stakes.",
                "Raises the gas of batched actions and of changes to delegated votes.",
                "Enables debate, ranked proposals, budgets, grants, vesting, invitations and "
                    + "profiles.",
            ]
        case .four:
            [
                "Activates stake per position, so nobody inherits the power of stake that leaves.",
                "Gives waiting stake a share of its validator's counted stake at once. Under "
                    + "mainnet rules, first pause staking and let that stake activate.",
                "Gives no vote to stake that can be paid out before the vote ends.",
                "Limits second calls to polls, small and medium spends, and upgrades. Everything "
                    + "else needs its full quorum, including a proposal to lower a quorum.",
                "Lets a recall offset the same proposal's spending, and refunds a deposit whose "
                    + "requirement rose.",
                "Tightens the limits on parameter changes, and applies the opening delay to them "
                    + "and to upgrades.",
                "Lets an emergency cancellation skip targets that have ended.",
                "Keeps all contract deadlines running while a single contract is paused.",
                "Enables committees, their motions, and elections for several seats.",
            ]
        case .five:
            [
                "Requires a constitution vote for an election that changes a committee's seats or "
                    + "threshold, cuts the term short, or replaces appointed members in mid-term.",
                "Treats every existing committee as elected until its next appointment.",
                "Lets the newer of two votes on a committee stand, but no filled vacancy undo an "
                    + "election.",
                "Stops a proposer's conditions, or a small ballot for weak candidates, from "
                    + "defeating an election.",
                "Refuses a resignation that would freeze a self-governed committee, and a "
                    + "proposal's payment to a frozen one.",
                "Lets a constitution vote create a committee whose address has a stream.",
                "Keeps a permanent hash of each ended motion.",
            ]
        case .six:
            [
                "Adds gov.committeeDelay, for which an elected committee's approved motions wait. "
                    + "It starts at 0.",
                "Lets 3% of the voting power hold waiting motions, and a small vote suspend a "
                    + "committee for 60 days.",
                "Lets 3% demand a yes/no vote on an election's winners. An election in mid-term, "
                    + "or with other seats, always needs that vote instead of a constitution vote.",
                "Expires a vote on a committee's members if the committee was seated after it "
                    + "opened.",
                "Counts new stake in polls during a new chain's opening delay.",
                "Lets an account revoke all of its session keys without naming them.",
                "Lets clients prove voting power, which raises the gas of staking.",
            ]
        case .seven:
            [
                "Counts elections by approval, without ratifications: each winner must pass as in "
                    + "a yes/no vote. Adds funding rounds and polls with several winners.",
                "Ends second calls for spends and ranked votes: nothing is paid without a full "
                    + "quorum.",
                "Lets a constitution spend wait for earlier outflow, and a poll amend the charter "
                    + "on that track.",
                "Makes elected committees' motions wait at least a day, and raises a shorter "
                    + "gov.committeeDelay to three days. Motions that were approved without a wait "
                    + "need another approval.",
                "Expires a motion that is not executed within gov.executionWindow after its wait.",
                "Allows one suspension a day for each committee, and opens emergency votes first.",
                "Counts a Veto as No in votes that only seat, suspend or recall.",
                "Removes elected committees' representatives, so that their stake votes only by "
                    + "motion.",
                "Refuses payments to contracts without a call, and to committees that can "
                    + "never act.",
                "Ends the dissolution of committees and the pausing of single contracts. Pausing "
                    + "transfers or assets also pauses contracts.",
                "Voids open motions when the chain restarts.",
                "Lets clients prove that they see every open vote and waiting motion.",
            ]
        }
    }
}
