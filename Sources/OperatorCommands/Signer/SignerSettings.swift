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
        ])
    }
}

extension SignerSettings {
    init?(_ json: JSON) {
        func key(_ json: JSON) -> PublicKey? { json["id"]?.text.flatMap { PublicKey(hex: $0) } }
        guard let chainID = json["chainID"]?.text.flatMap({ ChainID($0) }), let id = key(json),
            let listen = json["listen"]?.text.flatMap({ NodeConfiguration.Endpoint($0) }),
            let items = json["nodes"]?.items, let active = json["active"]
        else { return nil }
        self.init(chainID: chainID, id: id, listen: listen, active: active.text)
        for item in items {
            guard let name = item["name"]?.text, let id = key(item),
                !nodes.contains(where: { $0.name == name || $0.id == id })
            else { return nil }
            nodes.append(Client(name: name, id: id))
        }
        guard active.isNull || nodes.contains(where: { $0.name == active.text }) else { return nil }
    }
}
