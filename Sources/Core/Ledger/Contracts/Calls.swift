import Chain
import Cryptography
import Machine

/// One call of a contract with all calls that it makes (<doc:Contracts#Call-execution>).
///
/// Nothing recurses: a frame that calls another waits in a list. Nothing is undone here either,
/// since any failure fails the whole transaction or proposal, whose checkpoint covers it.
struct Calls {
    let origin: CallOrigin
    var deposits: StorageDeposits
    /// What contracts see as `now`.
    private(set) var now: Timestamp
    /// The frames that wait for a result, the outermost first.
    private var waiting: [Frame] = []

    init(_ origin: CallOrigin) {
        self.origin = origin
        now = origin.block.now
        deposits = StorageDeposits(origin.parameters)
    }

    /// Runs a method for the origin, settles its deposits and tells the result.
    mutating func perform(
        _ method: String, of contract: Address, _ terms: CallTerms, in state: inout State
    ) throws(Rejection) {
        let result = try run(Call(method, of: contract, terms), in: &state)
        try deposits.settle(with: origin.sender, limit: terms.depositMax, in: &state)
        state.emit(
            .contract(.called(contract, caller: origin.sender, method: method, result: result)))
        try checkEvents(in: state)
    }

    /// - Precondition: the state has a budget, which is all that ends a program's loop.
    mutating func run(_ call: Call, in state: inout State) throws(Rejection) -> [UInt8] {
        if let clock: ContractClock = state.read(.contracts(.clock)) {
            now = clock.now(at: origin.block.now)
        }
        var frame = try enter(call, from: origin.sender, in: &state)
        while true {
            let number = try frame.runToHost(in: &state)
            let step = try answer(number, of: &frame, in: &state)
            try state.checkBudget()
            try checkEvents(in: state)
            switch step {
            case .resume(let value): frame.processor.answer(value)
            case .call(let inner):
                let caller = frame.call.contract
                waiting.append(frame)
                frame = try enter(inner, from: caller, in: &state)
            case .finish(let result):
                guard !waiting.isEmpty else { return result }
                frame = waiting.removeLast()
                frame.innerResult = result
                frame.processor.answer(UInt64(result.count))
            }
        }
    }

    private mutating func enter(
        _ call: Call, from caller: Address, in state: inout State
    ) throws(Rejection) -> Frame {
        try state.work(GasSchedule.Contract.call)
        try call.checkForm()
        let record = try Contracts.open(call.contract, to: origin, in: state)
        guard !waiting.contains(where: { $0.call.contract == call.contract }) else {
            throw .contract(.atWork(call.contract))
        }
        guard waiting.count < Limits.Contract.framesMax else { throw .contract(.tooDeep) }
        guard let bytes = state.bytes(at: .contracts(.code(record.code))),
            let image = Image(stored: bytes)
        else { throw .contract(.unknownCode(record.code)) }
        try state.work(UInt64(bytes.count) / GasSchedule.Contract.imageBytesPerGas)
        for payment in call.payments {
            try pay(payment, from: caller, to: call.contract, in: &state)
        }
        return Frame(call: call, caller: caller, processor: Processor(image))
    }

    mutating func pay(
        _ payment: AssetBalance, from sender: Address, to recipient: Address,
        in state: inout State
    ) throws(Rejection) {
        try state.work(GasSchedule.Contract.payment)
        try checkPause(of: payment.asset == .native ? .transfers : .assets)
        let isNew = try Transfers.beginsBalance(of: recipient, payment.asset, in: state)
        try Transfers.transfer(
            payment.amount, of: payment.asset, from: sender, to: recipient, in: &state)
        deposits.endBalance(of: sender, payment.asset, in: &state)
        if isNew { deposits.beginBalance(payment, of: recipient, in: &state) }
    }

    private func checkEvents(in state: State) throws(Rejection) {
        guard state.events.count < origin.eventsEnd else {
            throw .contract(.events)
        }
    }

    func checkPause(of module: PausableModule) throws(Rejection) {
        guard let pauses = origin.pauses else { return }
        try Pauses.check(module, in: pauses, at: origin.block)
    }

    /// Refuses what is no name, and the names that the ledger alone calls.
    static func checkCallable(_ name: some Collection<UInt8>) throws(Rejection) {
        guard (1...Limits.Contract.nameBytesMax).contains(name.count),
            name.allSatisfy({ (0x21...0x7E).contains($0) }),
            !name.elementsEqual(ContractInterface.initName.utf8),
            !name.elementsEqual(ContractInterface.migrateName.utf8)
        else { throw .contract(.input) }
    }
}

/// What is asked of a contract.
struct Call {
    let contract: Address
    /// The length of the method's name, the name, and the arguments.
    let input: [UInt8]
    let payments: [AssetBalance]

    fileprivate func checkForm() throws(Rejection) {
        guard input.count <= Limits.Contract.inputBytesMax else { throw .contract(.input) }
        guard payments.count <= Limits.Contract.paymentsMax,
            payments.allSatisfy({ $0.amount > .zero }),
            zip(payments, payments.dropFirst()).allSatisfy({ $0.asset < $1.asset })
        else { throw .contract(.payments) }
    }
}

extension Call {
    /// - Precondition: the name's length was checked.
    init(_ method: String, of contract: Address, _ terms: CallTerms) {
        self.init(
            contract: contract, input: [UInt8(method.utf8.count)] + method.utf8 + terms.arguments,
            payments: terms.payments)
    }
}
