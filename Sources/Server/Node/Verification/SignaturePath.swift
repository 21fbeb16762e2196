import Cryptography

/// Whether a node verifies groups of transaction signatures with AVX-512, or why it does not.
public enum SignaturePath: Sendable {
    case avx512(SignatureLanes)
    case disabled
    case unsupported
    case failedSelfTest

    /// Executes no AVX-512 instruction if the settings forbid it, not even for the self-test.
    public init(_ configuration: NodeConfiguration) {
        if !configuration.operations.allowsAVX512 {
            self = .disabled
        } else if let lanes = SignatureLanes.tested {
            self = .avx512(lanes)
        } else {
            self = SignatureLanes.isSupported ? .failedSelfTest : .unsupported
        }
    }

    /// For the log and `doctor`.
    public var summary: String {
        switch self {
        case .avx512: "verified with AVX-512 in groups of eight transactions"
        case .disabled: "verified without AVX-512: \(OperationsSettings.avx512Key) is false"
        case .unsupported: "verified without AVX-512: this machine lacks its IFMA instructions"
        case .failedSelfTest: "verified without AVX-512: its self-test failed"
        }
    }

    /// The node still works, but its CPU or its binary is faulty.
    public var isFault: Bool {
        if case .failedSelfTest = self { true } else { false }
    }

    var lanes: KnownKeys.Lanes? {
        guard case .avx512(let lanes) = self else { return nil }
        return { signed in
            let results = lanes.areValid(signed)
            assert(results == signed.map(\.isValid), "the lanes follow the rule: \(signed)")
            return results
        }
    }
}
