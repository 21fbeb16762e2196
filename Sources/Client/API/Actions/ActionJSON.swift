import Chain
import Cryptography

/// What an account asks for, or what a proposal decides: both are called actions here. The subjects
/// do not show in JSON, where each action is one object with a `type`.
public indirect enum ActionJSON: Codable, Sendable {
    case account(AccountActionJSON)
    case rights(RightsActionJSON)
    case stake(StakeActionJSON)
    case token(TokenActionJSON)
    case contract(ContractActionJSON)
    case community(CommunityActionJSON)
    case committee(CommitteeActionJSON)
    case decision(DecisionJSON)
    case unknown([String: AnyJSON])

    private static let forms = [
        AccountActionJSON.CodingKeys.names, StakeActionJSON.CodingKeys.names,
        TokenActionJSON.CodingKeys.names, ContractActionJSON.CodingKeys.names,
        DecisionJSON.CodingKeys.names, RightsActionJSON.CodingKeys.names,
        CommunityActionJSON.CodingKeys.names, CommitteeActionJSON.CodingKeys.names,
    ]

    public init(from decoder: any Decoder) throws {
        let name = try decoder.formName(of: ActionJSON.forms.flatMap(\.self))
        let form = FormDecoder(base: decoder, name: name)
        self =
            switch ActionJSON.forms.firstIndex(where: { $0.contains(name) }) {
            case 0: .account(try AccountActionJSON(from: form))
            case 1: .stake(try StakeActionJSON(from: form))
            case 2: .token(try TokenActionJSON(from: form))
            case 3: .contract(try ContractActionJSON(from: form))
            case 4: .decision(try DecisionJSON(from: form))
            case 5: .rights(try RightsActionJSON(from: form))
            case 6: .community(try CommunityActionJSON(from: form))
            case 7: .committee(try CommitteeActionJSON(from: form))
            default: .unknown(try [String: AnyJSON](from: decoder))
            }
    }

    public func encode(to encoder: any Encoder) throws {
        let form = FormEncoder(base: encoder)
        switch self {
        case .account(let action): try action.encode(to: form)
        case .rights(let action): try action.encode(to: form)
        case .stake(let action): try action.encode(to: form)
        case .token(let action): try action.encode(to: form)
        case .contract(let action): try action.encode(to: form)
        case .community(let action): try action.encode(to: form)
        case .committee(let action): try action.encode(to: form)
        case .decision(let decision): try decision.encode(to: form)
        case .unknown(let fields): try fields.encode(to: encoder)
        }
    }

    var proposed: ProposedJSON? {
        if case .account(let action) = self { return action.proposed }
        if case .community(let action) = self { return action.proposed }
        return nil
    }
}

extension Action {
    /// - Throws: where a value is none of this chain.
    public init(_ json: ActionJSON, _ chain: ChainDescription) throws(IntentProblem) {
        switch json {
        case .account(let action): self = try action.value(chain)
        case .rights(let action): self = .account(try action.value(chain))
        case .stake(let action): self = .staking(try action.value(chain))
        case .token(let action): self = .token(try action.value(chain))
        case .contract(let action): self = .contract(try action.value(chain))
        case .community(let action): self = .community(try action.value(chain))
        case .committee(let action): self = .committee(try action.value(chain))
        case .decision(let decision): self = .misplaced(try decision.value(chain))
        case .unknown(let fields):
            throw IntentProblem("type", "unknown action `\(fields["type"]?.plain ?? "")`")
        }
    }
}

extension Decision {
    /// The decision that an object of JSON stands for.
    public init(fields: [String: AnyJSON], _ chain: ChainDescription) throws(IntentProblem) {
        try self.init(readIntent(json(fields)) as ActionJSON, chain)
    }

    init(_ json: ActionJSON, _ chain: ChainDescription) throws(IntentProblem) {
        switch json {
        case .decision(let decision): self = try decision.value(chain)
        case .contract(let action): self = .contract(try action.value(chain))
        case .account(.submitProposal), .account(.proposeWithDocuments), .community(.propose),
            .community(.reviseProposal):
            throw IntentProblem("type", "a proposal cannot submit another proposal")
        case .committee(.openMotion): throw IntentProblem("type", "a proposal cannot open a motion")
        case .account, .rights, .stake, .token, .community, .committee, .unknown:
            self = .misplaced(try Action(json, chain))
        }
    }
}

extension ChainDescription {
    /// An account of this chain.
    func address(_ json: AddressJSON, _ place: String) throws(IntentProblem) -> Address {
        do {
            return try Address(text: json.text, prefix: addressPrefix)
        } catch {
            throw IntentProblem(
                place,
                "invalid address: expected the prefix \(addressPrefix)1 and a valid checksum")
        }
    }
}

extension Name {
    func known(_ place: String) throws(IntentProblem) -> Value {
        guard let value else { throw IntentProblem(place, "`\(text)` is not \(Self.form)") }
        return value
    }
}
