// The machine that runs contracts: RV64IM without `fence`, `ebreak` and control registers, as
// "The RISC-V Instruction Set Manual, Volume I" (20191213) defines it. It knows no chain: at
// `ecall` it returns to its owner, who answers and lets it run on.
//
//     0x1_0000…          the text, which a program can neither read nor write
//     0x2_0000…0x2_7FFF  the stack, which grows down
//     0x2_8000…0x2_FFFF  the data of the image, then zeros
//
// Whatever the text holds, checked or not, the processor never traps, touches nothing but its own
// registers and memory, and does the same on every computer.
//
// The processor settles gas at jumps, taken branches, divisions, `ecall` and stops, for all
// instructions since the last time. A program therefore runs at most one text's length on credit.

/// Why the processor stopped a program. Receipts hold these words.
public enum Stop: String, Sendable {
    /// The program loaded or stored outside its memory.
    case memory
    /// The program jumped to what is no word of its text, or ran past the last word.
    case jump
    /// The program reached `unimp`, which is how compiled code traps.
    case instruction
}

/// Why `Processor.run` returned. The owner may run the processor again after `host` alone.
public enum Exit: Hashable, Sendable {
    /// The program makes the host call with the number that it left in `a7`.
    case host(UInt64)
    /// The instruction at this address was paid for and had no effect.
    case stopped(Stop, at: UInt32)
    /// The gas did not cover what had run, and none is left.
    case outOfGas
}

/// One call of one program: its registers, its memory and its place in the text.
public struct Processor: Sendable {
    public static let textAddress: UInt32 = 0x1_0000
    public static let memoryAddress: UInt64 = 0x2_0000
    public static let dataAddress: UInt64 = 0x2_8000
    public static let memoryBytes = 0x1_0000

    /// The price follows the worst case: where a program mixes its instructions at random, the real
    /// machine guesses none of them, and takes four times as long as for a run of additions.
    public static let instructionGas: UInt64 = 32
    /// The whole price of a jump or of a branch that is taken.
    public static let jumpGas: UInt64 = 48
    /// The whole price of a division or a remainder.
    public static let divisionGas: UInt64 = 64

    private let image: Image
    private(set) var registers = InlineArray<32, Int64>(repeating: 0)
    private var memory = [UInt8](repeating: 0, count: Processor.memoryBytes)
    /// The offset in the text of the instruction that runs next.
    private var next = 0
    /// The address of the last `ecall`, or of the entry if the program has made none.
    public private(set) var place = Processor.textAddress

    public init(_ image: Image) {
        self.image = image
        registers[2] = Int64(Processor.dataAddress)
        let fits = write(image.data, at: Processor.dataAddress)
        precondition(fits, "the data of an image fits the memory")
    }

    /// Runs until the program calls the host, stops or has used up `gas`, which it lowers.
    @inline(never)
    public mutating func run(gas: inout UInt64) -> Exit {
        let (textBytes, start) = (image.textBytes, next)
        let exit: Exit
        // Safe because the core, which holds the pointers, ends inside the innermost call.
        (exit, next) = unsafe Instruction.operations.withUnsafeBytes { operations in
            unsafe image.bytes.withUnsafeBytes { image in
                unsafe memory.withUnsafeMutableBytes { memory in
                    unsafe withUnsafeMutableBytes(of: &registers) { registers in
                        var core = unsafe Core(
                            operations: operations, image: image, memory: memory,
                            registers: registers.assumingMemoryBound(to: Int64.self),
                            textBytes: textBytes, next: start, settled: start, gas: gas)
                        let exit = core.run()
                        gas = core.gas
                        return (exit, core.next)
                    }
                }
            }
        }
        if case .host = exit { place = Processor.textAddress + UInt32(next - 4) }
        return exit
    }

    /// An argument of the host call: 0 is `a0`, and 6 is the last.
    public func argument(_ index: Int) -> UInt64 {
        precondition((0..<7).contains(index), "a host call has at most seven arguments")
        return UInt64(bitPattern: registers[10 + index])
    }

    /// Leaves the result of the host call in `a0`.
    public mutating func answer(_ value: UInt64) {
        registers[10] = Int64(bitPattern: value)
    }

    /// Whether all these bytes lie in memory. With a count of 0 the address does not matter.
    public func holds(at address: UInt64, count: UInt64) -> Bool {
        range(at: address, count: count) != nil
    }

    /// A copy of these bytes; nil unless the memory holds them all.
    public func read(at address: UInt64, count: UInt64) -> [UInt8]? {
        range(at: address, count: count).map { Array(memory[$0]) }
    }

    /// Writes all the bytes, or writes none and returns false.
    public mutating func write(_ bytes: some Collection<UInt8>, at address: UInt64) -> Bool {
        guard let range = range(at: address, count: UInt64(bytes.count)) else { return false }
        memory.replaceSubrange(range, with: bytes)
        return true
    }

