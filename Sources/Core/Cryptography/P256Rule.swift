/// Known answers for P-256 and passkeys. A program asks them at its start, as it does those of
/// `SignatureRule`, so that a system may bring another release of OpenSSL, or another library.
public enum P256Rule {
    struct KnownAnswer: Sendable {
        let what: String
        var r = "ed7fa7c658f552d0e4eb258fbdb88be0a010df52eae6a5786edbad5da5427f2a"
        var s = "35cd35684f15098c54598473232a8bc3ae0e05c5e639d0c8af5fc6bc3a2edcd3"
        /// Byte 32 of a passkey's authenticator data; nil for a plain signature.
        var flags: UInt8?
        var message = [UInt8](0..<32)
        var isValid = false
    }

    /// What this system answers otherwise than the rule, or nil if it follows it.
    public static var violation: String? {
        knownAnswers.first { isValid($0) != $0.isValid }
            .map { "OpenSSL \($0.isValid ? "refuses" : "accepts") \($0.what)" }
    }

    static func isValid(_ known: KnownAnswer) -> Bool {
        guard let key = P256Key(hex: key), let signature = Signature(hex: known.r + known.s),
            let domain = [UInt8](hex: domainHash),
            let assertion = PasskeyAssertion(
                authenticatorData: domain + [known.flags ?? 0, 0, 0, 0, 0], rest: Array(rest.utf8))
        else { preconditionFailure("a known answer is hexadecimal: \(known.what)") }
        return known.flags == nil
            ? key.isValid(signature, for: known.message)
            : assertion.isValid(signature, by: key, for: known.message)
    }

    private static let key = "03cc75768485d387ece3eea0094ba33d98adb0998fc021db52eff06491440c1643"
    /// SHA-256 of `localhost`.
    private static let domainHash =
        "49960de5880e8c687434170f6476605b8fe4aeb9a28632c7995cf3ba831d9763"
    private static let rest = #","origin":"http://localhost:7070","crossOrigin":false}"#
    private static let passkeyR = "769c6e31b77d270a81afcdc8f9bc5e04cd4030e97035cbcd962a1dd002284163"
    private static let passkeyS = "0a29a506195d5d20e6a1a5e1468271ee1961a1f5bc8277d36cbb7ac2b03ec334"

    static let knownAnswers = [
        KnownAnswer(what: "an ordinary signature of P-256", isValid: true),
        KnownAnswer(
            what: "a signature of P-256 with n − s for s",
            s: "ca32ca96b0eaf674aba67b8cdcd5743c0ed8f4e7c0ddcdbc445a0406c234487e"),
        KnownAnswer(what: "a signature of P-256 with r = 0", r: Digest.zero.hex),
        KnownAnswer(what: "a signature of P-256 over other bytes", message: [UInt8](1...32)),
        KnownAnswer(
            what: "an ordinary signature of a passkey", r: passkeyR, s: passkeyS, flags: 5,
            isValid: true),
        KnownAnswer(
            what: "a passkey's signature with n − s for s", r: passkeyR,
            s: "f5d65af8e6a2a2e0195e5a1eb97d8e11a38558b7ea9526b186fe50004c24621d", flags: 5),
        KnownAnswer(
            what: "a passkey's signature of another challenge", r: passkeyR, s: passkeyS,
            flags: 5, message: [UInt8](1...32)),
        KnownAnswer(
            what: "a passkey's signature for a person who was not verified", r: passkeyR,
            s: passkeyS, flags: 1),
    ]
}
