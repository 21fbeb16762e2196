extension [UInt8] {
    /// The bytes of an even number of lower-case hexadecimal digits; nil for anything else.
    public init?(hex: String) {
        let digits = Array(hex.utf8)
        guard digits.count % 2 == 0 else { return nil }
        var bytes: [UInt8] = []
        bytes.reserveCapacity(digits.count / 2)
        for index in stride(from: 0, to: digits.count, by: 2) {
            guard let high = hexValue(digits[index]), let low = hexValue(digits[index + 1]) else {
                return nil
            }
            bytes.append(high << 4 | low)
        }
        self = bytes
    }

    /// Lower-case hexadecimal digits, two for each byte.
    public var hex: String {
        // Safe because the string has room for two digits of each byte.
        unsafe String(unsafeUninitializedCapacity: 2 * count) { digits in
            for (index, byte) in enumerated() {
                unsafe digits[2 * index] = hexDigit(byte >> 4)
                unsafe digits[2 * index + 1] = hexDigit(byte & 0x0F)
            }
            return 2 * count
        }
    }
}

private func hexDigit(_ value: UInt8) -> UInt8 {
    value + (value < 10 ? UInt8(ascii: "0") : UInt8(ascii: "a") - 10)
}

private func hexValue(_ digit: UInt8) -> UInt8? {
    switch digit {
    case UInt8(ascii: "0")...UInt8(ascii: "9"): digit - UInt8(ascii: "0")
    case UInt8(ascii: "a")...UInt8(ascii: "f"): digit - UInt8(ascii: "a") + 10
    default: nil
    }
}
