import Chain
import Cryptography
import StateTree

/// What the checks before execution found, so that nothing is read twice.
struct Admission {
    let payer: Address
    let payerBalance: Amount
    let intrinsicGas: UInt64
    /// What it uses at least, whatever its actions do.
    let leastGas: UInt64
    let account: Account?
    let lanes: LaneTable?
    /// The sequence that the lane expects next.
    let nextSequence: UInt64
    /// The key that signs in place of the sender's signers.
    let session: SessionRecord?

    /// The checks of <doc:StateAndEncoding#Transaction-validation>, cheap ones first; a
    /// transaction that fails one is in no block.
    ///
    /// - Parameter time: of the block's header; before the mempool, of the last one.
    /// - Parameter sequenceWindow: how many sequences from the next one on are accepted: 1 in a
    ///   block, more before the mempool, where those between may still come.
    /// - Parameter isUnsigned: for a simulation: leaves out the question whose keys signed, and
    ///   counts the signatures that it may need as if they were there. In the lane of a session
    ///   key it is tried as that key's.
    /// - Throws: `Rejection` or `BrokenInvariant`.
    static func check(
        _ signed: SignedTransaction, at height: Height, time: Timestamp, rules: Rules,
        sequenceWindow: UInt64, isUnsigned: Bool = false, in state: State
    ) throws -> Admission {
        let transaction = signed.transaction
        var session = isUnsigned ? Sessions.owner(ofLane: transaction, at: time, in: state) : nil
        let missing = isUnsigned ? Signers.expected(for: transaction, session, in: state) : []
        let byteCount = signed.encodedByteCount + Signers.byteCount(of: missing)
        try checkForm(transaction, byteCount: byteCount, at: height, rules: rules)
        if let end = transaction.expiresAt, time >= end { throw Rejection.expiredAt(end) }
        let p256Count =
            signed.signatures.count { $0.key.kind != .ed25519 } + missing.count { $0 != .ed25519 }
        guard p256Count == 0 || rules.revision >= .two else { throw Rejection.needsRevision(.two) }

        let account = state.read(.account(transaction.sender), as: Account.self)
        let lanes =
            transaction.lane == 0
            ? nil : state.read(.lanes(transaction.sender), as: LaneTable.self)
        let next = try nextSequence(
            of: transaction, account: account, lanes: lanes, at: height, in: state)
        try checkSequence(transaction.sequence, next: next, window: sequenceWindow)

        var intrinsicGas = GasSchedule.intrinsic(
            transaction, byteCount: byteCount,
            signatureCount: signed.signatures.count + missing.count, p256Count: p256Count,
            revision: rules.revision)
        let occupiedGas = GasSchedule.occupied(byteCount: byteCount, rules)
        try checkFee(transaction, leastGas: max(intrinsicGas, occupiedGas), rules: rules)

        if let id = transaction.acceptedInvitation { _ = try Invitations.record(id, in: state) }
        let payer = transaction.feePayer ?? transaction.sender
        let balance = state.balance(of: payer)
        let canPay =
            balance >= transaction.maxFee
            || isPaidByStake(transaction, beside: balance, at: time, rules, in: state)
        try state.checkInvariants(of: signed.id)
        guard canPay else {
            throw Rejection.cannotPayFee(payer: payer, balance: balance, needed: transaction.maxFee)
        }
        if isUnsigned {
            try Signers.checkCanSign(transaction, sender: account, in: state)
        } else {
            session = try Signers.check(signed, sender: account, in: state)
        }
        try Custodies.checkVersion(of: transaction, in: state)
        if let session {
            try Sessions.check(transaction, by: session, at: time)
            intrinsicGas += GasSchedule.session
            try checkFee(transaction, leastGas: intrinsicGas, rules: rules)
        }
        return Admission(
            payer: payer, payerBalance: balance, intrinsicGas: intrinsicGas,
            leastGas: max(intrinsicGas, occupiedGas), account: account, lanes: lanes,
            nextSequence: next, session: session)
    }

    private static func isPaidByStake(
        _ transaction: Transaction, beside balance: Amount, at time: Timestamp, _ rules: Rules,
        in state: State
    ) -> Bool {
        guard rules.revision.paysFeesFromMaturedStake, transaction.otherPayer == nil else {
            return false
        }
        let matured = Staking.matured(
            of: transaction.sender, at: time.lowered(by: ChainTime.stood(in: state)),
            unbonding: rules.parameters.unbonding, in: state)
        let locked = Vesting.shortfall(of: transaction.sender, at: time, in: state)
        return balance.advanced(by: matured.lowered(by: locked.value).value) >= transaction.maxFee
    }

