import Chain
import Cryptography
import Node
import Terminal

/// The content of `signer.json`, which holds no secret.
struct SignerSettings: Equatable, JSONConvertible {
    struct Client: Equatable {
        let name: String
        let id: PublicKey
    }

    let chainID: ChainID
    let id: PublicKey
    var listen: NodeConfiguration.Endpoint
    var nodes: [Client] = []
    /// The name of the only node that may vote.
    var active: String?
    var failsOver = false
    var metrics: NodeConfiguration.Endpoint?
    var metricsNamespace: String?
    /// Oldest first. They follow the keys of `keys.sealed`.
    var linkedKeys: [LinkedKey] = []

    static func isNamespace(_ text: String) -> Bool {
        text.wholeMatch(of: /[a-zA-Z_][a-zA-Z0-9_]{0,63}/) != nil
    }

    var failover: String { failsOver ? "automatic" : "manual" }

    var address: String { "\(id.hex)@\(listen)" }

    func require(_ name: String) throws {
        guard !nodes.contains(where: { $0.name == name }) else { return }
        let names = nodes.map { printable($0.name) }.joined(separator: ", ")
        throw CommandError(
            "signer.unknown_node", "no node is named `\(name)`",
            hint: nodes.isEmpty ? "add one with `signer allow`" : "allowed nodes: " + names,
            exit: .notFound)
    }

    var json: JSON {
        .object([
            "chainID": .string(chainID.text), "id": .string(id.hex),
            "listen": .string(listen.description),
            "nodes": .array(
                nodes.map { .object(["name": .string($0.name), "id": .string($0.id.hex)]) }),
            "active": active.map(JSON.string) ?? .null,
            "failover": .string(failover), "metricsListen": metrics.map { .string($0.description) },
            "metricsNamespace": metricsNamespace.map(JSON.string),
            "linkedKeys": linkedKeys.isEmpty
                ? nil
                : .array(
                    linkedKeys.map {
                        .object(["key": .string($0.key.hex), "agent": .string($0.agent)])
                    }),
        ])
    }
}

extension SignerSettings {
    struct Invalid: Error {
        let cause: String
    }

    init(_ json: JSON) throws {
        func field<Value>(
            _ name: String, of object: JSON? = nil, _ form: String, _ parse: (String) -> Value?
        ) throws -> Value {
            guard let value = (object ?? json)[name]?.text.flatMap(parse) else {
                throw Invalid(cause: "`\(name)` must be \(form)")
            }
            return value
        }
        func id(of object: JSON) throws -> PublicKey {
            try field("id", of: object, "64 hexadecimal digits") { PublicKey(hex: $0) }
        }
        func isSet(_ name: String) -> Bool { json[name]?.isNull == false }

        self.init(
            chainID: try field("chainID", "a chain ID") { ChainID($0) }, id: try id(of: json),
            listen: try field("listen", "HOST:PORT") { NodeConfiguration.Endpoint($0) })
        guard let items = json["nodes"]?.items else {
            throw Invalid(cause: "`nodes` must be a list")
        }
        for item in items {
            let node = Client(
                name: try field("name", of: item, "text") { $0 }, id: try id(of: item))
            guard !nodes.contains(where: { $0.name == node.name || $0.id == node.id }) else {
                throw Invalid(cause: "the name or ID of the node `\(node.name)` appears twice")
            }
            nodes.append(node)
        }
        if json["active"]?.isNull != true {
            let names = nodes.map(\.name)
            active =
                try field("active", "a listed node or null") { names.contains($0) ? $0 : nil }
                as String
        }
        if isSet("linkedKeys") {
            guard let items = json["linkedKeys"]?.items, items.count <= LinkedKey.countMax else {
                throw Invalid(cause: "`linkedKeys` must list at most \(LinkedKey.countMax) keys")
            }
            linkedKeys = try items.map { item in
                LinkedKey(
                    key: try field("key", of: item, "64 hexadecimal digits") { PublicKey(hex: $0) },
                    agent: try field("agent", of: item, "a socket's absolute path") {
                        $0.hasPrefix("/") ? $0 : nil
                    })
            }
        }
        if isSet("failover") {
            failsOver = try field("failover", "automatic or manual") {
                ["automatic": true, "manual": false][$0]
            }
        }
        if isSet("metricsListen") {
            metrics =
                try field("metricsListen", "HOST:PORT") { NodeConfiguration.Endpoint($0) }
                as NodeConfiguration.Endpoint
        }
        if isSet("metricsNamespace") {
            metricsNamespace =
                try field("metricsNamespace", "letters, digits and _") {
                    Self.isNamespace($0) ? $0 : nil
                } as String
        }
    }
}
