import Chain
import Cryptography
import Machine

/// A contract at work, and the arguments of the host call at which its processor stands.
struct Frame {
    let call: Call
    let caller: Address
    var processor: Processor
    /// Of the last call that the contract made.
    var innerResult: [UInt8] = []

    /// Runs the program and charges its instructions.
    ///
    /// - Returns: the number of the host call that it came to.
    mutating func runToHost(in state: inout State) throws(Rejection) -> UInt64 {
        let room = state.room
        var left = room
        switch processor.run(gas: &left) {
        case .host(let number):
            try state.work(room - left + GasSchedule.Contract.hostCall)
            return number
        case .stopped(let stop, let place):
            try state.work(room - left)
            throw .contract(.stopped(call.contract, cause: stop.rawValue, place: place))
        case .outOfGas:
            try state.work(room + 1)
            state.violate("more gas than a budget has left is refused")
            throw .outOfGas(limit: room)
        }
    }

    /// The program asked for something that no host call does.
    var misuse: Rejection {
        .contract(.stopped(call.contract, cause: "host", place: processor.place))
    }

    private var badPointer: Rejection {
        .contract(.stopped(call.contract, cause: Stop.memory.rawValue, place: processor.place))
    }

    func number(_ index: Int) -> UInt64 { processor.argument(index) }

    func byte(_ index: Int) throws(Rejection) -> UInt8 {
        guard let byte = UInt8(exactly: number(index)) else { throw misuse }
        return byte
    }

    /// An asset, and an amount in the argument after it.
    func tokens(_ index: Int) -> AssetBalance {
        AssetBalance(asset: AssetID(number(index)), amount: Amount(number(index + 1)))
    }

    func address(_ index: Int) throws(Rejection) -> Address {
        Address(try bytes(index, count: 32))
    }

    /// A pointer, and a count in the argument after it.
    func bytes(_ index: Int, limit: Int) throws(Rejection) -> [UInt8] {
        guard number(index + 1) <= limit else { throw misuse }
        return try bytes(index, count: number(index + 1))
    }

    func bytes(_ index: Int, count: UInt64) throws(Rejection) -> [UInt8] {
        guard count > 0 else { return [] }
        guard let bytes = processor.read(at: number(index), count: count) else { throw badPointer }
        return bytes
    }

    func text(_ index: Int, limit: Int) throws(Rejection) -> String {
        String(printable: try bytes(index, limit: limit))
    }

    /// Copies as much as there is room for to where an argument points.
    mutating func give(_ bytes: [UInt8], to index: Int, room: UInt64) throws(Rejection) {
        guard room > 0 else { return }
        let start = number(index)
        guard processor.holds(at: start, count: room),
            processor.write(bytes.prefix(Int(room)), at: start)
        else { throw badPointer }
    }
}
