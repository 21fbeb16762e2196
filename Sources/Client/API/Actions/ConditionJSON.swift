import Chain

/// What must be true when a proposal is executed.
public enum ConditionJSON: Codable, Sendable {
    case treasuryAtLeast(asset: AssetID, amount: Amount)
    case heightAtMost(height: Height)
    case executed(proposal: ProposalID)
    case unknown([String: AnyJSON])

    enum CodingKeys: String, CodingKey, CaseIterable {
        case treasuryAtLeast, heightAtMost, executed, unknown = "*"
    }

    init(_ condition: ProposalCondition, _ chain: ChainDescription) {
        switch condition {
        case .treasuryAtLeast(let asset, let amount):
            self = .treasuryAtLeast(asset: asset, amount: amount)
        case .heightAtMost(let height): self = .heightAtMost(height: height)
        case .executed(let id): self = .executed(proposal: id)
        }
    }
}

extension Decoder {
    func container(
        keyedBy keys: ConditionJSON.CodingKeys.Type
    ) throws -> KeyedDecodingContainer<ConditionJSON.CodingKeys> { try form(keys) }
}

extension Encoder {
    func container(
        keyedBy keys: ConditionJSON.CodingKeys.Type
    ) -> KeyedEncodingContainer<ConditionJSON.CodingKeys> { form(keys) }
}

extension ProposalCondition {
    init(_ json: ConditionJSON, _ chain: ChainDescription) throws(IntentProblem) {
        switch json {
        case .treasuryAtLeast(let asset, let amount):
            self = .treasuryAtLeast(asset: asset, amount: amount)
        case .heightAtMost(let height): self = .heightAtMost(height)
        case .executed(let proposal): self = .executed(proposal)
        case .unknown(let fields):
            throw IntentProblem("type", "unknown condition `\(fields["type"]?.plain ?? "")`")
        }
    }
}

extension ActionSentences {
    public func condition(_ condition: ConditionJSON) -> String {
        switch condition {
        case .treasuryAtLeast(let asset, let least):
            "the treasury has at least \(amount(least, asset))"
        case .heightAtMost(let height): "it executes by block \(height)"
        case .executed(let proposal): "proposal \(proposal) was executed"
        case .unknown(let fields): raw(fields)
        }
    }
}
