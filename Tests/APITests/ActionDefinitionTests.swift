import Chain
import Codec
import Cryptography
import Foundation
import Testing

@testable import API
@testable import generate

/// Compares the schema with the JSON and the codecs, some of which are hand-written.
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
        let row = try Encodings.row(of: type)
        for tags in [row.leaf.tags, row.proposalTags] where !tags.isEmpty {
            for (body, isValid) in Encodings.of(row.leaf.member.fields) {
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
        let leaf = try Encodings.row(of: type).leaf
        let fields = Encodings.schema.flattened(leaf.member.fields)
        let encodings = fields.map { Encodings.of($0).filter(\.isValid).map(\.bytes) }
        func shown(_ parts: [[UInt8]]) throws -> NSDictionary {
            let bytes = leaf.tags.map { UInt8($0) } + parts.flatMap(\.self)
            let json = API.json(ActionJSON(try Action(decoding: bytes), Self.chain))
            return try #require(JSONSerialization.jsonObject(with: Data(json)) as? NSDictionary)
        }
        let before = try shown(encodings.map { $0[0] })
        #expect(before["type"] as? String == type.rawValue)
        for (index, field) in fields.enumerated() {
            let after = try shown(encodings.indices.map { encodings[$0][$0 == index ? 1 : 0] })
            // The API lists the `keys` and `threshold` of signers directly.
            let name = field.name == "signers" ? "keys" : field.publicName
            let values = [before, after].map { NSArray(array: [$0[name] ?? NSNull()]) }
            #expect(values[0] != values[1], "\(name) is not field \(index)")
        }
    }

    @Test(arguments: ActionSamples.all)
    func `proposals and motions do not nest`(action: Action) {
        let isMotion = action.actionType == .openMotion
        let inProposal = try? Decision(decoding: action.encoded())
        #expect((inProposal == nil) == (isMotion || action.proposalDraft != nil))
        let motion = MotionContent(committee: FakeChain.bob.address, title: "", actions: [action])
        #expect(((try? MotionContent(decoding: motion.encoded())) == nil) == isMotion)
    }

    /// JavaScript selects a motion's payments by the trait, and must get the ledger's hash.
    @Test(arguments: ActionSamples.all)
    func `exactly the actions with the payment trait are a motion's payments`(action: Action) {
        let motion = MotionContent(committee: FakeChain.bob.address, title: "", actions: [action])
        let isPayment = action.actionType.definition.traits.contains(.isPayment)
        #expect(motion.payments.count == (isPayment ? 1 : 0))
    }

    @Test func `a misplaced decision has none of its twin's permissions`() {
        let call = ContractAction.setKeeper(FakeChain.bob.address, nil)
        #expect(Action.contract(call).isAllowedInMotion)
        #expect(!Action.misplaced(.contract(call)).isAllowedInMotion)
    }
}
