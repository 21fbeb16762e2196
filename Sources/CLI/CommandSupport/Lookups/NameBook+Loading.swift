import API
import Chain
import Cryptography
import Terminal

extension NameBook {
    /// Adds the labels of all addresses in a value, in batches.
    package func loading(in value: some Encodable, _ client: Client, _ chain: ChainInfo)
        async throws -> NameBook
    {
        var book = self
        let wanted = Self.addresses(in: value, chain)
        // An impostor would copy a contact's public name, not the private one.
        let all = contacts.isSuperset(of: wanted) ? Set(wanted) : contacts.union(wanted)
        var rest = all.subtracting(labels.requested).sorted()[...]
        book.labels.requested.formUnion(rest)
        while !rest.isEmpty {
            let batch = rest.prefix(RequestLimits.labelsMax)
            let query = [("accounts", batch.joined(separator: ","))]
            book.add(try await client.unverified(Routes.labels, query: query).marked.items, chain)
            rest = rest.dropFirst(batch.count)
        }
        return book
    }

    /// Like `loading`, for output that is still correct with addresses alone.
    package func adding(in value: some Encodable, _ client: Client, _ chain: ChainInfo) async
        -> NameBook
    {
        (try? await loading(in: value, client, chain)) ?? self
    }

    /// Names each key after its own account. Any other account could list it without consent, and
    /// a replaced key must not carry its former owner's name.
    package func adding(_ signers: SignerSet?, _ client: Client, _ chain: ChainInfo) async
        -> NameBook
    {
        var book = self
        for case .ed25519(let key) in signers?.keys.map(\.key) ?? [] {
            let address = chain.text(Address(key))
            let current = try? await client.get(Routes.account, address).authority.signers
            if current?.keys.contains(where: { $0.key == .ed25519(key) }) == true {
                book.labels.owners[.ed25519(key)] = address
            }
        }
        return await book.adding(in: Array(book.labels.owners.values), client, chain)
    }

    /// Extra lines for a review, which name the accounts that it shows by address alone.
    func legend(for lines: [String], _ client: Client, _ chain: ChainInfo) async -> [Line] {
        let bare = Self.addresses(in: lines, chain).filter { address in
            lines.contains { $0.contains(address) && !$0.contains(address + ")") }
                && long(address) == address
        }
        let book = await adding(in: bare, client, chain)
        return bare.filter(book.labels.has).map { .field("account", book.short($0)) }
    }

    private static func addresses(in value: some Encodable, _ chain: ChainInfo) -> [String] {
        let start = Array((chain.prefix + "1").utf8)
        let words = API.json(value).split {
            !(0x61...0x7A).contains($0) && !(0x30...0x39).contains($0)
        }
        return Set(words.filter { $0.starts(with: start) })
            .map { String(decoding: $0, as: UTF8.self) }
            .filter { (try? Address(text: $0, prefix: chain.prefix)) != nil }.sorted()
    }
}

extension ClientOptions {
    /// Scripts read no names, so they cause no request for them.
    package var showsNames: Bool { format == .table && !quiet }

    /// The names for showing a value.
    package func names(in value: some Encodable, _ client: Client, _ chain: ChainInfo) async
        -> NameBook
    {
        let local = NameBook(chain, home: home)
        return showsNames ? await local.adding(in: value, client, chain) : local
    }
}
