/// The JavaScript client's `state.js`: the state keys and events marked `js`, and the records.
struct JavaScriptKeys {
    let module: JavaScriptModule
    private var schema: Schema { module.schema }

    func text() throws(SchemaError) -> String {
        var rows: [String] = []
        for group in schema.all(.keys) {
            for key in group.cases where key.attributes["js"] != nil {
                rows += try row(key, moduleNumber: schema.module(of: group) ?? 0)
            }
        }
        let events = schema.leaves(of: "Event").filter { $0.member.attributes["js"] != nil }
            .map { "\($0.name): '\(hex($0.tags))'" }
        return module.text(
            ["export const keys = {"] + rows + ["};", "", "/** How each event starts. */"]
                + ["export const eventTags = \(events.object);"])
    }

    private func hex(_ bytes: [Int]) -> String {
        bytes.map { String($0 + 256, radix: 16).dropFirst() }.joined()
    }

    private func row(_ key: Case, moduleNumber: Int) throws(SchemaError) -> [String] {
        let kind = hex([moduleNumber & 255, moduleNumber >> 8, key.tag])
        var (paths, codecs) = ([String](), ["'\(kind)'", key.value.map(module.codec) ?? ""])
        for part in schema.parts(of: key) {
            guard case .field(let path, let type, let isDescending) = part,
                type != .primitive(.text),
                (schema[type]?.attributes["key"] ?? "u64") == "u64"
            else { throw SchemaError(description: "JavaScript cannot write the key \(key.name)") }
            paths.append(path)
            codecs.append(isDescending ? module.use("descending") : codec(type))
        }
        return (paths.isEmpty ? [] : ["  /** Takes \(paths.list). */"])
            + ["  \(key.publicName): \(module.use("stateKey", codecs.list)),"]
    }

    /// Keys have numbers in big-endian order, so that they sort.
    private func codec(_ type: FieldType) -> String {
        if case .optional(let type) = type { return module.use("optional", codec(type)) }
        if type == .named("StakePlace") { return module.use("stakeHolding") }
        if schema[type]?.attributes["key"] == "u64" {
            return module.use("wide", module.codec(type))
        }
        if let fields = schema[type]?.fields, !fields.isEmpty {
            return module.use("struct", fields.map { "\($0.publicName): \(codec($0.type))" }.object)
        }
        let size = schema.minimumSize(of: type)
        return [2, 4, 8].contains(size) ? module.use("bigEndian", "\(size)") : module.codec(type)
    }
}
