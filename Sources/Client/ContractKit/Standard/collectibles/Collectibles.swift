/// Mints assets of which one unit exists, so that every wallet and contract can hold them.
@main enum Collectibles: Contract {
    struct Terms: Value {
        let symbol: Text, owner: Address
        static var type: StaticString { "symbol: text, owner: address" }
    }

    /// The digest names the work itself: a text has room for a SHA-256 in hexadecimal.
    struct Piece: Value {
        let name: Text, digest: Text
        static var type: StaticString { "name: text, digest: text" }
    }

    static let terms = Global<Terms>(0)
    static let pieces = Table<Asset, Piece>(1)

    static func create(symbol: Text, owner: Address) throws(Failure) {
        // The chain would refuse a bad symbol only at the first piece, when nobody can change it.
        let letters = UInt8(ascii: "a")...UInt8(ascii: "z")
        let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
        try require(
            (2...12).contains(symbol.count) && letters.contains(symbol[0])
                && symbol.allSatisfy { letters.contains($0) || digits.contains($0) },
            "a symbol is 2 to 12 small letters or digits, a letter first")
        terms.value = Terms(symbol: symbol, owner: owner)
    }

    static func mintPiece(to recipient: Address, name: Text, digest: Text) throws(Failure) -> Asset
    {
        let terms = terms.value
        try require(caller == terms.owner, "only the owner mints")
        try require(recipient != ownAddress, "the contract cannot pay itself")
        let asset = createAsset(symbol: terms.symbol, name: name, decimals: 0)
        mint(1, asset, to: recipient)
        seal(asset)
        pieces[asset] = Piece(name: name, digest: digest)
        return asset
    }

    /// Anybody can make an asset of the same symbol and name, so a buyer asks here first.
    static func about(asset: Asset) throws(Failure) -> Piece {
        guard let piece = pieces[asset] else {
            throw Failure("the asset is not of this collection")
        }
        return piece
    }

    static func methods(_ m: inout Methods) {
        m.add("init", "symbol", "owner", create)
        m.add("mint", "to", "name", "digest", mintPiece)
        m.add("about", "asset", about)
        m.add("terms") { terms.value }
    }
}
