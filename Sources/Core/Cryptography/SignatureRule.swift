import CSodium

/// Which keys and signatures are valid, for every node alike.
///
/// A signature is R and S, 32 bytes each. It is valid for the key A and the message M exactly if
/// 1. S is below L = 2^252 + 27742317777372353535851937790883648493, the main subgroup's order;
/// 2. A is the one encoding of a point of the curve, and neither A nor R has a small order;
/// 3. with k = SHA-512(R ‖ A ‖ M) mod L, the encoding of S·B − k·A is R, byte for byte.
///
/// A key on which the state depends is a point of the main subgroup as well
/// (`PublicKey.isMainSubgroupPoint`); that is this project's own answer.
///
/// Ed25519 implementations disagree on edge cases: libsodium's development version accepts
/// signatures that its releases reject, which would split the chain. So libsodium verifies only if
/// it is a release known to follow the rule. Otherwise `KeyTable` does, about a third slower.
public enum SignatureRule {
    /// A signature of `message`, and what must come out.
    struct KnownAnswer: Sendable {
        let what: String
        let key: String
        let signature: String
        let isValid: Bool
    }

    static let message = Array("vote".utf8)

    static let usesSodium = isReliable(sodium: sodiumVersion) { key, signature in
        key.sodiumAccepts(signature, for: message)
    }

    /// The known answers also catch a distribution's backport under an old version number.
    static func isReliable(sodium version: String, isValid: (PublicKey, Signature) -> Bool) -> Bool
    {
        (18...22).contains { version == "1.0.\($0)" } && violation(of: isValid) == nil
    }

    /// How the verifier in use breaks the rule; nil unless the binary was miscompiled.
    public static var violation: String? {
        violation { key, signature in key.isValid(signature, for: message) }
            .map { "signature verification \($0)" }
    }

    /// What `isValid` does against the rule with a known signature of `message`.
    static func violation(of isValid: (PublicKey, Signature) -> Bool) -> String? {
        for known in knownAnswers {
            guard let key = PublicKey(hex: known.key),
                let signature = Signature(hex: known.signature)
            else { preconditionFailure("a known answer is hexadecimal: \(known.what)") }
            guard isValid(key, signature) == known.isValid else {
                return "\(known.isValid ? "refuses" : "accepts") \(known.what)"
            }
        }
        return nil
    }

    private static var sodiumVersion: String {
        // Safe because libsodium returns a constant that ends with a zero.
        unsafe String(cString: sodium_version_string())
    }

    /// The key of the seed of 32 bytes 7.
    private static let key = "ea4a6c63e29c520abef5507b132ec5f9954776aebebe7b92421eea691446d22c"

    /// The owner of the key can make each that is refused; computed with Python's integers.
    static let knownAnswers = [
        KnownAnswer(
            what: "an ordinary signature", key: key,
            signature: "02482a30bd14ca763088948c44866e15a00c81d83031d9f1ffabdf61c56d41ea"
                + "1b3f0ae135962ee1d77ea673be50f41743482f830b9b4495a7054d876bc1a407",
            isValid: true),
        KnownAnswer(
            what: "a signature by a key outside of the main subgroup",
            key: "03b5939c1d63adf5410aaf84ecd13a066ab889514141846dbde11596ebb92dd3",
            signature: "02482a30bd14ca763088948c44866e15a00c81d83031d9f1ffabdf61c56d41ea"
                + "f7724bd4511854ae1d43c7fc0fa55d600ca2529e5b23cc61f861f6e551ed9808",
            isValid: true),
        KnownAnswer(
            what: "a signature with S + L for S", key: key,
            signature: "02482a30bd14ca763088948c44866e15a00c81d83031d9f1ffabdf61c56d41ea"
                + "0813003e50f94039ae1b9e169d4ad32c43482f830b9b4495a7054d876bc1a417",
            isValid: false),
        KnownAnswer(
            what: "a signature to whose R a point of order 2 was added", key: key,
            signature: "1af23ba94ee5821d1b1dff94d911dbfba09a2ac0abe91b311aa45c52f25ad186"
                + "7af776928deba1c47effb6ae0ba190b27f6ac857c384f05d96e8efd81117fc0f",
            isValid: false),
        KnownAnswer(
            what: "a signature to whose R a point of order 4 was added", key: key,
            signature: "b35add006c6af0d9aadedce2e3edbd1cd1361f398610f8e9315ae00fa4469f45"
                + "a45734e98f3ec07b7b12727da08f9ec1f25cdfb59d10177542d7c8bb89d3fb05",
            isValid: false),
        KnownAnswer(
            what: "a signature to whose R a point of order 8 was added", key: key,
            signature: "16ee3d6214155012941b1abc37c86a72f3105c3e7a0a3da9eea5f3841b3d86a2"
                + "57f50ff1977cef32b193ee996d20143997bb7b59381276abc6e6271dc1cb230a",
            isValid: false),
        KnownAnswer(
            what: "a signature whose R has order 1", key: key,
            signature: "0100000000000000000000000000000000000000000000000000000000000000"
                + "4910c30793bcda4b0e34ad38cc81b2f2b958111c580411ac5355c72f9fea4e07",
            isValid: false),
        KnownAnswer(
            what: "a signature by a key of order 1",
            key: "0100000000000000000000000000000000000000000000000000000000000000",
            signature: "ef4f62f8479733ad879cfaced3c89a9c39dd4fc795ef2efa1c3eafe4d729a081"
                + "3930000000000000000000000000000000000000000000000000000000000000",
            isValid: false),
    ]
}