    private func range(at address: UInt64, count: UInt64) -> Range<Int>? {
        guard count > 0 else { return 0..<0 }
        let (start, size) = (address &- Processor.memoryAddress, UInt64(Processor.memoryBytes))
        guard start < size, count <= size - start else { return nil }
        return Int(start)..<Int(start + count)
    }
}

/// A processor while it runs. The compiler keeps these fields in registers of the real machine
/// only if no function gets their address, so every method is inlined. A method that returns
/// `Exit?` returns nil to let the program go on. Arithmetic wraps because the manual says so.
private struct Core {
    let operations: UnsafeRawBufferPointer
    let image: UnsafeRawBufferPointer
    let memory: UnsafeMutableRawBufferPointer
    let registers: UnsafeMutableBufferPointer<Int64>
    let textBytes: Int
    /// The offset of the word after `instruction`: a multiple of 4 from 0 to `textBytes`.
    var next: Int
    /// The offset of the first instruction that the program has not paid for.
    var settled: Int
    var gas: UInt64
    var instruction = Instruction(word: 0)
    /// The word at `next`, looked up one step early. When the real machine has guessed the switch
    /// wrong, which a hostile program can force at every word, it need not wait for these loads.
    var fetched = (instruction: Instruction(word: 0), operation: Operation.unimp)

    @inline(__always) mutating func run() -> Exit {
        fetch()
        while next < textBytes {
            let operation = fetched.operation
            instruction = fetched.instruction
            next &+= 4
            fetch()
            if let exit = perform(operation) { return exit }
        }
        return settle() ?? .stopped(.jump, at: UInt32(truncatingIfNeeded: address &+ 4))
    }

    @inline(__always) private mutating func fetch() {
        guard next < textBytes else { return }
        // Safe because `next` is at a word of the text, and the text lies in the image.
        let word = unsafe image.loadUnaligned(
            fromByteOffset: Image.headerBytes &+ next, as: UInt32.self)
        fetched.instruction = Instruction(word: UInt32(littleEndian: word))
        // Safe because the table has an operation for every key.
        fetched.operation = unsafe operations.load(
            fromByteOffset: fetched.instruction.key, as: Operation.self)
    }

    @inline(__always) private mutating func perform(_ operation: Operation) -> Exit? {
        switch operation {
        case .lui: set(instruction.upperImmediate)
        case .auipc: set(address &+ instruction.upperImmediate)
        case .jal: link(to: next &- 4 &+ instruction.jumpDistance)
        case .jalr: link(to: Int((x &+ immediate) & ~1 &- Int64(Processor.textAddress)))
        case .beq: branch(if: x == y)
        case .bne: branch(if: x != y)
        case .blt: branch(if: x < y)
        case .bge: branch(if: x >= y)
        case .bltu: branch(if: x.unsigned < y.unsigned)
        case .bgeu: branch(if: x.unsigned >= y.unsigned)
        case .lb: load(Int8.self)
        case .lh: load(Int16.self)
        case .lw: load(Int32.self)
        case .ld: load(Int64.self)
        case .lbu: load(UInt8.self)
        case .lhu: load(UInt16.self)
        case .lwu: load(UInt32.self)
        case .sb: store(UInt8.self)
        case .sh: store(UInt16.self)
        case .sw: store(UInt32.self)
        case .sd: store(UInt64.self)
        case .addi: set(x &+ immediate)
        case .slti: set(x < immediate ? 1 : 0)
        case .sltiu: set(x.unsigned < immediate.unsigned ? 1 : 0)
        case .xori: set(x ^ immediate)
        case .ori: set(x | immediate)
        case .andi: set(x & immediate)
        case .slli: set(x &<< immediate)
        case .srli: set(x.unsigned &>> immediate)
        case .srai: set(x &>> immediate)
        case .add: set(x &+ y)
        case .sub: set(x &- y)
        case .sll: set(x &<< y)
        case .slt: set(x < y ? 1 : 0)
        case .sltu: set(x.unsigned < y.unsigned ? 1 : 0)
        case .xor: set(x ^ y)
        case .srl: set(x.unsigned &>> y)
        case .sra: set(x &>> y)
        case .or: set(x | y)
        case .and: set(x & y)
        case .addiw: set((x &+ immediate).low)
        case .slliw: set(x.low &<< immediate)
        case .srliw: set((x.unsignedLow &>> immediate).low)
        case .sraiw: set(x.low &>> immediate)
        case .addw: set((x &+ y).low)
        case .subw: set((x &- y).low)
        case .sllw: set(x.low &<< y)
        case .srlw: set((x.unsignedLow &>> y).low)
        case .sraw: set(x.low &>> y)
        case .mul: set(x &* y)
        case .mulh: set(x.multipliedFullWidth(by: y).high)
        case .mulhsu: set((Int128(x) &* Int128(y.unsigned)) >> 64)
        case .mulhu: set(x.unsigned.multipliedFullWidth(by: y.unsigned).high)
        case .div: divided(x.quotient(by: y))
        case .divu: divided(x.unsigned.quotient(by: y.unsigned))
        case .rem: divided(x.remainder(by: y))
        case .remu: divided(x.unsigned.remainder(by: y.unsigned))
        case .mulw: set((x &* y).low)
        case .divw: divided(x.low.quotient(by: y.low))
        case .divuw: divided(x.unsignedLow.quotient(by: y.unsignedLow).low)
        case .remw: divided(x.low.remainder(by: y.low))
        case .remuw: divided(x.unsignedLow.remainder(by: y.unsignedLow).low)
        case .ecall: settle() ?? .host(register(17).unsigned)
        case .unimp: stop(.instruction)
        }
    }

