import CSodium

/// Keys from keys, for formats that others defined.
public enum KeyDerivation {
    /// How many keys Noise takes from one derivation.
    public enum OutputCount: Int, Sendable {
        case two = 2
        case three = 3
    }

    /// HMAC-SHA-256 (RFC 2104).
    public static func hmacSHA256(key: [UInt8], message: [UInt8]) -> [UInt8] {
        var state = crypto_auth_hmacsha256_state()
        var code = [UInt8](repeating: 0, count: crypto_auth_hmacsha256_bytes())
        // Safe because each array is passed with its length, or has the one that libsodium names.
        unsafe crypto_auth_hmacsha256_init(&state, key, key.count)
        unsafe crypto_auth_hmacsha256_update(&state, message, UInt64(message.count))
        unsafe crypto_auth_hmacsha256_final(&state, &code)
        return code
    }

    /// HMAC-SHA-512 (RFC 2104).
    public static func hmacSHA512(key: [UInt8], message: [UInt8]) -> [UInt8] {
        var state = crypto_auth_hmacsha512_state()
        var code = [UInt8](repeating: 0, count: crypto_auth_hmacsha512_bytes())
        // Safe because each array is passed with its length, or has the one that libsodium names.
        unsafe crypto_auth_hmacsha512_init(&state, key, key.count)
        unsafe crypto_auth_hmacsha512_update(&state, message, UInt64(message.count))
        unsafe crypto_auth_hmacsha512_final(&state, &code)
        return code
    }

    /// The two or three keys of 32 bytes that Noise's HKDF makes (revision 34, section 4.3).
    public static func noiseHKDF(
        chainingKey: [UInt8], input: [UInt8], outputs: OutputCount
    ) -> [[UInt8]] {
        let key = hmacSHA256(key: chainingKey, message: input)
        var result: [[UInt8]] = []
        for index in 1...outputs.rawValue {
            let previous = result.last ?? []
            result.append(hmacSHA256(key: key, message: previous + [UInt8(index)]))
        }
        return result
    }

    /// PBKDF2 with HMAC-SHA-512, its first 64 bytes (RFC 8018, section 5.2).
    ///
    /// - Precondition: at least one round.
    static func pbkdf2SHA512(password: [UInt8], salt: [UInt8], rounds: Int) -> [UInt8] {
        precondition(rounds >= 1, "a derivation has at least one round")
        let firstBlock: [UInt8] = [0, 0, 0, 1]
        var block = hmacSHA512(key: password, message: salt + firstBlock)
        var result = block
        for _ in 1..<rounds {
            block = hmacSHA512(key: password, message: block)
            for index in result.indices {
                result[index] ^= block[index]
            }
        }
        return result
    }
}
