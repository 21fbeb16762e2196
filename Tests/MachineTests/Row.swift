/// One line of the listing in chapter 24 of the RISC-V manual: the fixed bits of an instruction,
/// and what it means. Meanings compute with 128 bits, so that overflow needs no case of its own.
struct Row: Sendable {
    typealias Formula = @Sendable (Int128, Int128) -> Int128

    enum Meaning {
        case upper(isRelative: Bool)
        case jump, jumpByRegister, host, trap
        case branch(@Sendable (Int128, Int128) -> Bool)
        case load(bytes: Int, isSigned: Bool)
        case store(bytes: Int)
        case immediate(Formula)
        case registers(Formula)
        case division(Formula)
    }

    let name: String
    let mask: UInt32
    let match: UInt32
    let meaning: Meaning

    private init(_ name: String, _ mask: UInt32, _ match: UInt32, _ meaning: Meaning) {
        (self.name, self.mask, self.match, self.meaning) = (name, mask, match, meaning)
    }

    static let classes = [control, accesses, immediates, arithmetic, divisions]
    static let all = Array(classes.joined())
    private static let byOpcode = (0..<128 as Range<UInt32>).map { opcode in
        all.filter { $0.match & 127 == opcode }
    }

    static func matching(_ word: UInt32) -> Row? {
        byOpcode[Int(word & 127)].first { word & $0.mask == $0.match }
    }

    private static let control: [Row] = [
        Row("lui", 0x0000_007F, 0x0000_0037, .upper(isRelative: false)),
        Row("auipc", 0x0000_007F, 0x0000_0017, .upper(isRelative: true)),
        Row("jal", 0x0000_007F, 0x0000_006F, .jump),
        Row("jalr", 0x0000_707F, 0x0000_0067, .jumpByRegister),
        Row("beq", 0x0000_707F, 0x0000_0063, .branch { $0 == $1 }),
        Row("bne", 0x0000_707F, 0x0000_1063, .branch { $0 != $1 }),
        Row("blt", 0x0000_707F, 0x0000_4063, .branch { $0 < $1 }),
        Row("bge", 0x0000_707F, 0x0000_5063, .branch { $0 >= $1 }),
        Row("bltu", 0x0000_707F, 0x0000_6063, .branch { $0.u64 < $1.u64 }),
        Row("bgeu", 0x0000_707F, 0x0000_7063, .branch { $0.u64 >= $1.u64 }),
        Row("ecall", 0xFFFF_FFFF, 0x0000_0073, .host),
        Row("unimp", 0xFFFF_FFFF, 0xC000_1073, .trap),
    ]

    private static let accesses: [Row] = [
        Row("lb", 0x0000_707F, 0x0000_0003, .load(bytes: 1, isSigned: true)),
        Row("lh", 0x0000_707F, 0x0000_1003, .load(bytes: 2, isSigned: true)),
        Row("lw", 0x0000_707F, 0x0000_2003, .load(bytes: 4, isSigned: true)),
        Row("ld", 0x0000_707F, 0x0000_3003, .load(bytes: 8, isSigned: true)),
        Row("lbu", 0x0000_707F, 0x0000_4003, .load(bytes: 1, isSigned: false)),
        Row("lhu", 0x0000_707F, 0x0000_5003, .load(bytes: 2, isSigned: false)),
        Row("lwu", 0x0000_707F, 0x0000_6003, .load(bytes: 4, isSigned: false)),
        Row("sb", 0x0000_707F, 0x0000_0023, .store(bytes: 1)),
        Row("sh", 0x0000_707F, 0x0000_1023, .store(bytes: 2)),
        Row("sw", 0x0000_707F, 0x0000_2023, .store(bytes: 4)),
        Row("sd", 0x0000_707F, 0x0000_3023, .store(bytes: 8)),
    ]

    private static let immediates: [Row] = [
        Row("addi", 0x0000_707F, 0x0000_0013, .immediate { $0 + $1 }),
        Row("slti", 0x0000_707F, 0x0000_2013, .immediate { $0 < $1 ? 1 : 0 }),
        Row("sltiu", 0x0000_707F, 0x0000_3013, .immediate { $0.u64 < $1.u64 ? 1 : 0 }),
        Row("xori", 0x0000_707F, 0x0000_4013, .immediate { $0 ^ $1 }),
        Row("ori", 0x0000_707F, 0x0000_6013, .immediate { $0 | $1 }),
        Row("andi", 0x0000_707F, 0x0000_7013, .immediate { $0 & $1 }),
        Row("slli", 0xFC00_707F, 0x0000_1013, .immediate { $0 << $1.low(6) }),
        Row("srli", 0xFC00_707F, 0x0000_5013, .immediate { $0.u64 >> $1.low(6) }),
        Row("srai", 0xFC00_707F, 0x4000_5013, .immediate { $0 >> $1.low(6) }),
        Row("addiw", 0x0000_707F, 0x0000_001B, .immediate { ($0 + $1).s32 }),
        Row("slliw", 0xFE00_707F, 0x0000_101B, .immediate { ($0 << $1.low(5)).s32 }),
        Row("srliw", 0xFE00_707F, 0x0000_501B, .immediate { ($0.u32 >> $1.low(5)).s32 }),
        Row("sraiw", 0xFE00_707F, 0x4000_501B, .immediate { $0.s32 >> $1.low(5) }),
    ]

