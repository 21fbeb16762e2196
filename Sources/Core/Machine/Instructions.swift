/// The 64 instructions, named as in "The RISC-V Instruction Set Manual, Volume I" (20191213).
enum Operation: UInt8 {
    case lui, auipc, jal, jalr
    case beq, bne, blt, bge, bltu, bgeu
    case lb, lh, lw, ld, lbu, lhu, lwu, sb, sh, sw, sd
    case addi, slti, sltiu, xori, ori, andi, slli, srli, srai
    case add, sub, sll, slt, sltu, xor, srl, sra, or, and
    case addiw, slliw, srliw, sraiw, addw, subw, sllw, srlw, sraw
    case mul, mulh, mulhsu, mulhu, div, divu, rem, remu, mulw, divw, divuw, remw, remuw
    case ecall, unimp
}

/// A word of the text, with the fields that §2.2 and §2.3 of the manual give it.
struct Instruction {
    let word: UInt32

    var rd: Int { Int(word >> 7 & 31) }
    var rs1: Int { Int(word >> 15 & 31) }
    var rs2: Int { Int(word >> 20 & 31) }

    var immediate: Int64 { signed >> 20 }
    var upperImmediate: Int64 { signed & ~0xFFF }
    var storeImmediate: Int64 { immediate & ~31 | Int64(rd) }

    var branchDistance: Int {
        let low = word << 4 & 0x800 | word >> 20 & 0x7E0 | word >> 7 & 0x1E
        return Int(signed >> 19 & ~0xFFF) | Int(low)
    }

    var jumpDistance: Int {
        let low = word & 0xF_F000 | word >> 9 & 0x800 | word >> 20 & 0x7FE
        return Int(signed >> 11 & ~0xF_FFFF) | Int(low)
    }

    /// How many bytes a branch or `jal` leads ahead; nil for every other instruction.
    func distance(as operation: Operation) -> Int? {
        if operation == .jal { return jumpDistance }
        return opcode == 0x63 ? branchDistance : nil
    }

    private var signed: Int64 { Int64(Int32(bitPattern: word)) }
    private var opcode: UInt32 { word & 0x7F }
    private var funct3: Int { Int(word >> 12 & 7) }
    private var funct7: UInt32 { word >> 25 }
}

extension Instruction {
    /// The operations of one opcode, by `funct3`.
    private typealias Row = InlineArray<8, Operation?>

    private static let branches: Row = [.beq, .bne, nil, nil, .blt, .bge, .bltu, .bgeu]
    private static let loads: Row = [.lb, .lh, .lw, .ld, .lbu, .lhu, .lwu, nil]
    private static let stores: Row = [.sb, .sh, .sw, .sd, nil, nil, nil, nil]
    private static let immediates: Row = [.addi, nil, .slti, .sltiu, .xori, nil, .ori, .andi]
    private static let registers: Row = [.add, .sll, .slt, .sltu, .xor, .srl, .or, .and]
    private static let products: Row = [.mul, .mulh, .mulhsu, .mulhu, .div, .divu, .rem, .remu]
    private static let words: Row = [.addw, .sllw, nil, nil, nil, .srlw, nil, nil]
    private static let wordProducts: Row = [.mulw, nil, nil, nil, .divw, .divuw, .remw, .remuw]

    /// The operation of which the word has every fixed bit (chapter 24 of the manual).
    var operation: Operation? {
        switch (opcode, funct3, funct7) {
        case (0x03, _, _): Self.loads[funct3]
        case (0x13, 1, 0x00), (0x13, 1, 0x01): .slli
        case (0x13, 5, 0x00), (0x13, 5, 0x01): .srli
        case (0x13, 5, 0x20), (0x13, 5, 0x21): .srai
        case (0x13, _, _): Self.immediates[funct3]
        case (0x17, _, _): .auipc
        case (0x1B, 0, _): .addiw
        case (0x1B, 1, 0x00): .slliw
        case (0x1B, 5, 0x00): .srliw
        case (0x1B, 5, 0x20): .sraiw
        case (0x23, _, _): Self.stores[funct3]
        case (0x33, _, 0x00): Self.registers[funct3]
        case (0x33, _, 0x01): Self.products[funct3]
        case (0x33, 0, 0x20): .sub
        case (0x33, 5, 0x20): .sra
        case (0x37, _, _): .lui
        case (0x3B, _, 0x00): Self.words[funct3]
        case (0x3B, _, 0x01): Self.wordProducts[funct3]
        case (0x3B, 0, 0x20): .subw
        case (0x3B, 5, 0x20): .sraw
        case (0x63, _, _): Self.branches[funct3]
        case (0x67, 0, _): .jalr
        case (0x6F, _, _): .jal
        case _ where word == 0x0000_0073: .ecall
        case _ where word == 0xC000_1073: .unimp
        default: nil
        }
    }

    /// Ten bits tell valid instructions apart: five of the opcode, `funct3`, and bits 25 and 30.
    private static let keyBits: UInt32 = 0x4200_707C

    /// A number below 2,048 that differs for each pattern of `keyBits`. The product adds three
    /// shifted copies, which gathers the bits at the top in fewer steps than shifts and masks do.
    var key: Int { Int(((word & Self.keyBits) &* 0x10_8002) >> 21) }

    /// The operation for each `key`, with which the processor needs one switch for an instruction
    /// instead of three. A key that no instruction has stops the program.
    static let operations: [Operation] = {
        var operations = [Operation](repeating: .unimp, count: 2_048)
        for bits in 0..<1_024 as Range<UInt32> {
            let high = (bits & 0x380) << 5 | (bits & 1) << 25 | (bits & 2) << 29
            let instruction = Instruction(word: high | bits & 0x7C | 3)
            operations[instruction.key] = instruction.operation ?? .unimp
        }
        return operations
    }()
}
