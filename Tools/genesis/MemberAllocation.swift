import Chain
import Cryptography
import KeyTool
import ListReader
import Terminal

/// One member's tokens in a genesis, read from a row of a list.
struct MemberAllocation {
    static let columns: [ListColumn] = [.stake, .validator, .vesting, .cliff, .vestingAmount]

    let row: AccountList.Row
    let address: Address
    /// Includes the stake and the vesting tokens.
    let total: Amount
    private(set) var stake = Amount.zero
    /// An index into the genesis validators; nil for any.
    private(set) var validator: Int?
    private(set) var vesting: GenesisVesting?

    /// - Parameter share: in basis points, for a row that names no stake.
    init(_ entry: AccountList.Entry, in list: AccountList, share: UInt16, _ genesis: Genesis) throws
    {
        (row, address, total) = (entry.row, entry.account, entry.funds.amount)
        let minimum = genesis.parameters.minDelegation
        if let named = try part(.stake, in: list, genesis) {
            guard named == .zero || named >= minimum else {
                throw ListProblem("the stake is below the minimum of \(genesis.print(minimum))")
            }
            stake = named
        } else if part(basisPoints: share) >= minimum {
            stake = part(basisPoints: share)
        }
        validator = try validator(named: list.cell(.validator, of: row), genesis)
        guard validator == nil || share > 0 || list.has(.stake) else {
            throw ListProblem("a validator needs stake: add a stake column, or pass --stake")
        }
        vesting = try vesting(in: list, genesis)
    }

    /// Locked tokens are staked first, which leaves as much as possible for fees.
    var liquid: Amount { total.lowered(by: max(stake, vesting?.plan.amount ?? .zero).value) }

    private func part(basisPoints: UInt16) -> Amount {
        Amount(multiplyDividingDown(total.value, UInt64(basisPoints), by: 10_000) ?? 0)
    }

    /// An amount or a percentage of the total; nil for an empty cell.
    private func part(_ column: ListColumn, in list: AccountList, _ genesis: Genesis) throws
        -> Amount?
    {
        let text = list.cell(column, of: row)
        guard !text.isEmpty else { return nil }
        if text.hasSuffix("%") || list.unit(of: column) == "%" {
            let number = text.filter { $0 != "%" && !$0.isWhitespace }.replacing(",", with: ".")
            return part(basisPoints: try PercentText.basisPoints(number + "%", "the share"))
        }
        let amount = try list.amount(column, of: row, in: genesis.nativeAsset)
        guard amount <= total else {
            throw ListProblem("`\(text)` exceeds the amount, which includes stake and vesting")
        }
        return amount
    }

    private func validator(named name: String, _ genesis: Genesis) throws -> Int? {
        guard !name.isEmpty else { return nil }
        let index =
            genesis.validators.firstIndex { $0.moniker.lowercased() == name.lowercased() }
            ?? Address(given: name, prefix: genesis.prefix).flatMap { given in
                genesis.validators.firstIndex { $0.operatorAddress == given }
            }
        guard let index else { throw ListProblem("the draft has no validator `\(name)`") }
        guard genesis.validators[index].operatorAddress != address else {
            throw ListProblem("an operator's stake with its own validator is its entry's self-bond")
        }
        return index
    }

    private func vesting(in list: AccountList, _ genesis: Genesis) throws -> GenesisVesting? {
        let (over, cliff) = (try duration(.vesting, in: list), try duration(.cliff, in: list))
        let locked = try part(.vestingAmount, in: list, genesis)
        guard over > 0 || cliff > 0 || locked ?? .zero > .zero else { return nil }
        try genesis.requireCommunityFeatures()
        guard (1...StreamSchedule.spanMax).contains(over), cliff <= over, locked != .zero else {
            throw ListProblem(
                "vesting needs an amount and a period of at most ten years, including the cliff")
        }
        let plan = VestingPlan(
            recipient: address, amount: locked ?? total, cliff: cliff, over: over)
        return GenesisVesting(plan, staked: min(stake, plan.amount))
    }

    private func duration(_ column: ListColumn, in list: AccountList) throws -> UInt64 {
        let text = list.cell(column, of: row)
        guard !["", "0"].contains(text) else { return 0 }
        let unit = text.allSatisfy(\.isNumber) ? list.unit(of: column) : ""
        return try PeriodText.parse(text + unit, column == .cliff ? "the cliff" : "the vesting")
    }
}
