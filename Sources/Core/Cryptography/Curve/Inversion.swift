/// The inverse of a number modulo p by Bernstein and Yang's division steps ("Fast constant-time gcd
/// computation and modular inversion", 2019), in the form of libsecp256k1's `modinv64_var`: four
/// times as fast as a power.
///
/// A step makes of an odd f and a g either (f, g/2) or (f, (g ± f)/2), or (g, (g − f)/2), so that g
/// comes to 0 and f to ±1. What 56 steps do depends on the lowest 56 bits alone, and is done to the
/// whole numbers at once. Beside them go d and e, with d·x = f and e·x = g modulo p, both times
/// 2^56 for each round that was made.
struct Inversion {
    /// Five limbs of 56 bits, of which the last has the sign.
    private typealias Whole = InlineArray<5, Int64>

    /// What 56 steps do: 2^56·f' = u·f + v·g and 2^56·g' = q·f + r·g.
    private struct Steps {
        var u: UInt64 = 1
        var v: UInt64 = 0
        var q: UInt64 = 0
        var r: UInt64 = 1
    }

    /// 741 steps are enough for any number below 2^256 (the paper's theorem 11.2).
    private static let roundsMax = 14
    /// 2^(−56·i).
    private static let scales: [Field] = {
        let scale = Field(Words32(1 << 56, 0, 0, 0)).power
        return (0..<roundsMax).reduce(into: [.one]) { $0.append($0[$1] * scale) }
    }()

    private var f: Whole = [-19, 0, 0, 0, 1 << 31]
    private var g: Whole
    private var d = Field.zero
    private var e = Field.one
    /// How far f is behind g in steps.
    private var lag: Int64 = -1

    /// 0 for 0.
    static func inverse(of x: Field) -> Field {
        var inversion = Inversion(x.words)
        var round = 0
        repeat {
            inversion.advance()
            round += 1
        } while !inversion.isAtEnd && round < roundsMax
        let inverse = inversion.d * scales[round]
        return inversion.f[4] < 0 ? .zero - inverse : inverse
    }

    private var isAtEnd: Bool { g[0] | g[1] | g[2] | g[3] | g[4] == 0 }

    private init(_ words: Words32) {
        let mask: UInt64 = 1 << 56 - 1
        g = [
            Int64(words.w0 & mask),
            Int64((words.w0 >> 56 | words.w1 << 8) & mask),
            Int64((words.w1 >> 48 | words.w2 << 16) & mask),
            Int64((words.w2 >> 40 | words.w3 << 24) & mask),
            Int64(words.w3 >> 32),
        ]
    }

    private mutating func advance() {
        let steps = steps()
        let (u, v) = (Int64(bitPattern: steps.u), Int64(bitPattern: steps.v))
        let (q, r) = (Int64(bitPattern: steps.q), Int64(bitPattern: steps.r))
        (f, g) = (Inversion.sum(u, f, v, g), Inversion.sum(q, f, r, g))
        (d, e) = (Field.sum(u, d, v, e), Field.sum(q, d, r, e))
    }

    /// Makes 56 steps with the lowest bits of f and g.
    private mutating func steps() -> Steps {
        var steps = Steps()
        var f = UInt64(bitPattern: f[0])
        var g = UInt64(bitPattern: g[0])
        var left: Int64 = 56
        while true {
            // Halves g as long as it is even.
            let zeros = Int64((g | .max << left).trailingZeroBitCount)
            g >>= zeros
            steps.u <<= zeros
            steps.v <<= zeros
            lag -= zeros
            left -= zeros
            guard left > 0 else { return steps }
            if lag < 0 {
                lag = -lag
                (f, g) = (g, 0 &- f)
                (steps.u, steps.q) = (steps.q, 0 &- steps.u)
                (steps.v, steps.r) = (steps.r, 0 &- steps.v)
            }
            // Adds the multiple of f that makes up to 6 bits of g zero, but none beyond the next
            // exchange: f·(f² − 2) is −1/f modulo 64.
            let mask = UInt64.max >> (64 - min(lag + 1, left)) & 63
            let factor = f &* g &* (f &* f &- 2) & mask
            g = g &+ f &* factor
            steps.q = steps.q &+ steps.u &* factor
            steps.r = steps.r &+ steps.v &* factor
        }
    }

    /// (u·x + v·y)/2^56, which leaves no remainder.
    private static func sum(_ u: Int64, _ x: Whole, _ v: Int64, _ y: Whole) -> Whole {
        var result = Whole(repeating: 0)
        var carry = Int128(u) &* Int128(x[0]) &+ Int128(v) &* Int128(y[0])
        for index in 1..<5 {
            carry = carry >> 56 &+ Int128(u) &* Int128(x[index]) &+ Int128(v) &* Int128(y[index])
            result[index - 1] = Int64(truncatingIfNeeded: carry) & (1 << 56 - 1)
        }
        result[4] = Int64(truncatingIfNeeded: carry >> 56)
        return result
    }
}
