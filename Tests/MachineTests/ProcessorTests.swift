import Machine
import Testing

@Suite struct ProcessorTests {
    private let ecall = word("ecall")

    @Test func `a host call shows its number, arguments and place, and takes an answer`() throws {
        let text = (0..<8).map { word("addi", rd: 10 + $0, 100 + $0) }
        var processor = try start(text + [ecall, word("addi", rd: 17, rs1: 10, 1), ecall])
        var gas: UInt64 = 352
        #expect(processor.run(gas: &gas) == .host(107))
        #expect((0..<7).map(processor.argument) == Array(100..<107))
        #expect(processor.place == 0x1_0020)
        processor.answer(.max - 1)
        #expect(processor.run(gas: &gas) == .host(.max))
        #expect(gas == 0)
    }

    @Test(arguments: [
        ("lb", 1), ("lbu", 1), ("sb", 1), ("lh", 2), ("lhu", 2), ("sh", 2), ("lw", 4), ("lwu", 4),
        ("sw", 4), ("ld", 8), ("sd", 8),
    ])
    func `an access stops the program unless all its bytes are memory`(name: String, size: Int)
        throws
    {
        for address in [0x2_0000, 0x2_7FFF, 0x3_0000 - size] {
            #expect(try exit(of: name, with: address) == .host(0))
        }
        for address in [0, 0x1_0000, 0x1_FFFF, 0x3_0001 - size, 0x1_0002_0000, -1, .min, .max] {
            #expect(try exit(of: name, with: address) == .stopped(.memory, at: 0x1_0004))
        }
    }

    @Test(arguments: [0, 0xFFFC, 0x1_000A, 0x1_000C, 0x2_8000, 0x1_0001_0008, -4, .min, .max])
    func `a jump to what is no word of the text stops the program`(address: Int) throws {
        #expect(try exit(of: "jalr", with: address) == .stopped(.jump, at: 0x1_0004))
    }

    @Test func `a jump by a register ignores the lowest bit`() throws {
        #expect(try exit(of: "jalr", with: 0x1_0009) == .host(0))
    }

    @Test func `unimp stops the program`() throws {
        #expect(try exit(of: "unimp", with: 0) == .stopped(.instruction, at: 0x1_0004))
    }

    @Test func `a program does not run from its text into its data`() throws {
        var processor = try start([word("addi")], data: [0x73])
        var gas: UInt64 = 32
        #expect(processor.run(gas: &gas) == .stopped(.jump, at: 0x1_0004))
    }

    @Test(arguments: (2...15).map { ("jal", 1 << $0) } + (2...11).map { ("beq", 1 << $0) })
    func `far jumps arrive, ahead and back`(name: String, distance: Int) throws {
        var text = Array(repeating: word("unimp"), count: distance / 4 + 2)
        (text[0], text[1]) = (word(name, distance + 4), ecall)
        text[distance / 4 + 1] = word(name, -distance)
        var processor = try start(text)
        var gas: UInt64 = 128
        #expect(processor.run(gas: &gas) == .host(0))
    }

    @Test(arguments: [(-8, 4_096), (8, 4_095)])
    func `a stack or a heap that grows without end stops the program`(step: Int, rounds: UInt64)
        throws
    {
        var processor = try start([
            word("addi", rd: 2, rs1: 2, step), word("sd", rs1: 2), word("jal", -8),
        ])
        var gas = UInt64.max
        #expect(processor.run(gas: &gas) == .stopped(.memory, at: 0x1_0004))
        #expect(.max - gas == 112 * rounds + 64)
    }

    @Test(arguments: [
        ("add", 32), ("mulh", 32), ("ld", 32), ("beq", 32), ("bne", 48), ("jal", 48), ("div", 64),
        ("remuw", 64),
    ])
    func `an instruction needs its price and no more`(name: String, price: UInt64) throws {
        for given in 0...price + 32 {
            var processor = try start([word(name, rs1: 2, 4), ecall])
            var gas = given
            #expect(processor.run(gas: &gas) == (given == price + 32 ? .host(0) : .outOfGas))
            #expect(gas == 0)
        }
    }

    @Test(
        arguments: [
            (0x2_0000, 65_536, true), (0x2_FFFF, 1, true), (0, 0, true), (.max, 0, true),
            (0x2_0000, 65_537, false), (0x1_FFFF, 2, false), (0x2_FFFF, 2, false),
            (0x3_0000, 1, false), (0x1_0000, 4, false), (.max, 2, false), (0x2_0001, .max, false),
        ] as [(UInt64, UInt64, Bool)])
    func `the host reaches all of a range or none`(address: UInt64, count: UInt64, isHeld: Bool)
        throws
    {
        var processor = try start([ecall])
        let bytes = [UInt8](repeating: 7, count: Int(min(count, 70_000)))
        #expect(processor.holds(at: address, count: count) == isHeld)
        #expect(processor.write(bytes, at: address) == isHeld)
        #expect(processor.read(at: address, count: count) == (isHeld ? bytes : nil))
        let written = processor.read(at: 0x2_0000, count: 65_536)?.count { $0 == 7 }
        #expect(written == (isHeld ? bytes.count : 0))
    }

    @Test func `a copy of a processor has a memory of its own`() throws {
        let original = try start([word("sd", rs1: 2), ecall], data: [9])
        var copy = original
        var gas: UInt64 = 64
        #expect(copy.run(gas: &gas) == .host(0))
        #expect(copy.read(at: 0x2_8000, count: 1) == [0])
        #expect(original.read(at: 0x2_8000, count: 1) == [9])
    }

    @Test(arguments: ["jal", "beq"], [-4_096, -4, 2, 4, 4_094])
    func `a jump that nobody checked stops the program`(name: String, distance: Int) throws {
        let bytes = Program(text: [word(name, distance)], data: [0x73, 0, 0, 0]).bytes
        var processor = Processor(try #require(Image(stored: bytes)))
        var gas: UInt64 = 48
        #expect(processor.run(gas: &gas) == .stopped(.jump, at: 0x1_0000))
    }

    @Test func `words that nobody checked cost gas and trap nothing`() throws {
        var generator = ProgramGenerator(seed: 2)
        for _ in 0..<10_000 {
            let text = (0..<4).map { _ in UInt32(truncatingIfNeeded: generator.next()) }
            var processor = Processor(try #require(Image(stored: Program(text: text).bytes)))
            var gas: UInt64 = 1_000
            _ = processor.run(gas: &gas)
            try #require(gas <= 968, "\(text)")
        }
    }

    private func start(_ text: [UInt32], data: [Int] = []) throws -> Processor {
        Processor(try Image(checking: Program(text: text, data: Program.bytes(of: data)).bytes))
    }

    /// Runs the instruction at 0x1_0004 with this value in `rs1`, and an `ecall` after it.
    private func exit(of name: String, with value: Int) throws -> Exit {
        let text = [word("ld", rd: 5, rs1: 2), word(name, rs1: 5), ecall]
        var processor = try start(text, data: [value])
        var gas: UInt64 = 200
        return processor.run(gas: &gas)
    }
}
