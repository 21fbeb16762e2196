import Chain
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct ActivationModelTests {
    /// Small deposits activate in full at most epoch ends; large ones always leave stake waiting.
    @Test(arguments: [3_000, 90_000], 1...scaled(2, full: 60) as ClosedRange<UInt64>)
    func `the index agrees with a model that visits every position`(size: Int, seed: UInt64) throws
    {
        let (model, dice) = (try ActivationModel(), Dice(seed: seed))
        for round in 1...300 {
            let account = dice.pick(Array(Community.accounts[4...8]))
            try model.settle(account)
            try model.perform(model.action(of: account, upTo: size, dice), by: account)
            if [90, 270, 285].contains(round) { try model.slash(seat: UInt16(dice.below(4))) }
        }
        #expect(model.merges > 0 && model.slashedLots > 0)
    }

    @Test(arguments: [1_000, 1 << 62] as [UInt64])
    func `the index keeps its precision after any number of activations`(tokens: UInt64) {
        let shares = UInt128(tokens) * ShareRecord.sharesPerUnit
        let pool = ValidatorPool(
            stake: ShareRecord(generation: 1, amount: UInt128(tokens), shares: shares))
        var index = ActivationIndex(counted: tokens, shares: shares)
        let old = index.checkpoint(counting: 0, of: shares / 2)
        for round in 0..<10_000 { index.activate(round % 9 == 0 ? 7 : 6, of: 7, in: pool) }
        let new = index.checkpoint(counting: 0, of: shares / 2)
        index.activate(1, of: 4, in: pool)
        #expect(index.counted(of: shares / 2, since: old) == tokens / 2)
        #expect((tokens / 8 - 1...tokens / 8).contains(index.counted(of: shares / 2, since: new)))
    }
}

/// Applies the rules of counted stake to every position, and compares the ledger after each block.
private final class ActivationModel {
    private struct Position: Hashable {
        let account: Address
        let place: StakePlace
    }

    private let net: Mainnet
    private var values: [Position: Int128] = [:]
    private var counted: [Position: Int128] = [:]
    private(set) var merges = 0
    private(set) var slashedLots = 0

    init() throws {
        net = try Mainnet(age: 0) { try $0.parameters.set(.general(.exitPeriod), to: .integer(1)) }
        readValues()
        counted = values
    }

    func action(of account: Address, upTo size: Int, _ dice: Dice) -> StakingAction {
        let target = dice.pick(Community.operators)
        let amount = Amount(UInt64(1 + dice.below(size * Int(Community.token))))
        let part = dice.oneIn(4) ? StakeAmount.all : .tokens(amount)
        switch dice.oneIn(3) ? nil : dice.usually(holdings(of: account)) {
        case nil: return dice.oneIn(6) ? .claim : .delegate(validator: target, amount: amount)
        case .bucket(let id): return .cancel(id, amount: part)
        case .place(let place):
            if dice.oneIn(8) { return .setMode(validator: place.validator, .paying) }
            return dice.oneIn(3)
                ? .undelegate(from: place, amount: part)
                : .redelegate(from: place, to: target, amount: part)
        }
    }

    /// Even a failed transaction merges the account's matured lots.
    func settle(_ account: Address) throws {
        try append(.delegate(validator: account, amount: .zero), by: account, hours: 3)
        for (position, stake) in counted where values[position] == nil {
            let pool = Position(account: account, place: .pool(position.place.validator))
            counted[pool, default: 0] += stake
            counted[position] = nil
            merges += 1
        }
        try compare()
    }

    func perform(_ action: StakingAction, by account: Address) throws {
        try endEpochIfDue()
        let (before, total) = (values, ledgerTotal)
        try append(action, by: account)
        var left: Int128 = 0
        for (position, stake) in counted where position.account == account {
            counted[position] = values[position].map { min($0, stake) }
            left += stake - (counted[position] ?? 0)
        }
        if case .redelegate = action,
            let target = values.first(where: { $1 > before[$0, default: 0] + 10 })?.key
        {
            counted[target, default: 0] += left
        }
        #expect(ledgerTotal <= total, "\(action) activated stake")
        try compare()
    }

    func slash(seat: UInt16) throws {
        try endEpochIfDue()
        let before = values
        try net.chain.append(evidence: net.chain.doubleSigning(by: seat), after: 1)
        readValues()
        for (position, old) in before {
            counted[position] = values[position].map { counted[position, default: 0] * $0 / old }
            if case .lot = position.place, values[position] ?? 0 < old - 10 { slashedLots += 1 }
        }
        try compare()
    }

    private func append(_ action: StakingAction, by account: Address, hours: UInt64 = 0) throws {
        try endEpochIfDue()
        let signed = net.chain.signed(net.chain.transaction([.staking(action)], from: account))
        try net.chain.append([signed], after: hours * (Milliseconds.hour + 7) + 1)
        readValues()
    }

    /// An epoch's last block stays empty, so that every block has a single cause.
    private func endEpochIfDue() throws {
        guard net.chain.head.height.advanced(by: 1) == net.chain.instance.boundary else { return }
        let (before, total) = (Community.operators.map(ledgerCounted), ledgerTotal)
        try net.chain.append(after: 1)
        readValues()
        // Six hours allow a fortieth, and each validator's part is rounded up.
        #expect(ledgerTotal <= total + total / 40 + 6)
        for (validator, old) in zip(Community.operators, before) {
            let gained = ledgerCounted(validator) - old
            try #require(gained >= 0)
            let waiting = values.filter { $0.key.place.validator == validator }
                .map { ($0, max(0, $1 - counted[$0, default: 0])) }
            let sum = max(1, waiting.reduce(0) { $0 + $1.1 })
            for (position, part) in waiting { counted[position, default: 0] += gained * part / sum }
        }
        try compare()
    }

    private func compare() throws {
        // In base units: a thousandth of a token.
        let rounding: Int128 = 1_000
        let state = net.state
        for position in values.keys {
            let found = CountedPosition(of: position.account, in: position.place, state)?.counted
            try #require(abs(Int128(found ?? .max) - counted[position, default: 0]) <= rounding)
        }
        for validator in Community.operators {
            let sum = counted.filter { $0.key.place.validator == validator }.values.reduce(0, +)
            try #require(abs(ledgerCounted(validator) - sum) <= rounding)
        }
    }

    private var ledgerTotal: Int128 { Community.operators.map(ledgerCounted).reduce(0, +) }

    private func ledgerCounted(_ validator: Address) -> Int128 {
        Int128(CountedStake.counted(of: validator, in: net.state))
    }

    private func holdings(of account: Address) -> [StakeHolding] {
        net.state.entries(in: .positions(of: account), limit: .max)
            .compactMap { StakeHolding(positionKey: $0.key) }
    }

    private func readValues() {
        values = [:]
        let state = net.state
        for account in Community.accounts {
            for case .place(let place) in holdings(of: account) {
                let value = Staking.value(of: account, in: .place(place), state)
                if value > 0 { values[Position(account: account, place: place)] = Int128(value) }
            }
        }
    }
}
