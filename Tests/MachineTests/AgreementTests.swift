import Foundation
import Testing

@testable import Machine

/// The processor against the second interpreter. `ALTHING_PROGRAMS` sets how many programs run,
/// and `ALTHING_PROGRAM_SEED` the seed of the first.
@Suite struct AgreementTests {
    private static func setting(_ name: String) -> UInt64? {
        ProcessInfo.processInfo.environment[name].flatMap { UInt64($0) }
    }

    @Test func `both interpreters leave the same registers, memory and gas`() throws {
        let first = Self.setting("ALTHING_PROGRAM_SEED") ?? 0
        let count = Self.setting("ALTHING_PROGRAMS") ?? 10_000
        let differing = try (first..<first + count).first { try !agree(seed: $0) }
        #expect(differing == nil, "ALTHING_PROGRAM_SEED=\(differing ?? 0) repeats it")
    }

    @Test func `the random programs run every instruction and end in every way`() {
        var matches: Set<UInt32> = []
        var ends: Set<Exit> = []
        for seed in 0..<500 as Range<UInt64> {
            var generator = ProgramGenerator(seed: seed)
            var reference = ReferenceProcessor(generator.program(), gas: 4_000)
            switch reference.run() {
            case .host: ends.insert(.host(0))
            case .stopped(let reason, _): ends.insert(.stopped(reason, at: 0))
            case .outOfGas: ends.insert(.outOfGas)
            }
            matches.formUnion(reference.trace)
        }
        #expect(matches.count == 64)
        #expect(ends.count == 5)
    }

    @Test func `the check and the loop take every word for what the listing says`() {
        var generator = ProgramGenerator(seed: 1)
        // Every opcode, funct3 and funct7, and every neighbour of a line of the listing.
        var words = (0..<1 << 17 as Range<UInt32>).map { bits in
            let fixed = bits & 127 | (bits >> 7 & 7) << 12 | (bits >> 10) << 25
            return fixed | UInt32(generator.next() & 0x01FF_8F80)
        }
        words += Row.all.flatMap { row in (0...32).map { row.match ^ (1 << $0) } }
        let differing = words.first { word in
            let instruction = Instruction(word: word)
            guard let operation = instruction.operation else { return Row.matching(word) != nil }
            return Row.matching(word)?.name != "\(operation)"
                || Instruction.operations[instruction.key] != operation
        }
        #expect(differing == nil)
    }

    private func agree(seed: UInt64) throws -> Bool {
        var generator = ProgramGenerator(seed: seed)
        let program = generator.program()
        var gas = UInt64(generator.below(6_000))
        var processor = Processor(try Image(checking: program.bytes))
        var reference = ReferenceProcessor(program, gas: gas)
        while true {
            let exit = processor.run(gas: &gas)
            guard exit == reference.run(), gas == reference.gas,
                (0..<32).allSatisfy({ Int128(processor.registers[$0]) == reference.registers[$0] })
            else { return false }
            guard case .host = exit else { break }
            guard processor.place == reference.counter - 4 else { return false }
            let answer = generator.next()
            processor.answer(answer)
            reference.registers[10] = Int128(answer).signed(64)
        }
        // `==` compares byte by byte and would take most of the test's time.
        guard let memory = processor.read(at: 0x2_0000, count: 65_536) else { return false }
        return memcmp(memory, reference.memory, 65_536) == 0
    }
}
