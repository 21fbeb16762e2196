import Chain
import Cryptography
import StateTree

extension Ledger {
    /// Reads records that an admitted transaction will probably need, so that a caching reader has
    /// them when the block executes. No result depends on it.
    ///
    /// Nobody has paid yet, so it makes at most 16 reads, and one more for each further action.
    /// Lookups in records that it has just cached are not counted.
    public static func prefetch(_ transaction: Transaction, over reader: some StateReader) {
        var prefetch = Prefetch(transaction, state: State(over: reader))
        var place = ActionPlace(lane: transaction.lane, sequence: transaction.sequence)
        for action in transaction.actions {
            prefetch.read(for: action, at: place)
            place.index += 1
        }
    }
}

/// Names the records that are specific to an action. It omits what admission has read, and records
/// that many transactions share, such as pools and proposals: their first reader caches those.
/// An action that it does not list is only slower.
private struct Prefetch {
    /// Enough for four representatives.
    private static let firstReadsMax = 16
    /// No more than a scan of the positions caches.
    private static let positionsMax = 4

    private let sender: Address
    private let state: State
    private var readsLeft: Int

    init(_ transaction: Transaction, state: State) {
        (sender, self.state) = (transaction.sender, state)
        readsLeft = Self.firstReadsMax + transaction.actions.dropFirst().count
    }

    // MARK: Actions

    mutating func read(for action: Action, at place: ActionPlace) {
        switch action {
        case .transfer(let recipient, let asset, _): readPayment(of: asset, to: recipient)
        case .addDeposit(let id, _), .claimDeposit(let id): read(.deposit(id, sender))
        case .castBallot(let cast): readBallot(on: cast.proposal)
        case .signPetition(let signature):
            read(.proposals(.petition(signature.proposal, signature.kind, sender)))
            readPositions()
        case .claimStream(let id): readStream(id)
        case .representation(let action): read(for: action)
        case .staking(let action): read(for: action)
        case .account(let action): read(for: action, at: place)
        case .token(let action): read(for: action)
        case .contract(let action): read(for: action)
        case .community(let action): read(for: action)
        case .committee(let action): read(for: action, at: place)
        default: break
        }
    }

    private mutating func read(for action: RepresentationAction) {
        read(.committees(.elected(sender)))
        readPositions()
        let old = representatives()?[action.group] ?? RepresentativeList()
        for list in [action.representatives, old] { readDelegatedSums(of: list, action.group) }
    }

    private mutating func read(for action: StakingAction) {
        read(.community(.advance(sender)))
        switch action {
        case .delegate(let validator, _): readStake(in: .pool(validator))
        case .undelegate(let place, _):
            scan(.bucketTraces(of: sender))
            readStake(in: place)
        case .redelegate(let place, _, _): readStake(in: place)
        case .cancel(let bucket, _):
            scan(.bucketTraces(of: sender))
            readStake(in: .pool(bucket.validator))
        case .setMode, .claim: readPositions()
        case .claimReturn(let escrow):
            read(.staking(.escrowClaim(escrow, sender)))
            scan(.bucketTraces(of: sender))
        default: read(.validator(sender))
        }
    }

    private mutating func read(for action: AccountAction, at place: ActionPlace) {
        switch action {
        case .setAuthority, .grant, .revoke, .revokeAll:
            read(.rights(sender))
            scan(.sessions(of: sender))
        case .recover(let account, _): read(.rights(account))
        case .create:
            let account = place.address(of: sender)
            read(.account(account))
            read(.rights(account))
        default: read(.rights(sender))
        }
    }

    private mutating func read(for action: TokenAction) {
        switch action {
        case .mint(let asset, _, let recipient): readPayment(of: asset, to: recipient)
        case .burn(let asset, _), .setMinter(let asset, _): read(.contracts(.token(asset)))
        default: break
        }
    }

    /// Only execution reveals which storage a contract reads.
    private mutating func read(for action: ContractAction) {
        switch action {
        case .call(let contract, _, _, _), .migrate(let contract, _, _, _),
            .setKeeper(let contract, _):
            read(.contracts(.contract(contract)))
        default: break
        }
    }

