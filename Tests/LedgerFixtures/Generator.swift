import Chain
import Codec
import Cryptography
import Ledger
import StateTree

/// Draws random transactions. Most fields refer to something that exists on the chain, so that
/// actions get past their first checks; any field may be a boundary value instead.
struct Generator {
    let chain: AuditedChain
    let dice: Dice
    /// The accounts that most actions are drawn for.
    var actors = Community.accounts
    /// If set, these addresses and amounts at the edge of a balance appear in every role.
    var addressBook: AddressBook?

    var state: MemoryState { chain.state }

    /// Returns nil if the transaction cannot be decoded, and so could never reach a node's ledger.
    func transaction(_ first: Action, from sender: Address) -> SignedTransaction? {
        var actions = [first]
        if dice.oneIn(12) { actions.append(action(dice.pick(ActionType.ofAccounts)).action) }
        if dice.oneIn(12) { actions = actions.map { corrupted($0) ?? $0 } }
        let usesSession =
            addressBook != nil && State(over: state).contains(.session(sender, sessionKey))
            && dice.oneIn(2)
        let lane =
            usesSession ? 1 : dice.oneIn(8) ? UInt16(truncatingIfNeeded: dice.number(1, 2)) : 0
        var transaction = chain.transaction(actions, from: sender, lane: lane)
        if addressBook != nil {
            transaction.validUntil = chain.head.height.advanced(by: dice.pick([1, 2, 5, 20]))
        }
        switch dice.below(40) {
        case 0: transaction.gasLimit = dice.number()
        case 1: transaction.gasLimit = UInt64(dice.below(200_000))
        case 2: transaction.maxFee = Amount(dice.number())
        case 3: transaction.validUntil = Height(dice.number())
        case 4: transaction.sequence = dice.number()
        case 5, 6: transaction.feePayer = recipient()
        case 7: transaction.expiresAt = time()
        default: break
        }
        if first.changesRights, chain.parameters.revision.checksPreconditions, !dice.oneIn(4) {
            let rights = Queries.rights(of: sender, over: state)
            transaction.rightsVersion = dice.number(rights?.version ?? 0)
        }
        let signed = chain.signed(transaction, sessionKey: lane == 1 ? sessionKey : nil)
        return try? SignedTransaction(decoding: signed.encoded())
    }

    private func corrupted(_ action: Action) -> Action? {
        var bytes = action.encoded()
        for _ in 0...dice.below(3) { bytes[dice.below(bytes.count)] = UInt8(dice.below(256)) }
        return try? Action(decoding: bytes)
    }

    // MARK: Fields

    var sessionKey: AccountKey { .ed25519(Community.keys[11]) }

    func account() -> Address {
        if let addressBook, dice.oneIn(16) { return addressBook.any(dice) }
        return dice.pick(actors)
    }

    func recipient() -> Address {
        if dice.oneIn(10) { return committee().address }
        guard dice.oneIn(5) else { return account() }
        if let addressBook { return addressBook.any(dice) }
        return dice.pick(
            ModuleAccounts.all + [
                ModuleAccounts.deposits, Address(words: Digest.zero.words), contract().address,
                StreamID(dice.number(1, 2)).account,
            ])
    }

    /// An account's whole balance, or nearly: with and without the fee or a minimum balance.
    func edge(of account: Address, _ asset: AssetID = .native, fee: UInt64 = Community.token)
        -> Amount
    {
        let balance = Queries.balance(of: account, asset: asset, over: state)
        return balance.lowered(
            by: dice.pick([0, fee]) + dice.pick([0, 0, 0, 1, 4_000]))
    }

    func amount() -> Amount {
        if addressBook != nil, dice.oneIn(6) {
            // Mostly other assets, because accounts without the native one can do nothing more.
            let edge = edge(of: account(), asset { _ in true }.id)
            return edge > .zero ? edge : Amount(dice.next() >> dice.below(64))
        }
        return Amount(dice.number(4_001, 1_000_001, 50_000_000, 1_234_567_891, 20_000_000_000))
    }

    func basisPoints() -> UInt16 { UInt16(truncatingIfNeeded: dice.number(0, 500, 3_333)) }

    /// About as long as a few votes.
    func duration() -> UInt64 {
        let period = chain.parameters.row(.fast).period
        return dice.number(period, 3 * period, 7 * period)
    }

    func time() -> Timestamp { Timestamp(chain.head.timestamp.value &+ duration()) }

    func text() -> String {
        dice.usually(["name\(dice.below(1_000))"])
            ?? dice.pick(["", " ", "\u{202E}\0\n", String(repeating: "é", count: 32)])
    }

    func asset() -> AssetID { dice.oneIn(4) ? asset { _ in true }.id : .native }

    func asset(where fits: (AssetView) -> Bool) -> (id: AssetID, minter: Address) {
        let view = dice.usually(
            (addressBook?.assets ?? Queries.assets(limit: 20, over: state)).filter(fits))
        return (view?.id ?? AssetID(dice.number()), view?.token?.minter ?? account())
    }

    func denomination() -> Asset {
        Asset(symbol: text(), decimals: UInt8(truncatingIfNeeded: dice.number(0, 6, 9)))
    }

    func proposal(
        where fits: (Proposal) -> Bool
    ) -> (id: ProposalID, proposer: Address, hash: Digest) {
        let recent =
            addressBook?.proposals
            ?? GovernanceQueries.proposals(limit: 20, over: state).map(\.proposal)
        guard let found = dice.usually(recent.filter(fits)) ?? dice.usually(recent) else {
            return (ProposalID(dice.number()), account(), .zero)
        }
        return (found.id, found.proposer, found.contentHash)
    }

    func stream() -> (id: StreamID, recipient: Address) {
        let view = dice.usually(Queries.streams(limit: 20, at: chain.head.timestamp, over: state))
        return (view?.id ?? StreamID(dice.number()), view?.record.plan.recipient ?? account())
    }

    func escrow() -> (id: EscrowID, validator: Address) {
        let view = dice.usually(StakeQueries.escrows(limit: 20, over: state))
        return (view?.id ?? EscrowID(dice.number()), view?.escrow.validator ?? account())
    }
}
