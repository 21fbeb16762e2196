import Testing

@testable import Cryptography

/// The wrapper and its self-test. Tests/EndToEnd/Signatures tests the arithmetic on any CPU.
@Suite struct SignatureLanesTests {
    @Test func `the lanes pass their self-test wherever they are supported`() {
        #expect((SignatureLanes.tested != nil) == SignatureLanes.isSupported)
    }

    @Test(
        .enabled(if: SignatureLanes.isSupported, "needs AVX-512"),
        arguments: [0, 1, 7, 8, 9, 16, 67])
    func `any number of signatures has libsodium's results, in order`(count: Int) throws {
        let lanes = try #require(SignatureLanes.tested)
        let signed = (0..<count).map { index -> SignedMessage in
            let key = SigningKey(seed: [UInt8](repeating: UInt8(index), count: 32))
            let message = [UInt8](repeating: 1, count: 5 * index)
            let signature = key.sign(index % 3 == 1 ? [2] : message)
            return SignedMessage(signature, of: message, by: key.publicKey)
        }
        let expected = (0..<count).map { $0 % 3 != 1 }
        #expect(signed.map(\.isValid) == expected)
        #expect(lanes.areValid(signed) == expected)
    }

    @Test func `a correct verifier passes the self-test`() {
        let passes = SignatureLanes.passesSelfTest { signed in signed.map(\.isValid) }
        #expect(passes)
    }

    @Test(arguments: 0..<SignatureLanes.width)
    func `one wrong answer in one lane fails the self-test`(lane: Int) {
        for known in SignatureRule.knownAnswers {
            let passes = SignatureLanes.passesSelfTest { signed in
                var results = signed.map(\.isValid)
                if signed[lane].signature.hex == known.signature { results[lane].toggle() }
                return results
            }
            #expect(!passes, "\(known.what)")
        }
    }
}