    /// What needs no state.
    private static func checkForm(
        _ transaction: Transaction, byteCount: Int, at height: Height, rules: Rules
    ) throws(Rejection) {
        guard byteCount <= Limits.transactionBytesMax else {
            throw .oversized(
                bytes: UInt64(byteCount), limit: UInt64(Limits.transactionBytesMax))
        }
        guard transaction.chainID == rules.facts.chainID else {
            throw .wrongChain(
                expected: rules.facts.chainID.text, found: transaction.chainID.text)
        }
        guard transaction.validUntil >= height else {
            throw .expired(validUntil: transaction.validUntil, height: height)
        }
        let latest = height.advanced(by: Limits.laneValidityHeightsMax(rules.revision))
        guard transaction.lane == 0 || transaction.validUntil <= latest else {
            throw .validityTooLong(validUntil: transaction.validUntil, limit: latest)
        }
        guard !transaction.actions.isEmpty else { throw .noActions }
        guard transaction.actions.count <= Limits.transactionActionsMax else {
            throw .tooManyActions(
                count: UInt64(transaction.actions.count),
                limit: UInt64(Limits.transactionActionsMax))
        }
        guard transaction.memo.count <= Limits.memoBytesMax else {
            throw .memoTooLong(
                bytes: UInt64(transaction.memo.count), limit: UInt64(Limits.memoBytesMax))
        }
        for case .misplaced(let decision) in transaction.actions {
            throw .notAnAccountAction(decision.name)
        }
        for action in transaction.actions where action.revision > rules.revision {
            throw .needsRevision(action.revision)
        }
        if transaction.expiresAt != nil || transaction.rightsVersion != nil {
            guard rules.revision.checksPreconditions else { throw .needsRevision(.three) }
        }
        var changeCount = 0
        for case .account(.setAuthority) in transaction.actions { changeCount += 1 }
        let new = transaction.newSigners
        guard changeCount <= 1, new.count <= Signers.newSetsMax, new.allSatisfy(\.isWellFormed)
        else { throw .account(.signers) }
    }

    private static func nextSequence(
        of transaction: Transaction, account: Account?, lanes: LaneTable?, at height: Height,
        in state: State
    ) throws(Rejection) -> UInt64 {
        guard transaction.lane != 0 else { return account?.sequence ?? 0 }
        guard let lanes else { return 0 }
        if let next = lanes.nextSequence(of: transaction.lane, at: height) { return next }
        let count = lanes.liveCount(at: height)
        guard count >= Limits.lanesPerAccountMax else { return 0 }
        let reserved = Sessions.all(of: transaction.sender, in: state).map(\.session.lane)
        let own = lanes.lanes.count { $0.validUntil >= height && !reserved.contains($0.number) }
        guard count < Limits.allLanesMax,
            own < Limits.lanesPerAccountMax || reserved.contains(transaction.lane)
        else {
            throw .tooManyLanes(limit: UInt64(Limits.lanesPerAccountMax))
        }
        return 0
    }

    private static func checkSequence(
        _ found: UInt64, next: UInt64, window: UInt64
    ) throws(Rejection) {
        guard found >= next else { throw .sequenceTooLow(expected: next, found: found) }
        // The last number has no successor, so that it is never used.
        guard found - next < window, found < .max else {
            throw .sequenceTooHigh(expected: next, found: found)
        }
    }

    private static func checkFee(
        _ transaction: Transaction, leastGas: UInt64, rules: Rules
    ) throws(Rejection) {
        guard transaction.gasLimit > 0 else { throw .gasLimitZero }
        guard transaction.gasLimit >= leastGas else {
            throw .gasLimitTooLow(limit: transaction.gasLimit, needed: leastGas)
        }
        guard transaction.gasLimit <= rules.blockGasLimit else {
            throw .gasLimitTooHigh(limit: transaction.gasLimit, blockLimit: rules.blockGasLimit)
        }
        let floor = rules.parameters.priceFloor
        guard floor.isReached(by: transaction.maxFee.value, of: transaction.gasLimit) else {
            let needed = Fees.minimumFee(gasLimit: transaction.gasLimit, floor: floor)
            throw .priceBelowFloor(
                maxFee: transaction.maxFee, needed: needed ?? Amount(.max))
        }
    }
}
