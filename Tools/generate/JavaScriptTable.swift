import Chain

/// The JavaScript client's `definitions.js`.
enum JavaScriptTable {
    /// The rules that the JavaScript client, the web app or the SDK depends on.
    private static var rules: KeyValuePairs<String, KeyPath<Revision, Bool>> {
        [
            "chargesBalanceDeposits": \.chargesBalanceDeposits,
            "chargesAccountRecords": \.chargesAccountRecords,
            "checksPreconditions": \.checksPreconditions,
            "countsFromExecution": \.countsFromExecution,
            "hasCommunityFeatures": \.hasCommunityFeatures,
            "paysFeesFromMaturedStake": \.paysFeesFromMaturedStake,
            "protectsValidatorSeats": \.protectsValidatorSeats,
            "reportsEveryMovement": \.reportsEveryMovement,
            "settlesCancelledVotes": \.settlesCancelledVotes,
            "stopsContractClock": \.stopsContractClock,
            "capsVotesByLockedStake": \.capsVotesByLockedStake,
            "countsStakePerPosition": \.countsStakePerPosition,
            "hasCommittees": \.hasCommittees,
            "isolatesContractPauses": \.isolatesContractPauses,
            "keepsModulesUsable": \.keepsModulesUsable,
            "refundsRaisedDeposits": \.refundsRaisedDeposits,
            "restrictsSecondCalls": \.restrictsSecondCalls,
            "skipsEndedTargets": \.skipsEndedTargets,
            "protectsCommitteeFunds": \.protectsCommitteeFunds,
            "protectsCommitteeSeats": \.protectsCommitteeSeats,
            "servesReceiptProofs": \.servesReceiptProofs,
        ]
    }

    private static let traits: KeyValuePairs<String, ActionDefinition.Traits> = [
        "isPayment": .isPayment, "createsAddress": .createsAddress,
        "hasVaryingGas": .hasVaryingGas, "managesKeys": .managesKeys,
        "namesSigners": .namesSigners, "changesRights": .changesRights, "isUrgent": .isUrgent,
    ]

    /// JSON writes these without the name of their variant, so `codec.js` has their codecs.
    private static let handWritten: Set = ["parameterValue", "position", "quantity"]

    static var text: String {
        let types = ActionType.namedTypes.filter { !handWritten.contains($0.name) }
        let versions = rules.compactMap { name, rule in
            Revision.allCases.first { $0[keyPath: rule] }.map { "  \(name): \($0.rawValue)," }
        }
        let signed = ActionType.all { $0.places != .proposal }
        let flags = (["isRepeatable"] + traits.map(\.key)).map { "'\($0)'" }
        return """
            // \(Generate.notice)

            import { address, blob, bytes, choice, fixed, flags, list, oneOf, optional, \
            \(handWritten.sorted().joined(separator: ", ")), struct, text, u16, u32, u64, u8 } \
            from './codec.js';

            /** @typedef {\(flags.joined(separator: " | "))} Trait */
            /** @typedef {{since?: number, permission?: string, renamed?: Record<string, string>} \
            & {[trait in Trait]?: 1}} Traits */
            /** @typedef {Record<string, [number[], Record<string, Function>, Traits?]>} Table */

            /** The first protocol version of each rule. */
            export const RULES = {
            \(versions.joined(separator: "\n"))
            };

            \(types.map { "export const \($0.name) = \(codec($0.type));" }.joined(separator: "\n"))

            /** @type {Table} */
            export const PROPOSAL_ACTIONS = {
            \(rows(ActionType.all { $0.places.contains(.proposal) }, tags: \.proposalTags))
            };

            /** @type {Table} what decodes inside a motion */
            const MOTION_ACTIONS = {
            \(rows(signed.filter { $0 != .openMotion }, tags: \.tags))
            };

            /** @type {Table} */
            export const ACTIONS = {
              ...MOTION_ACTIONS,
            \(rows([.openMotion], tags: \.tags))
            };

            """
    }

    private static func rows(_ types: [ActionType], tags: (ActionDefinition) -> [UInt32]) -> String
    {
        types.map { type in
            let definition = type.definition
            let columns =
                ["\(tags(definition))", object(definition.fields)] + traits(of: definition)
            return "  \(type.rawValue): [\(columns.joined(separator: ", "))],"
        }.joined(separator: "\n")
    }

    /// Every visitor of the web app loads this table, so it omits what is false or the default.
    private static func traits(of definition: ActionDefinition) -> [String] {
        var entries = definition.since == .one ? [] : ["since: \(definition.since.rawValue)"]
        if let permission = definition.permission {
            entries += ["permission: '\(permission.name)'"]
        }
        if definition.isRepeatable { entries += ["isRepeatable: 1"] }
        entries += traits.filter { definition.traits.contains($1) }.map { "\($0.key): 1" }
        let renamed = definition.fields.all.compactMap { name, type -> String? in
            if case .renamed(let other, _) = type { "\(other): '\(name)'" } else { nil }
        }
        if !renamed.isEmpty { entries += ["renamed: { \(renamed.joined(separator: ", ")) }"] }
        return entries.isEmpty ? [] : ["{ \(entries.joined(separator: ", ")) }"]
    }

    private static func object(_ fields: ActionFields) -> String {
        let entries = fields.all.map { name, type in
            codec(type) == name ? name : "\(name): \(codec(type))"
        }
        return entries.isEmpty ? "{}" : "{ \(entries.joined(separator: ", ")) }"
    }

    private static func codec(_ type: ActionFieldType) -> String {
        func quoted(_ names: [String]) -> String { names.map { "'\($0)'" }.joined(separator: ", ") }
        switch type {
        case .u8: return "u8"
        case .u16: return "u16"
        case .u32: return "u32"
        case .u64: return "u64"
        case .address: return "address"
        case .fixed(let count): return count == 32 ? "bytes" : "fixed(\(count))"
        case .bytes: return "blob"
        case .text: return "text"
        case .optional(let type): return "optional(\(codec(type)))"
        case .list(let type, _): return "list(\(codec(type)))"
        case .choice(let names): return "choice(\(quoted(names)))"
        case .flags(let names): return "flags(\(quoted(names)))"
        case .record(let fields): return "struct(\(object(fields)))"
        case .variants(let key, let variants):
            let forms = variants.map { "\($0.name): [\($0.tags), \(object($0.fields))]" }
            return "oneOf({ \(forms.joined(separator: ", ")) }, '\(key)')"
        case .action(let place):
            return "oneOf(\(place == .proposal ? "PROPOSAL_ACTIONS" : "MOTION_ACTIONS"))"
        case .named(let name, _): return name
        case .renamed(_, let type): return codec(type)
        }
    }
}
