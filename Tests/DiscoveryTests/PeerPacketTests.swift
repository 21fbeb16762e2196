import Codec
import Cryptography
import Discovery
import Testing

@Suite struct PeerPacketTests {
    private static let record = DiscoveryTests.record(1, at: place(1, 2, 3, 4), sequence: 5)
    private static let recordBytes =
        record.key.bytes + [5, 0, 0, 0, 0, 0, 0, 0] + [1, 0, 1, 2, 3, 4, 0x20, 0x68]
        + record.signature.bytes

    @Test func `a record with one IPv4 address has the 112 bytes of the manual`() {
        #expect(Self.record.encoded() == Self.recordBytes)
        #expect(Self.recordBytes.count == 112)
        let signed = Digest(.peerRecord, chain.bytes + Self.recordBytes.prefix(48))
        #expect(Self.record.key.isValid(Self.record.signature, for: signed.bytes))
    }

    @Test func `a question and an answer have the bytes of the manual`() {
        let head = Array(chain.bytes.prefix(8)) + [7, 0, 0, 0, 0, 0, 0, 0]
        #expect(question(byteCount: 21) == [1] + head + [0, 0, 0, 0])
        #expect(question(by: Self.record, byteCount: 0) == [1] + head + [1] + Self.recordBytes)
        let bytes = answer(to: question(), by: nil, telling: [Self.record], seen: place(8, 7, 6, 5))
        let seen: [UInt8] = [0, 8, 7, 6, 5, 0x20, 0x68]
        #expect(bytes == [[2], head, [0], seen, [1], Self.recordBytes].flatMap { $0 })
    }

    @Test func `a record is signed for one chain`() {
        #expect(Self.record.isSigned(for: chain))
        #expect(!Self.record.isSigned(for: .zero))
    }

    @Test(arguments: [
        question(byteCount: 1_233), question(byteCount: 30) + [1], [3] + question().dropFirst(),
        answer(to: question(), by: nil, telling: (1...9).map(peer)),
        answer(to: question(), by: nil) + [0],
    ])
    func `bytes that no node sends are refused`(bytes: [UInt8]) {
        #expect(throws: DecodeError.self) { try PeerPacket(decoding: bytes) }
    }

    @Test func `an IPv4 address has no second form`() {
        let mapped: [UInt8] = [1] + Array(repeating: 0, count: 10) + [255, 255, 1, 2, 3, 4, 0, 8]
        #expect(throws: DecodeError.invalidValue(type: "IPEndpoint")) {
            try IPEndpoint(decoding: mapped)
        }
    }
}
