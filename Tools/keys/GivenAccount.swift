import Cryptography
import Terminal

extension Keystore {
    /// The account that a person means, and the key's name if it was named by one: an address with
    /// the chain's prefix or with the one that keystores print, a public key, or the name of a key
    /// or of a contact.
    public func account(
        _ text: String, prefix: String = Address.defaultPrefix
    ) throws -> (address: Address, name: String?) {
        let word = text.trimmingInvisible
        if let address = Address(given: word, prefix: prefix) { return (address, nil) }
        // No name is as long as an address, so one is never taken for the other.
        let isLong = word.utf8.count > Keystore.nameBytesMax
        let isLike =
            isLong
            || [prefix, Address.defaultPrefix].contains { word.lowercased().hasPrefix($0 + "1") }
        guard isLike, try !names().contains(word) else {
            if try !names().contains(word), let known = try contacts.address(named: word) {
                return (known, nil)
            }
            return (try address(called: word), word)
        }
        do {
            return (try Address(text: word, prefix: prefix), nil)
        } catch {
            throw CommandError(
                "address.invalid", "`\(printable(word))` is not an address: \(error)",
                hint: "copy the full address; it starts with \(prefix)1", exit: .usage)
        }
    }

    private func address(called name: String) throws -> Address {
        let small = name.lowercased()
        if try !names().contains(name),
            let near = nearest(to: small, in: try contacts.all().map(\.name))
        {
            throw CommandError(
                "keys.not_found", "there is no key or contact \(printable(name))",
                hint: "did you mean `\(near)`?", exit: .notFound)
        }
        guard !Keystore.isName(name), Keystore.isName(small), try names().contains(small) else {
            return try address(named: name)
        }
        throw CommandError(
            "keys.not_found", "there is no key \(name) in \(folder)",
            hint: "did you mean `\(small)`?", exit: .notFound)
    }
}

extension Address {
    /// The address of a text with the chain's prefix or with the one that keystores print, or of
    /// the account that a public key has from its first day; nil for other text, and for a key that
    /// nobody could use.
    public init?(given text: String, prefix: String) {
        if let key = PublicKey(hex: text.lowercased()), key.isMainSubgroupPoint {
            self.init(key)
            return
        }
        for prefix in [prefix, Address.defaultPrefix] {
            if let address = try? Address(text: text, prefix: prefix) {
                self = address
                return
            }
        }
        return nil
    }
}