    @inline(__always) private var x: Int64 { register(instruction.rs1) }
    @inline(__always) private var y: Int64 { register(instruction.rs2) }
    @inline(__always) private var immediate: Int64 { instruction.immediate }
    @inline(__always) private var address: Int64 {
        Int64(Processor.textAddress) &+ Int64(next &- 4)
    }

    @inline(__always) private func register(_ number: Int) -> Int64 {
        // Safe because there are 32 registers.
        unsafe registers[number & 31]
    }

    /// Writes `rd`, and extends a narrow value as its type says.
    @inline(__always) private func set(_ value: some FixedWidthInteger) -> Exit? {
        guard instruction.rd != 0 else { return nil }
        // Safe because `rd` has five bits.
        unsafe registers[instruction.rd] = Int64(truncatingIfNeeded: value)
        return nil
    }

    @inline(__always) private mutating func link(to target: Int) -> Exit? {
        let following = address &+ 4
        if let exit = jump(to: target) { return exit }
        return set(following)
    }

    @inline(__always) private mutating func branch(if isTaken: Bool) -> Exit? {
        isTaken ? jump(to: next &- 4 &+ instruction.branchDistance) : nil
    }

    @inline(__always) private mutating func jump(to target: Int) -> Exit? {
        if let exit = settle(last: Processor.jumpGas) { return exit }
        guard target.unsigned < textBytes.unsigned, target & 3 == 0 else { return stop(.jump) }
        next = target
        settled = target
        fetch()
        return nil
    }

    private typealias Number = FixedWidthInteger & BitwiseCopyable

    @inline(__always) private mutating func load<Value: Number>(_ type: Value.Type) -> Exit? {
        guard let offset = offset(of: type, at: x &+ immediate) else { return stop(.memory) }
        // Safe because the whole value lies in memory, and any pattern is a number.
        let value = unsafe memory.loadUnaligned(fromByteOffset: offset, as: type)
        return set(Value(littleEndian: value))
    }

    @inline(__always) private mutating func store<Value: Number>(_ type: Value.Type) -> Exit? {
        guard let offset = offset(of: type, at: x &+ instruction.storeImmediate) else {
            return stop(.memory)
        }
        let value = Value(truncatingIfNeeded: y).littleEndian
        // Safe because the whole value lies in memory.
        unsafe memory.storeBytes(of: value, toByteOffset: offset, as: type)
        return nil
    }

    @inline(__always) private func offset<Value>(of type: Value.Type, at address: Int64) -> Int? {
        // An address below the memory wraps to a huge offset, so one comparison guards both ends.
        let offset = address.unsigned &- Processor.memoryAddress
        let last = UInt64(Processor.memoryBytes - MemoryLayout<Value>.size)
        return offset <= last ? Int(truncatingIfNeeded: offset) : nil
    }

    @inline(__always) private mutating func divided(_ value: some FixedWidthInteger) -> Exit? {
        if let exit = settle(last: Processor.divisionGas) { return exit }
        return set(value)
    }

    @inline(__always) private mutating func stop(_ reason: Stop) -> Exit {
        settle() ?? .stopped(reason, at: UInt32(truncatingIfNeeded: address))
    }

    /// Takes the gas for all instructions since the last time, of which the last has this price.
    @inline(__always)
    private mutating func settle(last price: UInt64 = Processor.instructionGas) -> Exit? {
        let count = (next &- settled).unsigned / 4
        let owed = count &* Processor.instructionGas &+ (price - Processor.instructionGas)
        guard owed <= gas else {
            gas = 0
            return .outOfGas
        }
        gas &-= owed
        settled = next
        return nil
    }
}

extension FixedWidthInteger {
    fileprivate var unsigned: UInt64 { UInt64(truncatingIfNeeded: self) }
    fileprivate var low: Int32 { Int32(truncatingIfNeeded: self) }
    fileprivate var unsignedLow: UInt32 { UInt32(truncatingIfNeeded: self) }

    /// Table 7.1 of the manual: a division by zero gives all ones, an overflow the dividend.
    fileprivate func quotient(by divisor: Self) -> Self {
        divisor == 0 ? ~0 : dividedReportingOverflow(by: divisor).partialValue
    }

    /// Table 7.1 of the manual: a division by zero leaves the dividend, an overflow nothing.
    fileprivate func remainder(by divisor: Self) -> Self {
        divisor == 0 ? self : remainderReportingOverflow(dividingBy: divisor).partialValue
    }
}
