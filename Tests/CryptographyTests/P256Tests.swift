import Codec
import Foundation
import Testing

@testable import Cryptography

@Suite struct P256Tests {
    private struct Signed: CanonicalCodable {
        let key: P256Key
        let signature: Signature
        let assertion: PasskeyAssertion

        init(from reader: inout ByteReader) throws(DecodeError) {
            (key, signature, assertion) = try reader.read()
        }

        func encode(into writer: inout ByteWriter) { writer.write(key, signature, assertion) }

        func isValid(for challenge: [UInt8]) -> Bool {
            assertion.isValid(signature, by: key, for: challenge)
        }
    }

    private func browser() throws -> [(challenge: [UInt8], bytes: [UInt8])] {
        let file = try #require(
            Bundle.module.url(
                forResource: "passkeys", withExtension: "txt", subdirectory: "Vectors"))
        return try String(contentsOf: file, encoding: .utf8).split(separator: "\n").dropFirst().map
        {
            let parts = $0.split(separator: " ").compactMap { [UInt8](hex: String($0)) }
            return (parts[0], Array(parts[1].dropFirst()))
        }
    }

    @Test func `this system gives every known answer`() {
        #expect(P256Rule.violation == nil)
        #expect(P256Rule.knownAnswers.count { $0.isValid } == 2)
    }

    @Test func `signatures of a real browser are valid, whatever it adds to the client data`()
        throws
    {
        let all = try browser().map { ($0.challenge, try Signed(decoding: $0.bytes)) }
        #expect(Set(all.map(\.1.assertion.rest.count)).count > 1)
        #expect(all.count == 12 && all.allSatisfy { $1.isValid(for: $0) })
    }

    @Test func `no bit of a passkey's signature can be changed`() throws {
        let (challenge, bytes) = try #require(try browser().first)
        for bit in 0..<8 * bytes.count {
            var changed = bytes
            changed[bit / 8] ^= 1 << (bit % 8)
            #expect((try? Signed(decoding: changed))?.isValid(for: challenge) != true, "\(bit)")
        }
    }

    /// The secret 7 signed each, computed with Python's integers, so that the flags alone are
    /// wrong.
    @Test(
        arguments: [
            (
                1,
                "ccf7a87be5ca16eac008923dab1e28b8123105aa3ccd9918705222ca5d3a7cc6"
                    + "3e150c4cf8d400996c11b90db51cdcb4cb12fe3dcdb833426c27351ff4bcc84c"
            ),
            (
                4,
                "d72f8a16dbf6fc3302de69ad5caa862fcd805af2f8a4413ec17d4eba4ae4a409"
                    + "72de8b3460e1376fb1469bd67015308375d74d6a61bb77c2d51b3ec2eec474b8"
            ),
            (
                5,
                "c135640926b5ada801257fd45c0479ec09a59b9011a7b1ca63516f87ea5cf797"
                    + "0fc7d050f63699641e4ae264a54f7db28ab2f7bcb885a55955fd07d6d1a46e30"
            ),
        ] as [(UInt8, String)])
    func `a person must have been present and verified`(flags: UInt8, hex: String) throws {
        let data = [UInt8](repeating: 0, count: 32) + [flags, 0, 0, 0, 0]
        let assertion = try #require(PasskeyAssertion(authenticatorData: data, rest: [125]))
        let key = try #require(
            P256Key(hex: "028e533b6fa0bf7b4625bb30667c01fb607ef9f8b8a80fef5b300628703187b2a3"))
        let signature = try #require(Signature(hex: hex))
        #expect(assertion.isValid(signature, by: key, for: Array(0..<32)) == (flags == 5))
    }

    @Test func `a point has one encoding`() {
        func key(_ hex: String) -> P256Key? {
            P256Key(hex: "02" + String(repeating: "0", count: 64 - hex.count) + hex)
        }
        #expect(key("5")?.isPoint == true)
        #expect(key("1")?.isPoint == false)
        // 5 + p.
        #expect(
            key("ffffffff00000001000000000000000000000001000000000000000000000004")?.isPoint
                == false)
        #expect(P256Key(hex: "04" + String(repeating: "0", count: 63) + "5") == nil)
    }

    @Test(arguments: 0..<7) func `base64url is Foundation's, without padding`(count: Int) {
        let bytes = Array([0xFB, 0xFF, 0xFE, 0, 0x3E, 0x80].prefix(count)) as [UInt8]
        let wanted = Data(bytes).base64EncodedString().replacing("+", with: "-")
            .replacing("/", with: "_").replacing("=", with: "")
        #expect(String(decoding: bytes.base64URL, as: UTF8.self) == wanted)
    }
}
