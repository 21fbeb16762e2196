import Chain
import Cryptography

/// Assets that accounts and contracts make without a vote (<doc:Contracts#Tokens>).
enum Tokens {
    static func perform(
        _ action: TokenAction, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        try state.chargingChanges { state throws(Rejection) in
            try run(action, context, in: &state)
        }
    }

    private static func run(
        _ action: TokenAction, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        var deposits = StorageDeposits(context.rules.parameters)
        let sender = context.sender
        var payer = sender
        switch action {
        case .create(let name, let asset, let minter, let supply):
            guard supply > .zero || minter != nil else { throw .asset(.assetEmpty) }
            let id = try create(asset, name, by: sender, &deposits, in: &state)
            if supply > .zero {
                let first = AssetBalance(asset: id, amount: supply)
                try mint(first, to: sender, by: sender, &deposits, in: &state)
            }
            if minter != sender { try setMinter(minter, of: id, by: sender, &deposits, in: &state) }
        case .mint(let id, let amount, let recipient):
            if context.rules.revision.refusesLostPayments {
                try Transfers.checkCanSpend(recipient, in: state)
            }
            try Committees.checkNotDissolved(recipient, in: state)
            let new = AssetBalance(asset: id, amount: amount)
            try mint(new, to: recipient, by: sender, &deposits, in: &state)
            payer = context.depositor
        case .burn(let id, let amount):
            try burn(AssetBalance(asset: id, amount: amount), by: sender, &deposits, in: &state)
        case .setMinter(let id, let minter):
            try setMinter(minter, of: id, by: sender, &deposits, in: &state)
        }
        // No stranger's code runs, so the parameters alone say what the sender deposits.
        try deposits.settle(with: payer, limit: Amount(.max), in: &state)
    }

    /// The creator is the first minter.
    static func create(
        _ asset: Asset, _ name: String, by creator: Address, _ deposits: inout StorageDeposits,
        in state: inout State
    ) throws(Rejection) -> AssetID {
        try Assets.checkForm(of: asset, name: name)
        let id = Assets.register(asset, in: &state)
        let deposit = deposits.take(bytes: StorageDeposits.recordBytes)
        state.write(
            .contracts(.token(id)),
            TokenRecord(name: name, creator: creator, minter: creator, deposit: deposit))
        state.emit(.token(.created(id, asset, creator: creator)))
        return id
    }

    static func mint(
        _ new: AssetBalance, to recipient: Address, by minter: Address,
        _ deposits: inout StorageDeposits, in state: inout State
    ) throws(Rejection) {
        _ = try record(of: new.asset, mintedBy: minter, in: state)
        guard new.amount > .zero else { throw .amountZero }
        // The ledger's own accounts never have a token, so this refuses them all.
        let isNew = try Transfers.beginsBalance(of: recipient, new.asset, in: state)
        let mint = AssetMint(asset: new.asset, amount: new.amount, recipient: recipient)
        state.write(.supply(new.asset), try Assets.supply(of: mint, in: state))
        try state.credit(recipient, new.amount, asset: new.asset)
        if isNew { deposits.beginBalance(new, of: recipient, in: &state) }
        state.emit(.token(.minted(new.asset, new.amount, to: recipient)))
    }

    /// An owner may burn any asset but the native one, whose supply decides rewards and deposits.
    static func burn(
        _ tokens: AssetBalance, by owner: Address, _ deposits: inout StorageDeposits,
        in state: inout State
    ) throws(Rejection) {
        let id = tokens.asset
        guard id != .native else { throw .contract(.burnsNative) }
        guard state.contains(.asset(id)) else { throw .unknownAsset(id) }
        guard tokens.amount > .zero else { throw .amountZero }
        try state.debit(owner, tokens.amount, asset: id)
        deposits.endBalance(of: owner, id, in: &state)
        guard let rest = state.read(.supply(id), as: Amount.self)?.subtracting(tokens.amount) else {
            return state.violate("the supply of asset \(id) is the sum of its balances")
        }
        if rest == .zero { state.remove(.supply(id)) } else { state.write(.supply(id), rest) }
        state.emit(.token(.burned(id, tokens.amount, by: owner)))
        closeIfOver(id, &deposits, in: &state)
    }

    static func setMinter(
        _ next: Address?, of id: AssetID, by minter: Address, _ deposits: inout StorageDeposits,
        in state: inout State
    ) throws(Rejection) {
        var record = try record(of: id, mintedBy: minter, in: state)
        record.minter = next
        state.write(.contracts(.token(id)), record)
        state.emit(.token(.minterChanged(id, minter: next)))
        closeIfOver(id, &deposits, in: &state)
    }

    /// Whether an account or a contract made the asset; only such a one can be gone.
    static func isToken(_ id: AssetID, in state: State) -> Bool {
        guard id != .native else { return false }
        if state.contains(.contracts(.token(id))) { return true }
        return !state.contains(.asset(id)) && id <= state.read(.assets(.lastAsset)) ?? .native
    }

    private static func record(
        of id: AssetID, mintedBy minter: Address, in state: State
    ) throws(Rejection) -> TokenRecord {
        guard let record: TokenRecord = state.read(.contracts(.token(id))), record.minter == minter
        else { throw state.contains(.asset(id)) ? .contract(.notMinter(id)) : .unknownAsset(id) }
        return record
    }

    private static func closeIfOver(
        _ id: AssetID, _ deposits: inout StorageDeposits, in state: inout State
    ) {
        guard !state.contains(.supply(id)),
            let record: TokenRecord = state.read(.contracts(.token(id))), record.minter == nil
        else { return }
        state.remove(.contracts(.token(id)))
        state.remove(.asset(id))
        deposits.release(record.deposit)
        state.emit(.token(.closed(id)))
    }
}
