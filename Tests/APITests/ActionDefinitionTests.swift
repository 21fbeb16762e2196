import Chain
import Codec
import Cryptography
import Foundation
import Testing

@testable import API

/// Compares the table of actions with the JSON and the hand-written codecs.
@Suite struct ActionDefinitionTests {
    private static let chain = ChainDescription(
        chainID: FakeChain().transfer().transaction.chainID, genesisHash: .zero, kind: "main",
        addressPrefix: "alth", symbol: "alt", decimals: 6, genesisTime: Timestamp(0),
        validatorCount: 1)

    @Test func `every action has a sample`() {
        let sampled = Set(ActionSamples.all.map(\.actionType))
        #expect(ActionType.allCases.filter { !sampled.contains($0) } == [])
    }

    @Test(arguments: ActionType.allCases)
    func `the decoder takes every variant at its bounds, and nothing above`(type: ActionType) throws
    {
        let definition = type.definition
        let isProposed = definition.places.contains(.proposal)
        for tags in [definition.tags] + (isProposed ? [definition.proposalTags] : []) {
            for (body, isValid) in Encodings.of(.record(definition.fields)) {
                let bytes = tags.map { UInt8($0) } + body
                let action = try? Action(decoding: bytes)
                #expect(action?.actionType == (isValid ? type : nil), "\(bytes.prefix(200))")
                #expect(action?.encoded() ?? bytes == bytes)
            }
        }
    }

    /// Fields of one type could be swapped without the decoder noticing.
    @Test(arguments: ActionType.allCases)
    func `each field has the name that the API shows`(type: ActionType) throws {
        let fields = type.definition.fields.all
        let encodings = fields.map { Encodings.of($0.type).filter(\.isValid).map(\.bytes) }
        func shown(_ parts: [[UInt8]]) throws -> NSDictionary {
            let bytes = type.definition.tags.map { UInt8($0) } + parts.flatMap(\.self)
            let json = API.json(ActionJSON(try Action(decoding: bytes), Self.chain))
            return try #require(JSONSerialization.jsonObject(with: Data(json)) as? NSDictionary)
        }
        let before = try shown(encodings.map { $0[0] })
        #expect(before["type"] as? String == type.rawValue)
        for (index, field) in fields.enumerated() {
            let after = try shown(encodings.indices.map { encodings[$0][$0 == index ? 1 : 0] })
            // The API lists the `keys` and `threshold` of signers directly.
            var name = field.name == "signers" ? "keys" : field.name
            if case .renamed(let other, _) = field.type { name = other }
            let values = [before, after].map { NSArray(array: [$0[name] ?? NSNull()]) }
            #expect(values[0] != values[1], "\(name) is not field \(index)")
        }
    }

    @Test func `a misplaced decision has none of its twin's permissions`() {
        let call = ContractAction.setKeeper(FakeChain.bob.address, nil)
        #expect(Action.contract(call).isAllowedInMotion)
        #expect(!Action.misplaced(.contract(call)).isAllowedInMotion)
    }
}

/// Encodes values from their types alone.
private enum Encodings {
    typealias Encoding = (bytes: [UInt8], isValid: Bool)

    /// The simplest valid value, then another valid one, then those at and above every bound.
    static func of(_ type: ActionFieldType) -> [Encoding] {
        switch type {
        case .u8: numbers(1)
        case .u16: numbers(2)
        case .u32: numbers(4)
        case .u64: numbers(8)
        case .address: numbers(32)
        case .fixed(let count): numbers(count)
        case .bytes(let max), .text(let max): lists(of: [([97], true)], max)
        case .optional(let type): [([0], true)] + of(type).map { ([1] + $0, $1) }
        case .list(let type, let max): lists(of: of(type), max)
        case .choice(let names): (0...names.count).map { ([UInt8($0)], $0 < names.count) }
        case .flags(let names): (0...names.count).map { ([1 << UInt8($0)], $0 < names.count) }
        case .record(let fields): records(fields.all.map { of($0.type) })
        case .variants(_, let variants):
            variants.flatMap { variant in
                of(.record(variant.fields)).map { (variant.tags.map { UInt8($0) } + $0, $1) }
            }
        case .action(let place):
            (place == .proposal ? [[41, 0], [41, 1]] : [[6, 10], [16, 2]]).map { ($0, true) }
        case .named(_, let type), .renamed(_, let type): of(type)
        }
    }

    private static func numbers(_ count: Int) -> [Encoding] {
        [2, 3].map { ([$0] + [UInt8](repeating: 0, count: count - 1), true) }
    }

    private static func lists(of items: [Encoding], _ max: Int) -> [Encoding] {
        let full = [max, max + 1].map { count -> Encoding in
            var writer = ByteWriter()
            writer.writeULEB128(UInt32(count))
            return (
                writer.bytes + repeatElement(items[0].bytes, count: count).joined(), count == max
            )
        }
        return [([0], true)] + items.map { ([1] + $0, $1) } + full
    }

    /// Varies one field at a time.
    private static func records(_ fields: [[Encoding]]) -> [Encoding] {
        let simplest = fields.map { $0[0].bytes }
        return [(simplest.flatMap(\.self), true)]
            + fields.enumerated().flatMap { index, encodings in
                encodings.dropFirst().map { bytes, isValid -> Encoding in
                    var parts = simplest
                    parts[index] = bytes
                    return (parts.flatMap(\.self), isValid)
                }
            }
    }
}
