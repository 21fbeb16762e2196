/// `StateKey`, the families of keys within it, and their kinds.
struct SwiftKeys {
    let schema: Schema

    var lines: [String] {
        let groups = schema.all(.keys)
        let families = groups.filter { $0.attributes["under"] != nil }
        let own = groups.filter { $0.attributes["under"] == nil }.flatMap(\.cases)
        let nested = families.map { (name: $0.attributes["under", default: ""], type: $0.name) }
        let root = [
            own.flatMap(declaration) + nested.map { "case \($0.name)(\($0.type))" },
            writer(
                own.flatMap(write)
                    + nested.map { "case .\($0.name)(let key): key.append(to: &writer)" }),
        ]
        let others = families.map { family in
            let indirect = family.attributes["indirect"] == nil ? "" : "indirect "
            return family.doc.comment
                + [family.cases.flatMap(declaration), writer(family.cases.flatMap(write))].spaced
                .block("public \(indirect)enum \(family.name): Hashable, Sendable")
        }
        let stateKey =
            ["/// Every key of the state (<doc:StateAndEncoding#State-keys>)."]
            + root.spaced.block("public enum StateKey: Hashable, Sendable")
        return ([stateKey] + others + [groups.flatMap(kinds).block("extension StateKeyKind")])
            .spaced
    }

    private func declaration(_ key: Case) -> [String] {
        ["/// Stores `\(key.value?.swift ?? "")`."] + key.declaration
    }

    private func writer(_ cases: [String]) -> [String] {
        cases.switching(on: "self").block("func append(to writer: inout ByteWriter)")
    }

    private func write(_ key: Case) -> [String] {
        let values = ["StateKeyKind.\(key.publicName)"] + schema.parts(of: key).map(value)
        return ["case \(key.pattern):"] + values.map { "    \($0).append(to: &writer)" }
    }

    private func value(_ part: KeyPart) -> String {
        switch part {
        case .byte(let number): return "UInt8(\(number))"
        case .field(let path, let type, let isDescending):
            var value = path.escaped
            if let choice = schema[type], choice.kind == .choice {
                let isWide = choice.attributes["key"] == "u64"
                value = isWide ? "UInt64(\(value).rawValue)" : "\(value).rawValue"
            }
            return isDescending ? "(~\(value).value)" : value
        }
    }

    private func kinds(_ group: Declaration) -> [String] {
        let module = group.attributes["module", default: ""]
        return group.cases.map {
            "public static var \($0.publicName): Self { Self(.\(module), \($0.tag)) }"
        }
    }
}