    private static let arithmetic: [Row] = [
        Row("add", 0xFE00_707F, 0x0000_0033, .registers { $0 + $1 }),
        Row("sub", 0xFE00_707F, 0x4000_0033, .registers { $0 - $1 }),
        Row("sll", 0xFE00_707F, 0x0000_1033, .registers { $0 << $1.low(6) }),
        Row("slt", 0xFE00_707F, 0x0000_2033, .registers { $0 < $1 ? 1 : 0 }),
        Row("sltu", 0xFE00_707F, 0x0000_3033, .registers { $0.u64 < $1.u64 ? 1 : 0 }),
        Row("xor", 0xFE00_707F, 0x0000_4033, .registers { $0 ^ $1 }),
        Row("srl", 0xFE00_707F, 0x0000_5033, .registers { $0.u64 >> $1.low(6) }),
        Row("sra", 0xFE00_707F, 0x4000_5033, .registers { $0 >> $1.low(6) }),
        Row("or", 0xFE00_707F, 0x0000_6033, .registers { $0 | $1 }),
        Row("and", 0xFE00_707F, 0x0000_7033, .registers { $0 & $1 }),
        Row("addw", 0xFE00_707F, 0x0000_003B, .registers { ($0 + $1).s32 }),
        Row("subw", 0xFE00_707F, 0x4000_003B, .registers { ($0 - $1).s32 }),
        Row("sllw", 0xFE00_707F, 0x0000_103B, .registers { ($0 << $1.low(5)).s32 }),
        Row("srlw", 0xFE00_707F, 0x0000_503B, .registers { ($0.u32 >> $1.low(5)).s32 }),
        Row("sraw", 0xFE00_707F, 0x4000_503B, .registers { $0.s32 >> $1.low(5) }),
        Row("mul", 0xFE00_707F, 0x0200_0033, .registers { $0 * $1 }),
        Row("mulh", 0xFE00_707F, 0x0200_1033, .registers { ($0 * $1) >> 64 }),
        Row("mulhsu", 0xFE00_707F, 0x0200_2033, .registers { ($0 * $1.u64) >> 64 }),
        Row("mulhu", 0xFE00_707F, 0x0200_3033, .registers { ($0.u64 &* $1.u64) >> 64 }),
        Row("mulw", 0xFE00_707F, 0x0200_003B, .registers { ($0 * $1).s32 }),
    ]

    private static let divisions: [Row] = [
        Row("div", 0xFE00_707F, 0x0200_4033, .division { $0.over($1) }),
        Row("divu", 0xFE00_707F, 0x0200_5033, .division { $0.u64.over($1.u64) }),
        Row("rem", 0xFE00_707F, 0x0200_6033, .division { $0.rest($1) }),
        Row("remu", 0xFE00_707F, 0x0200_7033, .division { $0.u64.rest($1.u64) }),
        Row("divw", 0xFE00_707F, 0x0200_403B, .division { $0.s32.over($1.s32).s32 }),
        Row("divuw", 0xFE00_707F, 0x0200_503B, .division { $0.u32.over($1.u32).s32 }),
        Row("remw", 0xFE00_707F, 0x0200_603B, .division { $0.s32.rest($1.s32).s32 }),
        Row("remuw", 0xFE00_707F, 0x0200_703B, .division { $0.u32.rest($1.u32).s32 }),
    ]
}

extension Int128 {
    var u64: Int128 { low(64) }
    var u32: Int128 { low(32) }
    var s32: Int128 { signed(32) }

    func low(_ bits: Int) -> Int128 { self & (1 << bits - 1) }

    /// The low bits, read as a number in two's complement.
    func signed(_ bits: Int) -> Int128 { 2 * low(bits - 1) - low(bits) }

    func over(_ divisor: Int128) -> Int128 { divisor == 0 ? -1 : self / divisor }
    func rest(_ divisor: Int128) -> Int128 { self - over(divisor) * divisor }
}

/// Where an instruction keeps its immediate, as figure 2.4 of the manual draws it.
struct Format {
    /// Runs of bits: where each begins in the word and in the value, and how long it is.
    let runs: [(word: Int, value: Int, count: Int)]
    let bits: Int

    static let i = Format(runs: [(20, 0, 12)], bits: 12)
    static let s = Format(runs: [(7, 0, 5), (25, 5, 7)], bits: 12)
    static let b = Format(runs: [(8, 1, 4), (25, 5, 6), (7, 11, 1), (31, 12, 1)], bits: 13)
    static let u = Format(runs: [(12, 12, 20)], bits: 32)
    static let j = Format(runs: [(21, 1, 10), (20, 11, 1), (12, 12, 8), (31, 20, 1)], bits: 21)

    func value(in word: UInt32) -> Int128 {
        var value: Int128 = 0
        for run in runs { value |= Int128(word >> run.word).low(run.count) << run.value }
        return value.signed(bits)
    }

    func field(_ value: Int) -> UInt32 {
        var word: UInt32 = 0
        for run in runs { word |= UInt32(Int128(value >> run.value).low(run.count)) << run.word }
        return word
    }
}
