import Cryptography

/// A naive model of one committee, written from the specification. It shares no code with the
/// ledger and has no queue or rights version: it erases a vote when the vote becomes void.
struct MotionModel {
    enum Effect {
        case pay(UInt64)
        case setMembers([Address], threshold: Int)
    }

    /// Motions are numbered from 0.
    enum Step {
        case open([Effect], lifetime: UInt64)
        case vote(Int, approves: Bool)
        case execute(Int)
        case withdraw(Int)
        case resign
    }

    struct Entry {
        let author: Address
        let effects: [Effect]
        var expiry: UInt64
        var votes: [Address: Bool]
        var status = "open"
        var holdsDeposit = true
        var waitEnd: UInt64?
    }

    let isElected: Bool
    var members: [Address]
    var threshold: Int
    var active: Set<Address>
    var termEnd = UInt64.max
    /// How long an approved motion waits, and how long it can then run. Nil without waits.
    var wait: (delay: UInt64, window: UInt64)?
    var balance: UInt64 = 0
    var now: UInt64 = 0
    var motions: [Entry] = []

    var open: [Int] { motions.indices.filter { motions[$0].status == "open" } }

    /// Returns why the step fails, in which case nothing changes.
    mutating func apply(_ step: Step, by sender: Address) -> String? {
        var next = self
        let failure = next.run(step, by: sender)
        if failure == nil { self = next }
        return failure
    }

    mutating func advance(to time: UInt64) {
        now = time
        for id in motions.indices where motions[id].expiry <= now { end(id, as: "expired") }
    }

    mutating func changeKeys(of account: Address) {
        for id in open { motions[id].votes[account] = nil }
    }

    mutating func seat(_ accounts: [Address], threshold: Int) {
        (members, self.threshold) = (accounts, threshold)
        active = isElected ? Set(accounts) : active.intersection(accounts)
        for id in open { motions[id].status = "voided" }
    }

    func voters(on id: Int, approving: Bool) -> [Address] {
        members.filter { motions[id].votes[$0] == approving }
    }

    private mutating func run(_ step: Step, by sender: Address) -> String? {
        switch step {
        case .open(let effects, let lifetime):
            if let failure = act(as: sender) { return failure }
            if open.count(where: { motions[$0].author == sender }) == 16 { return "too many" }
            motions.append(
                Entry(
                    author: sender, effects: effects, expiry: now + lifetime, votes: [sender: true])
            )
            beginWait(of: motions.count - 1)
        case .vote(let id, let approves):
            guard open.contains(id) else { return motions[id].status }
            if let failure = act(as: sender) { return failure }
            motions[id].votes[sender] = approves
            if approves { beginWait(of: id) }
            if members.count - voters(on: id, approving: false).count < threshold {
                end(id, as: "rejected")
            }
        case .execute(let id):
            guard open.contains(id) else { return motions[id].status }
            return act(as: sender) ?? execute(id)
        case .withdraw(let id):
            guard motions[id].holdsDeposit else { return motions[id].status }
            guard motions[id].author == sender else { return "not the author" }
            end(id, as: "withdrawn")
        case .resign:
            guard members.contains(sender) else { return "not a member" }
            seat(members.filter { $0 != sender }, threshold: threshold)
        }
        return nil
    }

    private mutating func act(as sender: Address) -> String? {
        guard members.contains(sender) else { return "not a member" }
        guard now < termEnd else { return "term ended" }
        guard members.count >= threshold else { return "frozen" }
        active.insert(sender)
        return nil
    }

    private mutating func beginWait(of id: Int) {
        guard let wait, motions[id].waitEnd == nil,
            voters(on: id, approving: true).count >= threshold
        else { return }
        (motions[id].waitEnd, motions[id].expiry) = (
            now + wait.delay, now + wait.delay + wait.window
        )
    }

    private mutating func execute(_ id: Int) -> String? {
        guard voters(on: id, approving: true).count >= threshold else { return "below threshold" }
        guard wait == nil || now >= motions[id].waitEnd ?? .max else { return "waiting" }
        end(id, as: "executed")
        for effect in motions[id].effects {
            switch effect {
            case .pay(let amount):
                guard amount <= balance else { return "failing action" }
                balance -= amount
            case .setMembers(let accounts, let threshold):
                guard !isElected else { return "elected" }
                seat(accounts, threshold: threshold)
            }
        }
        return nil
    }

    private mutating func end(_ id: Int, as status: String) {
        if motions[id].status == "open" { motions[id].status = status }
        motions[id].holdsDeposit = false
    }
}
