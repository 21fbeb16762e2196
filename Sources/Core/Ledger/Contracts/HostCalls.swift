import Chain
import Codec
import Cryptography

/// All that a contract can ask of the ledger (<doc:Contracts#Host-calls>).
private enum HostCall: UInt64 {
    case input, finish, refuse, facts, read, write, remove, balance
    case pay, call, result, createAsset, mint, burn, emit, seal

    /// Besides what it changes; payments and calls are charged where they happen.
    var gas: UInt64 {
        switch self {
        case .input, .finish, .refuse, .result, .pay, .call: 0
        case .facts: GasSchedule.Contract.facts
        case .read, .write, .remove, .balance, .seal: GasSchedule.Contract.record
        case .mint, .burn: GasSchedule.Contract.payment
        case .createAsset: GasSchedule.Contract.token
        case .emit: GasSchedule.Contract.event
        }
    }

    var changesToken: Bool { [.createAsset, .mint, .burn, .seal].contains(self) }
}

extension Calls {
    /// What follows a host call.
    enum Step {
        case resume(UInt64)
        case call(Call)
        case finish([UInt8])
    }

    mutating func answer(
        _ number: UInt64, of frame: inout Frame, in state: inout State
    ) throws(Rejection) -> Step {
        guard let call = HostCall(rawValue: number) else { throw frame.misuse }
        try state.work(call.gas)
        if call.changesToken { try checkPause(of: .assets) }
        let own = frame.call.contract
        switch call {
        case .input, .result:
            let bytes = call == .input ? frame.call.input : frame.innerResult
            try frame.give(bytes, to: 0, room: frame.number(1))
            return .resume(UInt64(bytes.count))
        case .finish:
            let result = try frame.bytes(0, limit: Limits.Contract.resultBytesMax)
            try state.work(UInt64(result.count) * GasSchedule.Contract.toldByte)
            return .finish(result)
        case .refuse:
            let text = try frame.text(0, limit: Limits.Contract.refusalBytesMax)
            throw .contract(.refused(own, text: text))
        case .facts:
            let facts = facts(of: frame)
            try frame.give(facts, to: 0, room: UInt64(facts.count))
        case .read:
            let entry: StorageEntry? = state.read(try frame.slot().stateKey)
            try frame.give(entry?.value ?? [], to: 3, room: frame.number(4))
            return .resume(entry.map { UInt64($0.value.count) } ?? .max)
        case .write:
            let value = try frame.bytes(3, limit: Limits.Contract.valueBytesMax)
            deposits.store(value, in: try frame.slot(), &state)
        case .remove: deposits.store(nil, in: try frame.slot(), &state)
        case .balance:
            let asset = AssetID(frame.number(1))
            return .resume(state.balance(of: try frame.address(0), asset: asset).value)
        case .pay: try pay(frame.tokens(1), from: own, to: try frame.address(0), in: &state)
        case .call: return .call(try frame.innerCall())
        case .createAsset:
            let symbol = try frame.text(0, limit: Asset.symbolBytesMax)
            let name = try frame.text(2, limit: AssetCreation.nameBytesMax)
            let asset = Asset(symbol: symbol, decimals: try frame.byte(4))
            return .resume(try Tokens.create(asset, name, by: own, &deposits, in: &state).value)
        case .mint:
            let recipient = try frame.address(0)
            try Tokens.mint(frame.tokens(1), to: recipient, by: own, &deposits, in: &state)
        case .burn: try Tokens.burn(frame.tokens(0), by: own, &deposits, in: &state)
        case .seal:
            try Tokens.setMinter(nil, of: AssetID(frame.number(0)), by: own, &deposits, in: &state)
        case .emit:
            let name = try frame.text(0, limit: Limits.Contract.nameBytesMax)
            let data = try frame.bytes(2, limit: Limits.Contract.eventBytesMax)
            try state.work(UInt64(name.utf8.count + data.count) * GasSchedule.Contract.toldByte)
            state.emit(.contract(.emitted(own, name: name, data: data)))
        }
        return .resume(0)
    }

    private func facts(of frame: Frame) -> [UInt8] {
        var writer = ByteWriter()
        let block = origin.block
        writer.write(frame.call.contract, frame.caller, block.height, block.headerTime, now)
        for payment in frame.call.payments { writer.write(payment) }
        for _ in frame.call.payments.count..<Limits.Contract.paymentsMax {
            writer.write(AssetBalance(amount: .zero))
        }
        return writer.bytes
    }
}

extension Frame {
    fileprivate func slot() throws(Rejection) -> StorageSlot {
        StorageSlot(
            contract: call.contract, table: try byte(0),
            key: try bytes(1, limit: Limits.Contract.keyBytesMax))
    }

    fileprivate func innerCall() throws(Rejection) -> Call {
        let input = try bytes(1, limit: Limits.Contract.inputBytesMax)
        guard let length = input.first.map(Int.init), length < input.count else {
            throw .contract(.input)
        }
        try Calls.checkCallable(input.dropFirst().prefix(length))
        guard number(4) <= Limits.Contract.paymentsMax else { throw misuse }
        let list = try bytes(3, count: 16 * number(4))
        // Any 16 bytes are an asset and an amount.
        let payments = stride(from: 0, to: list.count, by: 16).map {
            State.decode(Array(list[$0..<$0 + 16]), as: AssetBalance.self)
        }
        return Call(contract: try address(0), input: input, payments: payments)
    }
}
