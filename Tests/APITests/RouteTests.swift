import Foundation
import TestScale
import Testing

@testable import API

/// Router, description and manual come from one table.
@Suite(.live, .timeLimit(.minutes(10)))
struct RouteTests {
    private typealias Object = [String: Any]

    private func description() async throws -> Object {
        var description: Object = [:]
        try await withServer(FakeChain()) { client in
            description = try await client.get("/v1/openapi.json").object
        }
        return description
    }

    @Test func `every reference of the description leads to a schema`() async throws {
        let description = try await description()
        let schemas = try #require((description["components"] as? Object)?["schemas"] as? Object)
        #expect(schemas.count > 40)
        for (name, schema) in schemas {
            #expect((schema as? Object)?.isEmpty == false, "\(name)")
        }
        var count = 0
        func visit(_ value: Any) {
            if let object = value as? Object {
                if let reference = object["$ref"] as? String {
                    let name = reference.split(separator: "/").last.map(String.init) ?? ""
                    #expect(schemas[name] != nil, "\(reference)")
                    count += 1
                }
                object.values.forEach(visit)
            }
            (value as? [Any])?.forEach(visit)
        }
        visit(description)
        #expect(count > 200)
    }

    @Test func `the schema of an intent does not require what a client may leave out`() throws {
        let book = SchemaBook()
        _ = (book.schema(of: IntentJSON.self), book.schema(of: PaymentJSON.self))
        func required(_ name: String) -> AnyJSON? {
            guard case .object(let schema)? = book.components[name] else { return nil }
            return schema["required"]
        }
        #expect(required("WrittenPayment") == ["amount", "recipient"])
        #expect(required("Payment") == ["amount", "asset", "recipient"])
    }

    @Test func `a schema has the fields of the answer, and says which are always there`()
        async throws
    {
        let book = SchemaBook()
        #expect(book.schema(of: StepJSON.self) == ["$ref": "#/components/schemas/Step"])
        guard case .object(let step)? = book.components["Step"],
            case .object(let fields)? = step["properties"]
        else {
            Issue.record("\(book.components)")
            return
        }
        #expect(Set(fields.keys).isSuperset(of: ["status", "height", "time", "timeMs", "reason"]))
        #expect(fields["height"] == ["$ref": "#/components/schemas/Number"])
        #expect(fields["code"] == ["anyOf": [["type": "string"], ["type": "null"]]])
        // A field that some holdings have, and where it may be null.
        _ = book.schema(of: HoldingJSON.self)
        guard case .object(let holding)? = book.components["Holding"],
            case .list(let required)? = holding["required"]
        else {
            Issue.record("\(book.components)")
            return
        }
        #expect(required.contains("moniker"))
        #expect(!required.contains("free"))
        let peers = book.schema(of: ReadinessJSON.Check.self)
        #expect(peers == ["$ref": "#/components/schemas/Readiness.Check"])
        #expect(
            book.components["Readiness.Check"] == [
                "type": "object", "required": ["name", "ok"],
                "properties": [
                    "name": ["type": "string"], "ok": ["type": "boolean"],
                    "reason": ["type": "string"],
                ],
            ])
    }

    @Test func `a schema of several forms has one for each, told apart by its type`() {
        let book = SchemaBook()
        _ = book.schema(of: ConditionJSON.self)
        let forms = [
            ("treasuryAtLeast", "TreasuryAtLeast", ["amount": digits, "asset": number]),
            ("heightAtMost", "HeightAtMost", ["height": number]),
            ("executed", "Executed", ["proposal": number]),
        ]
        for (type, name, fields) in forms {
            #expect(book.components["Condition." + name] == form(type, fields))
        }
        let targets = forms.map { ($0.0, AnyJSON.text("#/components/schemas/Condition." + $0.1)) }
        let union: AnyJSON = [
            "oneOf": .list(targets.map { ["$ref": $0.1] }),
            "discriminator": [
                "propertyName": "type",
                "mapping": .object(Dictionary(uniqueKeysWithValues: targets)),
            ],
        ]
        #expect(book.components["Condition"] == union)
    }

    private let digits: AnyJSON = ["type": "string", "pattern": "^[0-9]+$"]
    private let number: AnyJSON = ["$ref": "#/components/schemas/Number"]

    private func form(_ name: String, _ fields: [String: AnyJSON]) -> AnyJSON {
        let fields = fields.merging(["type": ["const": .text(name)]]) { $1 }
        return [
            "type": "object", "properties": .object(fields),
            "required": .list(fields.keys.sorted().map { .text($0) }),
        ]
    }

    @Test func `the manual has every path with what it is for`() async throws {
        let paths = try #require(try await description()["paths"] as? [String: Object])
        let page = try String(
            contentsOf: URL(fileURLWithPath: #filePath).deletingLastPathComponent()
                .appendingPathComponent("../../Sources/Manual/Developers/HTTPInterface.md"),
            encoding: .utf8)
        var rows = 0
        for (path, methods) in paths {
            for (method, value) in methods {
                let operation = try #require(value as? Object)
                let query = (operation["parameters"] as? [Object] ?? [])
                    .filter { $0["in"] as? String == "query" }
                    .compactMap { $0["name"] as? String }
                    .filter { !["limit", "cursor", "at", "proof"].contains($0) }
                let place =
                    path.replacing("{", with: ":").replacing("}", with: "")
                    + (query.isEmpty ? "" : "?" + query.map { "\($0)=" }.joined(separator: "&"))
                let summary = try #require(operation["summary"] as? String)
                let verb = method == "get" ? "" : method.uppercased() + " "
                let row = "| `\(verb)\(place)` | \(summary) |\n"
                #expect(page.contains(row), "\(row)")
                rows += 1
            }
        }
        #expect(page.components(separatedBy: "\n| `/v1").count - 1 <= rows)
    }
}