    private mutating func read(for action: CommunityAction) {
        switch action {
        case .payFromStream(let id, let recipient, let funds, _):
            readStream(id)
            readPayment(of: funds.asset, to: recipient)
        case .closeStream(let id): readStream(id)
        case .delegateFromStream(let id, let validator, let amount):
            readStream(id)
            read(for: .delegate(validator: validator, amount: amount))
        case .createInvitation(let key, _, _): read(.community(.invitationOfFunder(sender, key)))
        case .cancelInvitation(let id), .acceptInvitation(let id):
            read(.community(.invitation(id)))
            read(.account(id.account))
        case .setProfile:
            read(.recordDeposit(sender, kind: RecordDeposits.profile.rawValue))
            // The commit reads the old value, for its changeset.
            read(.community(.profile(sender)))
        case .castRanking(let cast): readBallot(on: cast.proposal)
        case .castApproval(let cast): readBallot(on: cast.proposal)
        default: break
        }
    }

    private mutating func read(for action: CommitteeAction, at place: ActionPlace) {
        switch action {
        case .create(_, let roster):
            for account in [place.address(of: sender)] + roster.members { read(.account(account)) }
        case .resign(let committee): read(.committees(.committee(committee)))
        case .open(let content, _):
            read(.committees(.committee(content.committee)))
            read(.rights(sender))
        case .approve(let id, _), .reject(let id, _), .execute(let id, _), .withdraw(let id):
            read(.committees(.motion(id)))
            read(.rights(sender))
        case .castAllocation(let cast): readBallot(on: cast.proposal)
        default: break
        }
    }

    // MARK: Records

    private mutating func readPayment(of asset: AssetID, to recipient: Address) {
        read(.balance(recipient, asset))
        read(.account(recipient))
    }

    private mutating func readStream(_ id: StreamID) {
        read(.streams(.stream(id)))
        read(.account(id.account))
    }

    private mutating func readBallot(on id: ProposalID) {
        read(.ballot(id, sender))
        readPositions()
    }

    private mutating func readPositions() {
        scan(.positions(of: sender))
        scan(.positionTraces(of: sender))
    }

    /// What changes with the sender's shares of a place.
    private mutating func readStake(in place: StakePlace) {
        readPositions()
        read(.staking(.positionActivation(sender, place)))
        guard let table = representatives() else { return }
        for group in TopicGroup.allCases { readDelegatedSums(of: table[group], group, in: place) }
    }

    private mutating func representatives() -> RepresentativeTable? {
        spend() ? state.read(.representation(.representatives(sender))) : nil
    }

    /// - Parameter only: nil for the sender's first few positions.
    private mutating func readDelegatedSums(
        of list: RepresentativeList, _ group: TopicGroup, in only: StakePlace? = nil
    ) {
        guard !list.entries.isEmpty, readsLeft > 0 else { return }
        var shares: [ShareKey] = []
        for entry in state.entries(in: .positions(of: sender), limit: Self.positionsMax) {
            guard case .place(let place) = StakeHolding(positionKey: entry.key),
                only ?? place == place
            else { continue }
            let position: StakePosition = State.decode(entry.value)
            shares.append(ShareKey(place: place, generation: position.generation))
        }
        let trimsHistory = Staking.horizon(in: state) > .genesis
        for account in list.entries.prefix(RepresentativeList.countMax).map(\.account) {
            for share in shares { read(.representation(.received(account, group, share))) }
            read(.representation(.receivedSlots(account, group)))
            if trimsHistory { scan(.receivedTraces(of: account)) }
        }
    }

    /// - Returns: whether the record was read and exists.
    @discardableResult
    private mutating func read(_ key: StateKey) -> Bool { spend() && state.contains(key) }

    /// A caching reader keeps the first records of such a range (<doc:StorageLayout#Caches>).
    private mutating func scan(_ range: StateKeyRange) {
        if spend() { _ = state.firstEntry(in: range) }
    }

    private mutating func spend() -> Bool {
        readsLeft -= 1
        return readsLeft >= 0
    }
}
