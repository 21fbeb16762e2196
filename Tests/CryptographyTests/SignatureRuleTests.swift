import Testing

@testable import Cryptography

@Suite struct SignatureRuleTests {
    @Test func `SEC-23 this system's libsodium follows the rule`() {
        #expect(SignatureRule.violation == nil)
    }

    @Test func `SEC-23 tables follow the rule`() {
        let violation = SignatureRule.violation { key, signature in
            KeyTable(key)?.isValid(signature, for: SignatureRule.message) ?? false
        }
        #expect(violation == nil)
    }

    @Test(arguments: [("1.0.17", false), ("1.0.18", true), ("1.0.22", true), ("1.0.23", false)])
    func `only a known libsodium that follows the rule verifies`(version: String, isUsed: Bool) {
        let isReliable = SignatureRule.isReliable(sodium: version) {
            $0.isValid($1, for: SignatureRule.message)
        }
        #expect(isReliable == isUsed)
        #expect(!SignatureRule.isReliable(sodium: version) { _, _ in true })
    }

    /// Each known answer guards against one kind of libsodium that is wrong in this alone.
    @Test(arguments: SignatureRule.knownAnswers.map(\.what))
    func `SEC-23 one wrong answer is a violation that says which`(what: String) throws {
        let known = try #require(SignatureRule.knownAnswers.first { $0.what == what })
        let violation = SignatureRule.violation { key, signature in
            let isWrong = known.key == key.hex && known.signature == signature.hex
            return key.isValid(signature, for: SignatureRule.message) != isWrong
        }
        #expect(violation == "\(known.isValid ? "refuses" : "accepts") \(what)")
    }
}
