import Codec

extension Asset {
    public static let decimalsMax: UInt8 = 9

    /// What is wrong with the symbol or the decimals, or nil.
    public var problem: String? {
        guard (2...Asset.symbolBytesMax).contains(symbol.utf8.count),
            let first = symbol.utf8.first, isLowercaseLetter(first),
            symbol.utf8.allSatisfy({ isLowercaseLetter($0) || isDigit($0) })
        else {
            return "the symbol must be 2 to 12 lower-case letters or digits, starting with a "
                + "letter"
        }
        guard decimals <= Asset.decimalsMax else {
            return "at most \(Asset.decimalsMax) decimals are allowed, not \(decimals)"
        }
        return nil
    }
}

func isLowercaseLetter(_ byte: UInt8) -> Bool {
    (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte)
}

func isDigit(_ byte: UInt8) -> Bool {
    (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
}
