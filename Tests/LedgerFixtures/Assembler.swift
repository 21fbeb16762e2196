import Chain
import Codec
import Cryptography

/// Makes the image of a contract whose methods are lists of host calls.
///
/// The contract tells methods apart by their first letter, and finishes without a result where a
/// list ends or none matches. It keeps the answer of the last host call just below `buffer`.
struct Assembler {
    enum Operand: ExpressibleByIntegerLiteral {
        case number(UInt64)
        /// A pointer to these bytes.
        case pointer([UInt8])
        /// A pointer and a count, in two registers.
        case range([UInt8])
        /// What the last host call answered.
        case answer

        /// 12 KiB of zeros.
        static let buffer: Operand = 0x2_D008

        init(integerLiteral value: UInt64) { self = .number(value) }
        static func text(_ text: String) -> Operand { .range(Array(text.utf8)) }
        static func address(_ address: Address) -> Operand { .pointer(address.encoded()) }
    }

    /// The host calls in the order of their numbers, and the first number that is none.
    enum Name: UInt32 {
        case input, finish, refuse, facts, read, write, remove, balance
        case pay, call, result, createAsset, mint, burn, emit, seal, unknown
    }

    enum Step: Sendable {
        case host(Name, [Operand])
        case word(UInt32)
        case repeating(UInt64, [Step])

        static let trap = word(0xC000_1073)
        static let spin = word(0x6F)
        static let refuse = host(.refuse, [.text("no")])

        /// Finishes with the last answer and so many bytes of the buffer.
        static func tell(_ count: UInt64 = 0) -> Step {
            host(.finish, [0x2_D000, .number(8 + count)])
        }

        static func call(
            _ contract: Address, _ method: String = "go", paying: [AssetBalance] = []
        ) -> Step {
            let input = Operand.range([UInt8(method.utf8.count)] + method.utf8)
            let list = Operand.pointer(
                paying.flatMap { Assembler.bytes($0.asset.value, $0.amount.value) })
            return host(.call, [.address(contract), input, list, .number(UInt64(paying.count))])
        }

        /// Stores so many zeros under the key "k" of table 0.
        static func store(_ count: UInt64) -> Step {
            host(.write, [0, .text("k"), .buffer, .number(count)])
        }
    }

    private var text: [UInt32] = []
    private var data: [UInt8] = []

    static func image(_ methods: [String: [Step]]) -> [UInt8] {
        var assembler = Assembler()
        assembler.text.append(0x0002_D437)  // lui s0, 0x2D
        assembler.add(.host(.input, [0x2_CFF0, 2]))
        assembler.text.append(0xFF14_4283)  // lbu t0, -15(s0)
        for (name, steps) in methods.sorted(by: { $0.key < $1.key }) {
            // li t1, letter; beq t0, t1, +8; j to the next method
            assembler.text += [UInt32(name.utf8.first ?? 0) << 20 | 0x313, 0x0062_8463, 0]
            let skip = assembler.text.count - 1
            for step in steps + [.host(.finish, [0, 0])] { assembler.add(step) }
            assembler.text[skip] = jump(words: assembler.text.count - skip)
        }
        assembler.add(.host(.finish, [0, 0]))
        return image(text: assembler.text) + assembler.data
    }

    static func image(text: [UInt32]) -> [UInt8] {
        ([0x0154_4C41, UInt32(4 * text.count)] + text).flatMap { bytes(UInt64($0)).prefix(4) }
    }

    static func bytes(_ numbers: UInt64...) -> [UInt8] {
        numbers.map(\.littleEndian).withUnsafeBytes { Array($0) }
    }

    private mutating func add(_ step: Step) {
        switch step {
        case .word(let word): text.append(word)
        case .host(let name, let operands):
            var register: UInt32 = 10
            for operand in operands {
                switch operand {
                case .number(let value): load(value, into: register)
                case .pointer(let bytes): load(place(bytes), into: register)
                case .range(let bytes):
                    load(place(bytes), into: register)
                    register += 1
                    load(UInt64(bytes.count), into: register)
                case .answer: text.append(0x4_3003 | register << 7)  // ld register, 0(s0)
                }
                register += 1
            }
            // li a7, number; ecall; sd a0, 0(s0)
            text += [name.rawValue << 20 | 0x893, 0x73, 0x00A4_3023]
        case .repeating(let count, let steps):
            load(count, into: 9)
            let start = text.count
            for step in steps { add(step) }
            // addi s1, s1, -1; beqz s1, +8; j to the start
            text += [0xFFF4_8493, 0x0004_8463, Self.jump(words: start - text.count - 2)]
        }
    }

    /// Every number takes a `lui` and an `ld`, so that tests can count the instructions.
    private mutating func load(_ value: UInt64, into register: UInt32) {
        let address = UInt32(place(Self.bytes(value)))
        text.append((address + 0x800) & ~0xFFF | register << 7 | 0x37)
        text.append(address << 20 | register << 15 | register << 7 | 0x3003)
    }

    private mutating func place(_ bytes: [UInt8]) -> UInt64 {
        defer { data += bytes }
        return 0x2_8000 + UInt64(data.count)
    }

    private static func jump(words: Int) -> UInt32 {
        let bits = UInt32(truncatingIfNeeded: 4 * words)
        return bits & 0x800F_F000 | (bits & 0x7FE) << 20 | (bits & 0x800) << 9 | 0x6F
    }
}
