import Codec

extension DecayFactor {
    public static let mantissaMin: UInt64 = 1 << 63
}
