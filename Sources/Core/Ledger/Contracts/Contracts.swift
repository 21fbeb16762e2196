import Chain
import Cryptography
import Machine

/// Who asks something of a contract or a token: an account, the treasury by a proposal, or a query.
struct CallOrigin {
    let sender: Address
    let block: BlockContext
    let parameters: Parameters
    /// Nil for a proposal and a query, which no pause stops.
    var pauses: PauseTable?
    var place = ActionPlace()
    /// The call fails once the state has so many events.
    var eventsEnd = Limits.Contract.eventsMax
}

extension CallOrigin {
    init(_ context: ActionContext) {
        self.init(
            sender: context.sender, block: context.block, parameters: context.rules.parameters,
            pauses: context.rules.pauses, place: context.place)
    }
}

/// The life of contracts: their code is stored, they are created, called and changed
/// (<doc:Contracts#Actions>).
enum Contracts {
    static func perform(
        _ action: ContractAction, _ origin: CallOrigin, in state: inout State
    ) throws(Rejection) {
        try state.chargingChanges { state throws(Rejection) in try run(action, origin, in: &state) }
    }

    private static func run(
        _ action: ContractAction, _ origin: CallOrigin, in state: inout State
    ) throws(Rejection) {
        var calls = Calls(origin)
        switch action {
        case .store(let image): try store(image, origin, in: &state)
        case .create(let code, let keeper, let terms):
            let contract = try create(code, keeper: keeper, origin, in: &state)
            calls.deposits.take(bytes: StorageDeposits.recordBytes)
            try calls.perform(ContractInterface.initName, of: contract, terms, in: &state)
        case .call(let contract, let code, let method, let terms):
            try Calls.checkCallable(method.utf8)
            if let code, try record(of: contract, in: state).code != code {
                throw .contract(.codeChanged(contract))
            }
            try calls.perform(method, of: contract, terms, in: &state)
        case .migrate(let contract, let code, let arguments, let depositMax):
            var record = try kept(contract, by: origin, in: state)
            state.remove(.contracts(.ofCode(record.code, contract)))
            record.code = code
            list(record, of: contract, in: &state)
            state.emit(.contract(.migrated(contract, code: code)))
            let terms = CallTerms(arguments: arguments, depositMax: depositMax)
            try calls.perform(ContractInterface.migrateName, of: contract, terms, in: &state)
        case .setKeeper(let contract, let keeper):
            var record = try kept(contract, by: origin, in: state)
            record.keeper = keeper
            state.write(.contracts(.contract(contract)), record)
            state.emit(.contract(.keeperChanged(contract, keeper: keeper)))
        }
    }

    /// An image stays for ever, so the treasury gets what would be its deposit.
    private static func store(
        _ image: [UInt8], _ origin: CallOrigin, in state: inout State
    ) throws(Rejection) {
        let code = Digest(.code, image)
        guard !state.contains(.contracts(.code(code))) else { return }
        do {
            _ = try Image(checking: image)
        } catch {
            throw .contract(.image(problem: error.name, offset: error.offset))
        }
        let price = StorageDeposits.price(ofBytes: image.count, origin.parameters)
        if price > .zero {
            try Transfers.transfer(
                price, of: .native, from: origin.sender, to: ModuleAccounts.treasury, as: .charge,
                in: &state)
        }
        state.write(.contracts(.code(code)), bytes: image)
        state.emit(.contract(.stored(code: code, by: origin.sender)))
    }

    /// The call of `init` that follows refuses code that the chain does not have.
    private static func create(
        _ code: Digest, keeper: Address?, _ origin: CallOrigin, in state: inout State
    ) throws(Rejection) -> Address {
        let contract = origin.place.address(of: origin.sender)
        guard !state.contains(.account(contract)) else { throw .contract(.exists(contract)) }
        state.write(
            .account(contract), Account(sequence: 0, authority: .module(ContractRecord.moduleID)))
        let record = ContractRecord(
            code: code, keeper: keeper, creator: origin.sender, height: origin.block.height)
        list(record, of: contract, in: &state)
        state.emit(.contract(.created(contract, code: code, creator: origin.sender)))
        return contract
    }

    private static func list(
        _ record: ContractRecord, of contract: Address, in state: inout State
    ) {
        state.write(.contracts(.contract(contract)), record)
        state.write(.contracts(.ofCode(record.code, contract)), Presence())
    }

    // MARK: Records

    static func exists(_ address: Address, in state: State) -> Bool {
        state.contains(.contracts(.contract(address)))
    }

    static func record(of contract: Address, in state: State) throws(Rejection) -> ContractRecord {
        guard let record: ContractRecord = state.read(.contracts(.contract(contract))) else {
            throw .contract(.unknown(contract))
        }
        return record
    }

    /// The record of a contract whose pause, if it has one, does not stop the origin.
    static func open(
        _ contract: Address, to origin: CallOrigin, in state: State
    ) throws(Rejection) -> ContractRecord {
        let record = try record(of: contract, in: state)
        if origin.pauses != nil, let end = record.pauseEnd(at: origin.block.now) {
            throw .contract(.paused(contract, until: end))
        }
        return record
    }

    private static func kept(
        _ contract: Address, by origin: CallOrigin, in state: State
    ) throws(Rejection) -> ContractRecord {
        let record = try open(contract, to: origin, in: state)
        guard record.keeper == origin.sender else { throw .contract(.notKeeper(contract)) }
        return record
    }
}
