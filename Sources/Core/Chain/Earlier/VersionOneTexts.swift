// Protocol version 1 stores sentences, which the API also reads back from its blocks.

import Cryptography

/// The sentences that blocks of version 1 commit to.
///
/// Under version 1 receipts, dry runs and the steps of proposals held English sentences instead of
/// reasons. They are hashed, so that a node which words one of them otherwise finds other roots in
/// the blocks of that time, and can neither check nor repeat them. That is why this type stays as
/// it is for as long as there are chains with such blocks, and why nothing new belongs in here.
/// What people read is in the target `Texts`, in `Sentences`.
public enum VersionOneTexts {
    /// The sentence for a reason, with amounts in base units and addresses in hexadecimal digits.
    static func message(of reason: Reason) -> String {
        let asset = reason.facts.lazy.compactMap { $0.value.assetOfAmount }.first
        let found = table.find(reason) { place in
            place.form == "assetOfAmounts"
                ? asset.map { "\($0)" } : reason[place.name].map(plain)
        }
        // Rules of version 1 know no other reasons than those of the table.
        return found?.text ?? ""
    }

    /// A step of a proposal had one text. Reasons that are no refusals had no code in it.
    static func step(code: String, message: String) -> String {
        steps.contains(code) ? message : code + ": " + message
    }

    private static let steps: Set = [
        "gov.quorum_missed", "gov.deposit_missed", "gov.no_place", "gov.deposit_rose",
        "gov.by_proposer", "gov.by_petition", "gov.by_proposal",
    ]

    private static func plain(_ value: FactValue) -> String {
        switch value {
        case .number(let number), .duration(let number): "\(number)"
        case .amount(let sum, _): "\(sum)"
        case .asset(let id): "\(id)"
        case .account(let address), .validator(let address): "\(address)"
        case .key(let key): "\(key)"
        case .version(let hash): "\(hash)"
        case .height(let height): "\(height)"
        case .epoch(let epoch): "\(epoch)"
        case .deadline(let time), .date(let time): "\(time)"
        // Only of commissions, in basis points.
        case .ratio(let ratio): "\(ratio.numerator)"
        case .proposal(let id): "\(id)"
        case .stream(let id): "\(id)"
        case .escrow(let id): "\(id)"
        case .setting(let value, _): "\(value)"
        case .parameter(let text), .word(let text), .text(let text): text
        }
    }
}

// Reading back: no rule needs it, and people see old refusals as they see new ones.

extension StoredReason {
    /// The reason, also if version 1 made a sentence of it; nil for a text that is none of these.
    public var told: Reason? {
        switch self {
        case .reason(let reason): reason
        case .text(let code, let message): VersionOneTexts.reason(code: code, message: message)
        }
    }
}

extension ProposalStep {
    /// The reason, also if version 1 made a sentence of it.
    public var told: Reason? { reason ?? VersionOneTexts.reason(ofStep: text) }
}

extension VersionOneTexts {
    fileprivate static func reason(code: String, message: String) -> Reason? {
        for entry in table.entries where entry.code == code {
            guard let texts = entry.sentence.facts(in: message),
                let facts = facts(of: entry.sentence.places, texts)
            else { continue }
            return Reason(code, (entry.condition.map { [$0] } ?? []) + facts)
        }
        return nil
    }

    fileprivate static func reason(ofStep text: String) -> Reason? {
        if let colon = text.firstRange(of: ": "),
            let reason = reason(
                code: String(text[..<colon.lowerBound]), message: String(text[colon.upperBound...]))
        {
            return reason
        }
        return table.entries.lazy.filter { steps.contains($0.code) }.compactMap {
            reason(code: $0.code, message: text)
        }.first
    }

    private static func facts(of places: [Sentence.Place], _ texts: [String]) -> [Fact]? {
        let given = Dictionary(zip(places.map(\.name), texts)) { first, _ in first }
        var facts: [Fact] = []
        for (place, text) in zip(places, texts) where place.form != "assetOfAmounts" {
            guard let value = value(text, place.form, given) else { return nil }
            facts.append(Fact(place.name, value))
        }
        return facts
    }

    private static func value(
        _ text: String, _ form: String, _ given: [String: String]
    ) -> FactValue? {
        let number = UInt64(text)
        let bytes = [UInt8](hex: text).flatMap { $0.count == 32 ? $0 : nil }
        return switch form {
        case "": number.map { .number($0) }
        case "amount":
            UInt128(text).map { .amount($0, of: AssetID(given["#"].flatMap { UInt64($0) } ?? 0)) }
        case "asset": number.map { .asset(AssetID($0)) }
        case "account": bytes.map { .account(Address($0)) }
        case "validator": bytes.map { .validator(Address($0)) }
        case "key": bytes.map { .key(PublicKey($0)) }
        case "version": bytes.map { .version(Digest($0)) }
        case "height": number.map { .height(Height($0)) }
        case "epoch": number.map { .epoch(Epoch($0)) }
        case "deadline": number.map { .deadline(Timestamp($0)) }
        case "date": number.map { .date(Timestamp($0)) }
        case "duration": number.map { .duration($0) }
        case "basisPoints": UInt16(text).map { .basisPoints($0) }
        case "proposal": number.map { .proposal(ProposalID($0)) }
        case "stream": number.map { .stream(StreamID($0)) }
        case "escrow": number.map { .escrow(EscrowID($0)) }
        case "parameter": ParameterID(name: text) == nil ? nil : .parameter(text)
        case "setting": setting(text).map { .setting($0, of: given["broken"] ?? "") }
        case "word": text.contains(" ") ? nil : .word(text)
        default: .text(text)
        }
    }

    private static func setting(_ text: String) -> ParameterValue? {
        let parts = text.split(separator: "/").map { UInt32($0) }
        guard parts.count == 2 else { return UInt64(text).map { .integer($0) } }
        guard let numerator = parts[0], let denominator = parts[1] else { return nil }
        return .ratio(numerator: numerator, denominator: denominator)
    }
}

extension FactValue {
    fileprivate var assetOfAmount: AssetID? {
        guard case .amount(_, let asset) = self else { return nil }
        return asset
    }
}

extension Sentence {
    /// What stands in the places of a text that has this form; nil for another text.
    fileprivate func facts(in text: String) -> [String]? {
        guard text.hasPrefix(words[0]) else { return nil }
        var rest = text.dropFirst(words[0].count)
        var facts: [String] = []
        for (index, next) in words.enumerated().dropFirst() {
            if index == words.count - 1 {
                guard rest.hasSuffix(next) else { return nil }
                facts.append(String(rest.dropLast(next.count)))
                return facts
            }
            guard let range = rest.firstRange(of: next) else { return nil }
            facts.append(String(rest[..<range.lowerBound]))
            rest = rest[range.upperBound...]
        }
        return rest.isEmpty ? facts : nil
    }
}
