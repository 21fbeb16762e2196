/// The text and the data of an image.
struct Program {
    var text: [UInt32]
    var data: [UInt8] = []

    var bytes: [UInt8] {
        Program.bytes(of: [0x0154_4C41, UInt32(4 * text.count)] + text) + data
    }

    static func bytes<Number: FixedWidthInteger>(of numbers: [Number]) -> [UInt8] {
        numbers.map(\.littleEndian).withUnsafeBytes { Array($0) }
    }
}

/// Assembles one instruction.
func word(_ name: String, rd: Int = 0, rs1: Int = 0, rs2: Int = 0, _ value: Int = 0) -> UInt32 {
    guard let row = Row.all.first(where: { $0.name == name }) else {
        preconditionFailure("a test names instructions of the listing only: \(name)")
    }
    return row.word(rd: rd, rs1: rs1, rs2: rs2, value)
}

extension Row {
    /// The instruction with those of the operands that its format has.
    func word(rd: Int, rs1: Int, rs2: Int, _ value: Int) -> UInt32 {
        let (rd, rs1, rs2) = (UInt32(rd << 7), UInt32(rs1 << 15), UInt32(rs2 << 20))
        let fields: UInt32 =
            switch meaning {
            case .upper: rd | Format.u.field(value)
            case .jump: rd | Format.j.field(value)
            case .jumpByRegister, .load, .immediate: rd | rs1 | Format.i.field(value)
            case .branch: rs1 | rs2 | Format.b.field(value)
            case .store: rs1 | rs2 | Format.s.field(value)
            case .registers, .division: rd | rs1 | rs2
            case .host, .trap: 0
            }
        return match | fields & ~mask
    }
}

/// Makes programs from a seed, by SplitMix64. Uniform words would stop at their first load or jump,
/// so it aims most addresses at memory and text, and most values at the borders of their types.
struct ProgramGenerator {
    private var state: UInt64
    private static let prologue = (0..<5).map { word("ld", rs1: 2, 8 * $0) }
    private static let length = 24

    init(seed: UInt64) {
        state = seed
    }

    mutating func next() -> UInt64 {
        state &+= 0x9E37_79B9_7F4A_7C15
        let first = (state ^ state >> 30) &* 0xBF58_476D_1CE4_E5B9
        let second = (first ^ first >> 27) &* 0x94D0_49BB_1331_11EB
        return second ^ second >> 31
    }

    mutating func below(_ count: Int) -> Int { Int(next() % UInt64(count)) }

    /// A program of one class of instructions, or of all of them.
    mutating func program() -> Program {
        let rows = below(2) == 0 ? Row.all : Row.classes[below(Row.classes.count)]
        // Three registers get numbers, the fourth an end of the memory, the fifth the entry.
        let registers = (0..<5).map { _ in below(32) }
        let values = [value(), value(), value(), below(2) == 0 ? 0x2_0000 : 0x3_0000, 0x1_0000]
        var text = zip(Self.prologue, registers).map { $0 | UInt32($1 << 7) }
        while text.count < Self.length {
            text.append(instruction(rows[below(rows.count)], at: text.count, registers))
        }
        return Program(text: text, data: Program.bytes(of: values))
    }

    private mutating func value() -> UInt64 {
        let borders: InlineArray<6, UInt64> = [0, 0, 1 << 31, 1 << 32, 1 << 63, .max << 31]
        switch below(4) {
        case 0: return next()
        case 1: return next() >> below(64)
        default: return borders[below(6)] &+ UInt64(below(3)) &- 1
        }
    }

    private mutating func instruction(_ row: Row, at index: Int, _ registers: [Int]) -> UInt32 {
        var rs1 = registers[below(3)]
        var value = Int(truncatingIfNeeded: value())
        switch row.meaning {
        case .jump, .branch: value = 4 * (below(Self.length) - index)
        case .jumpByRegister:
            if below(8) > 0 { (rs1, value) = (registers[4], below(4 * Self.length + 8) - 4) }
        case .load, .store:
            switch below(16) {
            case 0: break
            case 1, 2: (rs1, value) = (registers[3], below(18) - 9)
            case 3...7: rs1 = 2
            default: (rs1, value) = (2, below(32) - 8)
            }
        case .upper, .immediate, .registers, .division, .host, .trap: break
        }
        // Half of the results go elsewhere, so that the program does not overwrite the evidence.
        let rd = below(2) == 0 ? registers[below(3)] : below(32)
        return row.word(rd: rd, rs1: rs1, rs2: registers[below(3)], value)
    }
}
