import API
import Chain
import Codec
import Cryptography
import Terminal

extension Client {
    /// Throws unless proofs show that a validator's moniker can mean no other validator, which the
    /// node could have hidden from its list.
    func checkMoniker(of validator: ValidatorJSON, _ chain: ChainInfo, home: String?) async throws {
        guard let check else { return }
        let (name, own) = (validator.moniker, validator.operator.text)
        // The same text can be a key's name, an address or a consensus key.
        let address = (try? chain.address(name, home: home)).map { chain.text($0) }
        guard address != own else { return }
        var isUnique = true
        if let id = address ?? PublicKey(hex: name.lowercased())?.hex {
            isUnique = try await find(Routes.validator, id).map { $0.operator.text == own } ?? true
        }
        // Only protocol version 1 let two validators take one moniker.
        _ = try await get(Routes.upgrade)
        let history = try? RevisionHistory(decoding: await check.lastProven(.revisions) ?? [])
        guard isUnique, let history, history.version(of: .zero) != Revision.one.version else {
            throw CommandError(
                "validator.ambiguous",
                "cannot verify that `\(printable(name))` names only one validator",
                hint: "use an operator address; this node offers \(printable(own))", exit: .usage)
        }
    }
}
