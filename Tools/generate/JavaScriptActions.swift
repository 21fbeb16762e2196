/// The JavaScript client's `actions.js`.
struct JavaScriptActions {
    let module: JavaScriptModule

    var text: String {
        let (schema, all) = (module.schema, module.schema.actions)
        let rules = schema.all(.rule).filter { $0.attributes["js"] != nil }
            .map { "  \($0.name): \($0.attributes["since", default: ""])," }
        let (proposed, signed) = (all.filter(\.isProposalAction), all.filter(\.isAccountAction))
        let body = """
            /** @typedef {\(schema.all(.trait).map { "'\($0.name)'" }.joined(separator: " | "))} \
            Trait */
            /** @typedef {{since?: number, permission?: string, renamed?: Record<string, string>} \
            & {[trait in Trait]?: 1}} Traits */
            /** @typedef {Record<string, [number[], Record<string, Function>, Traits?]>} Table */

            /** The first protocol version of each rule. */
            export const RULES = {
            \(rules.lines)
            };

            /** @type {Table} */
            export const PROPOSAL_ACTIONS = {
            \(proposed.map { row($0, tags: $0.proposalTags) }.lines)
            };

            /** @type {Table} what decodes inside a motion */
            export const MOTION_ACTIONS = {
            \(signed.filter { $0.name != "openMotion" }.map { row($0, tags: $0.leaf.tags) }.lines)
            };

            /** @type {Table} */
            export const ACTIONS = {
              ...MOTION_ACTIONS,
            \(signed.filter { $0.name == "openMotion" }.map { row($0, tags: $0.leaf.tags) }.lines)
            };
            """
        return module.text([body])
    }

    /// Every visitor of the web app loads the rows, so they omit what is false or the default.
    private func row(_ action: ActionRow, tags: [Int]) -> String {
        var traits = action.since == 1 ? [] : ["since: \(action.since)"]
        if let session = action.session { traits.append("permission: '\(session)'") }
        traits += action.traits.map { "\($0): 1" }
        var renamed: [String: String] = [:]
        if let names = action.leaf.member.attributes["js"]?.split(separator: " for ") {
            renamed["\(names[1])"] = "\(names[0])"
            traits.append("renamed: { \(names[1]): '\(names[0])' }")
        }
        let columns = ["\(tags)", module.object(action.leaf.member.fields, renamed: renamed)]
        return "  \(action.name): [\((columns + (traits.isEmpty ? [] : [traits.object])).list)],"
    }
}

extension ActionRow {
    var isProposalAction: Bool { places.contains("proposal") }
}
