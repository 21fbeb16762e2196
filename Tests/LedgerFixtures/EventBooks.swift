import Chain
import Cryptography
import Ledger
import StateTree

/// Every balance as an indexer derives it: from the genesis, the fees in receipts, and events.
struct EventBooks {
    /// By the bytes of the balance's state key.
    private var balances: [[UInt8]: Int128] = [:]

    init(genesis state: MemoryState) {
        balances = Self.balances(in: state)
    }

    func agrees(with state: MemoryState) -> Bool {
        balances.filter { $0.value != 0 } == Self.balances(in: state)
    }

    mutating func book(_ executed: ExecutedBlock) {
        for (signed, receipt) in zip(executed.block.body.transactions, executed.execution.receipts)
        {
            let payer = signed.transaction.feePayer ?? signed.transaction.sender
            move(receipt.fee, from: payer, to: ModuleAccounts.feeCollector)
        }
        for event in executed.events { book(event) }
    }

    private mutating func book(_ event: Event) {
        let escrow = ModuleAccounts.depositEscrow
        switch event {
        case .transferred(let from, let to, let asset, let amount):
            move(amount, asset, from: from, to: to)
        case .token(.minted(let asset, let amount, let owner)),
            .governance(.minted(_, let asset, let owner, let amount)):
            move(amount, asset, from: nil, to: owner)
        case .token(.burned(let asset, let amount, let owner)):
            move(amount, asset, from: owner, to: nil)
        case .governance(.deposited(_, let account, let amount)):
            move(amount, from: account, to: escrow)
        case .governance(.depositClaimed(_, let account, let amount)):
            move(amount, from: escrow, to: account)
        case .governance(.depositForfeited(_, let amount)):
            move(amount, from: escrow, to: ModuleAccounts.treasury)
        case .governance(.depositDestroyed(_, let amount)): move(amount, from: escrow, to: nil)
        case .community(.invitationCreated(let id, let funder, _, let amount)):
            move(amount, from: funder, to: id.account)
        case .community(.invitationAccepted(let id, _, _, let account, let amount)),
            .community(.invitationReturned(let id, let account, _, let amount)):
            move(amount, from: id.account, to: account)
        case .staking(let event): book(event)
        default: break
        }
    }

    private mutating func book(_ event: StakingEvent) {
        let (pool, escrow) = (ModuleAccounts.bondedPool, ModuleAccounts.slashEscrow)
        let (collector, treasury) = (ModuleAccounts.feeCollector, ModuleAccounts.treasury)
        switch event {
        case .delegated(let account, _, let amount): move(amount, from: account, to: pool)
        case .unbonded(let account, _, let amount), .rewardsClaimed(let account, _, let amount):
            move(amount, from: pool, to: account)
        case .slashed(_, _, let amount): move(amount, from: pool, to: escrow)
        case .returnClaimed(let account, _, _, let amount): move(amount, from: escrow, to: account)
        case .escrowReleased(_, let rest, let reporter, let reward):
            move(rest, from: escrow, to: treasury)
            move(reward, from: escrow, to: reporter)
        case .inflated(_, _, _, let fees, let share):
            move(min(fees, share), from: collector, to: treasury)
            move(share.lowered(by: fees.value), from: nil, to: treasury)
        case .rewardsPaid(_, let amount, let minted, let rest):
            move(minted, from: nil, to: collector)
            move(amount, from: collector, to: pool)
            move(rest, from: collector, to: treasury)
        default: break
        }
    }

    /// Nil stands for minting or burning.
    private mutating func move(
        _ amount: Amount, _ asset: AssetID = .native, from: Address?, to: Address?
    ) {
        for case (let account?, let sign) in [(from, Int128(-1)), (to, 1)] {
            balances[StateKey.balance(account, asset).bytes, default: 0] +=
                sign * Int128(amount.value)
        }
    }

    private static func balances(in state: MemoryState) -> [[UInt8]: Int128] {
        State(over: state).entries(in: .balances, limit: .max).reduce(into: [:]) {
            $0[$1.key] = Int128(State.decode($1.value, as: Amount.self).value)
        }
    }
}
