import Chain
import Codec
import Cryptography
import Harness

/// A contract that is slow in one way, for as many rounds as its argument says.
///
/// In each round `s0` points at 12 KiB of memory that begin with the round's number and the call's
/// salt, `s1` holds that number, `s2` and `s3` hold large numbers, and `sp` points at the data.
struct GasProgram {
    let name: String
    let round: [UInt32]
    var data: [UInt8] = []
    /// Programs with events must stay below the limit of a transaction.
    var roundsMax = UInt64.max

    var image: [UInt8] {
        // The method has one letter; for `init` the program finds 0 where the rounds would be.
        let start: [UInt32] =
            [0x0002_D437]  // lui s0, 0x2D
            + Self.host(0, Self.buffer - 10, 26) + [
                0x0004_3483,  // ld s1, 0(s0)
                0x9E37_79B7, 0x7B59_8993,  // li s3, a large odd number
                0x0339_8933,  // mul s2, s3, s3
                0x0004_9463, Self.jump(round.count + 4),  // bnez s1, +8; j to the end
                0x0094_3023,  // sd s1, 0(s0)
            ]
        // addi s1, s1, -1; j to the test
        let text = start + round + [0xFFF4_8493, Self.jump(-round.count - 4)] + Self.host(1, 0, 0)
        return ([0x0154_4C41, UInt32(4 * text.count)] + text).withUnsafeBytes { $0 + data }
    }

    /// - Parameter salt: gives a call other keys and recipients than the calls before it.
    static func arguments(rounds: UInt64, salt: UInt64 = 0) -> [UInt8] {
        [0, rounds.littleEndian, salt.littleEndian].withUnsafeBytes { Array($0) }
    }

    /// What a call pays, so that the program can pay out.
    static let purse = Amount(20_000_000)

    /// - Parameter deploy: makes the contracts that some of the programs call.
    static func all(deploy: (_ image: [UInt8]) -> Address) -> [GasProgram] {
        let empty = deploy(Self.empty.image)
        var deep = empty
        for _ in 2..<Limits.Contract.framesMax {
            deep = deploy(calling("link", deep, rounds: 1).image)
        }
        return ofInstructions + ofHostCalls + [
            calling("calls", empty, rounds: 0), calling("deep calls", deep, rounds: 1),
            calling("calls of a large image", deploy(large.image), rounds: 0),
        ]
    }

    static let empty = GasProgram(name: "empty rounds", round: [])
    static let additions = repeating("additions", 0x0132_82B3)
    private static let large = GasProgram(
        name: "large", round: Array(repeating: 0x13, count: 11_000),
        data: Array(repeating: 1, count: 16_384))

    /// Calls a contract for one round, or for none.
    private static func calling(_ name: String, _ contract: Address, rounds: UInt64) -> GasProgram {
        GasProgram(
            name: name, round: host(9, data, data + 32, 18, 0, 0),
            data: contract.encoded() + [1, 0x78] + arguments(rounds: rounds))
    }

    private static var ofInstructions: [GasProgram] {
        var numbers = SplitMix(seed: 1)
        // These are add, sub, xor, or, and, sll, srl, mul, addi, addiw, lui, ld, lbu, sd and sw.
        let kinds: [UInt32] = [
            0x0132_82B3, 0x4132_82B3, 0x0132_C2B3, 0x0132_E2B3, 0x0132_F2B3, 0x0132_92B3,
            0x0132_D2B3, 0x0332_82B3, 0x0012_8293, 0x0012_829B, 0x0000_12B7, 0x0001_3283,
            0x0001_4283, 0x0051_3023, 0x0051_2023,
        ]
        let mixed = (0..<15_000).map { _ in kinds[numbers.below(kinds.count)] }
        let next: UInt32 = 0x0339_0933  // mul s2, s2, s3
        return [
            empty, additions, repeating("shifts of words", 0x4132_D2BB),
            repeating("high products", 0x0329_A2B3), repeating("divisions", 0x0339_42B3),
            repeating("remainders of words", 0x0339_72BB), repeating("loads", 0x0001_3283),
            repeating("stores across pages", 0xFF21_3E23), repeating("jumps", jump(1)),
            GasProgram(name: "mixed instructions", round: mixed),
            // bltz s2, +8; nop
            repeating("unpredictable branches", next, 0x0009_4463, 0x13),
            // srli t0, s2, 63; slli t0, t0, 2; auipc t1, 0; add t0, t0, t1; jr 12(t0); nop
            repeating(
                "unpredictable jumps", next, 0x03F9_5293, 0x0022_9293, 0x317, 0x0062_82B3,
                0x00C2_8067, 0x13),
            // srai t0, s2, 48; add t0, t0, sp; sb s2, 0(t0)
            repeating("scattered stores", next, 0x4309_5293, 0x0022_82B3, 0x0122_8023),
        ]
    }

    private static var ofHostCalls: [GasProgram] {
        let token = host(11, data, 4, data, 4, 0)
        // mv a1, a0 passes the new asset to `mint`.
        let mint = [0x0005_0593] + load(buffer, into: 10) + load(1, into: 12) + host(12)
        let gold = Array("gold".utf8)
        let longReads = repeatElement(host(4, 0, 0, 0, buffer, 4_096), count: 400).joined()
        return [
            GasProgram(name: "long inputs", round: host(0, buffer, 4_096)),
            GasProgram(name: "facts", round: host(3, buffer)),
            GasProgram(name: "reads of long keys", round: host(4, 0, buffer, 128, 0, 0)),
            GasProgram(name: "long reads", round: host(5, 0, 0, 0, buffer, 4_096) + longReads),
            GasProgram(name: "new entries", round: host(5, 0, buffer, 16, 0, 0)),
            GasProgram(name: "long entries", round: host(5, 0, buffer, 128, buffer, 4_096)),
            GasProgram(name: "rewrites", round: host(5, 0, 0, 0, buffer, 8)),
            GasProgram(
                name: "removals", round: host(5, 0, buffer, 16, 0, 0) + host(6, 0, buffer, 16)),
            GasProgram(name: "balances", round: host(7, buffer, 0)),
            GasProgram(name: "payments", round: host(8, buffer, 0, 10_000), roundsMax: 2_000),
            GasProgram(name: "tokens", round: token, data: gold),
            GasProgram(name: "minted tokens", round: token + mint, data: gold),
            GasProgram(name: "empty events", round: host(14, 0, 0, 0, 0), roundsMax: 2_000),
            GasProgram(name: "long events", round: host(14, data, 32, buffer, 1_024)),
        ]
    }

    /// The addresses that `s0` and `sp` hold.
    private static let buffer: UInt32 = 0x2_D000
    private static let data: UInt32 = 0x2_8000

    private static func repeating(_ name: String, _ words: UInt32...) -> GasProgram {
        GasProgram(name: name, round: Array(repeatElement(words, count: 500).joined()))
    }

    private static func host(_ number: UInt32, _ arguments: UInt32...) -> [UInt32] {
        zip(arguments, 10...).flatMap { load($0, into: $1) } + load(number, into: 17) + [0x73]
    }

    private static func load(_ value: UInt32, into register: UInt32) -> [UInt32] {
        let addi = value << 20 | register << 7 | 0x13
        let lui = (value + 0x800) & ~0xFFF | register << 7 | 0x37
        return value < 0x800 ? [addi] : [lui, addi | register << 15]
    }

    private static func jump(_ words: Int) -> UInt32 {
        let bits = UInt32(truncatingIfNeeded: 4 * words)
        return bits & 0x800F_F000 | (bits & 0x7FE) << 20 | (bits & 0x800) << 9 | 0x6F
    }
}
