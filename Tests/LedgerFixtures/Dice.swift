/// Seeded random choices (SplitMix64). A reference type, so that nested draws need no `inout`.
final class Dice {
    private var state: UInt64
    /// Replaces some draws, numbers above all, so that one seed gives variations of one choice.
    private let noise: Dice?

    init(seed: UInt64, noise: Dice? = nil) {
        (state, self.noise) = (seed, noise)
    }

    func next() -> UInt64 {
        state &+= 0x9E37_79B9_7F4A_7C15
        if let noise, noise.oneIn(10) { return noise.next() }
        var mixed = state
        mixed = (mixed ^ (mixed >> 30)) &* 0xBF58_476D_1CE4_E5B9
        mixed = (mixed ^ (mixed >> 27)) &* 0x94D0_49BB_1331_11EB
        return mixed ^ (mixed >> 31)
    }

    func below(_ bound: Int) -> Int { Int(next() % UInt64(bound)) }

    func oneIn(_ count: Int) -> Bool { below(count) == 0 }

    func pick<Element>(_ choices: [Element]) -> Element { choices[below(choices.count)] }

    /// Like `usually`, but drawn again for each variation.
    func varying<Element>(_ choices: [Element]) -> Element? { (noise ?? self).usually(choices) }

    /// Usually one of the choices; nil occasionally, and if there are none.
    func usually<Element>(_ choices: [Element]) -> Element? {
        choices.isEmpty || oneIn(16) ? nil : pick(choices)
    }

    /// Usually one of the plausible values, occasionally a boundary value.
    func number(_ plausible: UInt64...) -> UInt64 {
        let half: UInt64 = 1 << 63
        let extremes: [UInt64] = [
            0, 1, 2, 1 << 31, 1 << 32, 1 << 62, half - 1, half, UInt64.max - 1, UInt64.max,
        ]
        return varying(plausible) ?? (noise ?? self).pick(extremes)
    }

    func list<Element>(upTo count: Int, _ element: () -> Element) -> [Element] {
        oneIn(32) ? [] : (0...below(count)).map { _ in element() }
    }
}
