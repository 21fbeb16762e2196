import Chain
import Cryptography
import StateTree

/// Assets besides the native one: made by a proposal, and minted by one if they were made so.
///
/// The supply of each is kept, and is the sum of all balances of it; it is at most that of the
/// native asset may be, so that no balance overflows.
enum Assets {
    // MARK: Checks

    /// What a new asset's form is, and that no other asset has its symbol.
    ///
    /// - Returns: the first supply.
    @discardableResult
    static func check(_ creation: AssetCreation, withRecipients: Bool = true, in state: State)
        throws(Rejection) -> Amount
    {
        let symbol = creation.asset.symbol
        try checkForm(of: creation.asset, name: creation.name)
        let native: Asset? = state.read(.asset(.native))
        guard native?.symbol != symbol, !state.contains(.assets(.assetOfSymbol(symbol))) else {
            throw .asset(.assetExists(symbol))
        }
        guard creation.allotments.count <= AssetCreation.allotmentsMax else {
            throw .treasury(.paymentCount(UInt64(creation.allotments.count)))
        }
        var supply = Amount.zero
        for allotment in creation.allotments {
            guard allotment.amount > .zero else { throw .treasury(.paymentZero) }
            if withRecipients { try checkRecipient(allotment.recipient, in: state) }
            supply = try added(allotment.amount, to: supply, symbol)
        }
        guard supply > .zero || creation.mintAuthority == .governance else {
            throw .asset(.assetEmpty)
        }
        return supply
    }

    static func checkForm(of asset: Asset, name: String) throws(Rejection) {
        guard isPlainText(name, bytesMax: AssetCreation.nameBytesMax) else {
            throw .asset(.assetName)
        }
        guard asset.decimals <= Asset.decimalsMax else {
            throw .asset(.assetDecimals(asset.decimals))
        }
        guard asset.problem == nil else {
            throw .asset(.assetSymbol(asset.symbol))
        }
    }

    /// Whether governance may mint this, as far as one action says.
    static func check(_ mint: AssetMint, withRecipient: Bool = true, in state: State)
        throws(Rejection)
    {
        guard mint.asset != .native else { throw .asset(.mintNative) }
        guard state.contains(.asset(mint.asset)) else { throw .unknownAsset(mint.asset) }
        let record: AssetRecord? = state.read(.assets(.asset(mint.asset)))
        let token: TokenRecord? = state.read(.contracts(.token(mint.asset)))
        guard record?.mintAuthority == .governance || token?.minter == ModuleAccounts.treasury
        else {
            throw .asset(.mintForbidden(mint.asset))
        }
        guard mint.amount > .zero else { throw .treasury(.paymentZero) }
        if withRecipient { try checkRecipient(mint.recipient, in: state) }
        _ = try supply(of: mint, in: state)
    }

    /// That all mints of a proposal together leave the supply within its limit.
    static func checkSupply(of decisions: [Decision], in state: State) throws(Rejection) {
        for (id, sum) in Tracks.sums(of: decisions.flatMap(\.rules.minted)) {
            guard UInt128(state.supply(of: id).value) + sum <= UInt128(Limits.supplyMax) else {
                let asset: Asset? = state.read(.asset(id))
                throw .asset(.supplyOverflow(symbol: asset?.symbol ?? ""))
            }
        }
    }

    /// New tokens go to the treasury, to a contract or to an account that somebody signs for.
    private static func checkRecipient(_ recipient: Address, in state: State) throws(Rejection) {
        if recipient == ModuleAccounts.treasury || Contracts.exists(recipient, in: state) { return }
        try Streams.checkRecipient(recipient, in: state)
    }

    private static func added(
        _ amount: Amount, to supply: Amount, _ symbol: String
    ) throws(Rejection) -> Amount {
        guard let sum = supply.adding(amount), sum.value <= Limits.supplyMax else {
            throw .asset(.supplyOverflow(symbol: symbol))
        }
        return sum
    }

    /// The supply after a mint.
    static func supply(of mint: AssetMint, in state: State) throws(Rejection) -> Amount {
        let asset: Asset? = state.read(.asset(mint.asset))
        return try added(mint.amount, to: state.supply(of: mint.asset), asset?.symbol ?? "")
    }

    // MARK: Actions

    /// Gives a new asset its number.
    static func register(_ asset: Asset, in state: inout State) -> AssetID {
        var id = (state.read(.assets(.lastAsset)) ?? AssetID.native).advanced(by: 1)
        // A number that genesis gave away is passed over.
        while state.contains(.asset(id)), id.value < .max {
            id = id.advanced(by: 1)
        }
        state.write(.assets(.lastAsset), id)
        state.write(.asset(id), asset)
        return id
    }

    static func create(
        _ creation: AssetCreation, of proposal: ProposalID, checksRecipients: Bool = true,
        in state: inout State
    ) throws(Rejection) {
        let supply = try check(creation, withRecipients: checksRecipients, in: state)
        let id = register(creation.asset, in: &state)
        state.write(
            .assets(.asset(id)),
            AssetRecord(
                name: creation.name, mintAuthority: creation.mintAuthority, proposal: proposal))
        state.write(.assets(.assetOfSymbol(creation.asset.symbol)), id)
        if supply > .zero { state.write(.supply(id), supply) }
        for allotment in creation.allotments {
            try state.credit(allotment.recipient, allotment.amount, asset: id)
        }
        state.emit(
            .governance(
                .assetCreated(proposal, id, creation.asset, supply: supply)))
        for allotment in creation.allotments {
            state.emit(
                .governance(
                    .minted(proposal, id, recipient: allotment.recipient, amount: allotment.amount))
            )
        }
    }

    static func mint(
        _ mint: AssetMint, _ context: DecisionContext, in state: inout State
    ) throws(Rejection) {
        let proposal = context.proposal
        try check(mint, withRecipient: context.rechecksRecipients, in: state)
        let supply = try supply(of: mint, in: state)
        try state.credit(mint.recipient, mint.amount, asset: mint.asset)
        state.write(.supply(mint.asset), supply)
        state.emit(
            .governance(
                .minted(proposal, mint.asset, recipient: mint.recipient, amount: mint.amount)))
    }
}

extension AssetCreation: DecisionRules {
    func need() -> DecisionNeed { DecisionNeed(group: .treasury, track: .parameter) }

    var gas: UInt64 { 20_000 + 2_000 * UInt64(allotments.count) }
    var turn: CheckTurn { .first }

    func check(_ context: DecisionContext, in state: State) throws(Rejection) {
        try Assets.check(self, in: state)
        for case .createAsset(let other) in context.earlier where other.asset.symbol == asset.symbol
        {
            throw .asset(.assetExists(asset.symbol))
        }
    }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        try Assets.create(
            self, of: context.proposal, checksRecipients: context.rechecksRecipients, in: &state)
    }
}

extension AssetMint: DecisionRules {
    func need() -> DecisionNeed { DecisionNeed(group: .treasury, track: nil) }

    var gas: UInt64 { 10_000 }
    var minted: [TreasuryPayment] { [payment] }
    var turn: CheckTurn { .first }

    func check(_ context: DecisionContext, in state: State) throws(Rejection) {
        try Assets.check(self, in: state)
    }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        if context.block.revision.limitsEveryAsset {
            try OutflowLimits.take(self, at: context.block.now, in: &state)
        }
        try Assets.mint(self, context, in: &state)
    }
}
