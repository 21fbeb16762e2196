import CEd25519Lanes

/// Verifies Ed25519 signatures eight at a time with AVX-512 IFMA, each by `SignatureRule`.
///
/// An instance exists only if the CPU supports the lanes and they have passed their self-test.
public struct SignatureLanes: Sendable {
    /// One pass verifies this many signatures, and costs as much if it has fewer.
    public static let width = Int(ED25519_LANE_COUNT)

    /// Whether the CPU and the operating system support AVX-512 IFMA.
    public static let isSupported = ed25519_lanes_are_supported()

    /// Nil if the lanes are not supported or fail their self-test, which runs at the first use.
    public static let tested: SignatureLanes? = {
        let lanes = SignatureLanes()
        return isSupported && passesSelfTest(lanes.areValid) ? lanes : nil
    }()

    private init() {}

    /// A result for each signature, in order. libsodium rechecks none of them here.
    public func areValid(_ signed: [SignedMessage]) -> [Bool] {
        var results: [Bool] = []
        results.reserveCapacity(signed.count)
        // The last pass ignores the lanes that it does not fill.
        var lanes = [Ed25519Lane](repeating: Ed25519Lane(), count: Self.width)
        for start in stride(from: 0, to: signed.count, by: Self.width) {
            let count = min(Self.width, signed.count - start)
            for index in 0..<count { lanes[index] = Self.lane(for: signed[start + index]) }
            // Safe because the CPU is supported, and the call only reads `width` elements.
            let bits = unsafe ed25519_lanes_verify(lanes)
            for index in 0..<count { results.append((bits >> index) & 1 == 1) }
        }
        return results
    }

    private static func lane(for signed: SignedMessage) -> Ed25519Lane {
        let (key, r, s) = (signed.key.words, signed.signature.r, signed.signature.s)
        let k = Scalar(r: r, key: key, message: signed.message).words
        return Ed25519Lane(
            key: (key.w0, key.w1, key.w2, key.w3), r: (r.w0, r.w1, r.w2, r.w3),
            s: (s.w0, s.w1, s.w2, s.w3), k: (k[0], k[1], k[2], k[3]))
    }

    /// Whether each of the rule's known answers comes out right in each lane, beside the others.
    static func passesSelfTest(_ areValid: ([SignedMessage]) -> [Bool]) -> Bool {
        let all = SignatureRule.knownAnswers
        return all.indices.allSatisfy { first in
            let group = (0..<width).map { all[(first + $0) % all.count] }
            return areValid(group.map(\.signed)) == group.map(\.isValid)
        }
    }
}
