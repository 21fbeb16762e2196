import API
import Chain
import Codec
import Cryptography
import Foundation
import KeyTool
import Terminal

/// A transaction that collects the signatures of several keys, in one home or as a file that goes
/// from signer to signer.
struct SharedTransaction {
    private static let format = "althing-transaction-1"

    let genesisHash: Digest
    let transaction: Transaction
    /// All are valid, and each is of another key.
    private(set) var signatures: [TransactionSignature] = []

    mutating func sign(with key: borrowing SigningKey) {
        let signer = key.publicKey
        signatures.removeAll { $0.key == signer }
        let signature = key.sign(transaction.signBytes(genesisHash: genesisHash))
        signatures.append(TransactionSignature(key: signer, signature: signature))
    }

    /// The sets of keys that must sign.
    ///
    /// - Parameter candidates: the chain knows no key of an account that has never signed.
    /// - Returns: nil if such an account's key is not among them.
    func sets(_ authority: AuthorityJSON, among candidates: [PublicKey]) -> [SignerSet]? {
        let own: SignerSet? =
            switch authority {
            case .key(let key): SignerSet(key)
            case .threshold(let keys, let threshold): SignerSet(keys, threshold: threshold)
            case .unsigned, .module, .unknown:
                candidates.first { Address($0) == transaction.sender }.map { SignerSet($0) }
            }
        return own.map { [$0] + transaction.newSigners }
    }

    /// As the chain takes it; nil while signatures are missing.
    func signed(_ authority: AuthorityJSON) -> SignedTransaction? {
        let keys = signatures.map(\.key)
        guard let sets = sets(authority, among: keys),
            let chosen = SignerSet.choose(from: keys, for: sets)
        else { return nil }
        return SignedTransaction(
            transaction: transaction,
            signatures: chosen.compactMap { key in signatures.first { $0.key == key } })
    }

    /// The keys of which more have to sign.
    func missing(_ authority: AuthorityJSON) -> String {
        let keys = signatures.map(\.key)
        guard let sets = sets(authority, among: keys) else { return "the account's own key" }
        let open = sets.filter { !$0.isReached(by: keys) }.flatMap(\.keys).map(\.key)
        return Set(open).subtracting(keys).map(\.hex).sorted().joined(separator: ", ")
    }

    /// Asks the node who signs for the sender.
    func authority(_ client: Client, _ chain: ChainInfo) async throws -> AuthorityJSON {
        guard genesisHash == chain.genesisHash else {
            throw CommandError(
                "tx.wrong_chain", "the file is for the chain with the genesis \(genesisHash)",
                hint: "name a node of that chain with --node", exit: .refused)
        }
        return try await client.get(Routes.account, chain.text(transaction.sender)).authority
    }

    /// A zero before each key says that it is Ed25519.
    var text: String {
        JSON.object([
            "format": .string(Self.format), "genesisHash": .string(genesisHash.hex),
            "transaction": .string(transaction.encoded().hex),
            "signatures": .array(signatures.map { .string("00" + $0.encoded().hex) }),
        ]).compact
    }
}

extension SharedTransaction {
    /// Refuses to let a file be overwritten that has signatures of other keys than these, which
    /// the writer could not make again.
    static func checkLoss(in file: String, keeping signers: [PublicKey]) throws {
        // A reader of a pipe or a terminal would wait for ever.
        let path = URL(fileURLWithPath: file).resolvingSymlinksInPath().path
        let type = try? FileManager.default.attributesOfItem(atPath: path)[.type]
        guard file != "-", type as? FileAttributeType == .typeRegular,
            let bytes = try? GivenText.bytes(file: file, atMost: GivenText.smallBytesMax),
            let old = try? SharedTransaction(file: file, bytes),
            old.signatures.contains(where: { !signers.contains($0.key) })
        else { return }
        throw CommandError(
            "file.exists", "\(file) has signatures that others gave, which would be lost",
            hint: "name another file, or remove this one", exit: .refused)
    }

    /// Reads a file; nil if it is not of this format.
    init?(file name: String, _ bytes: [UInt8]) throws {
        guard let text = try? GivenText.decode(bytes),
            let json = try? JSON(parsing: Array(text.utf8)), json["format"]?.text == Self.format
        else { return nil }
        func hex(_ json: JSON?) -> [UInt8] { json?.text.flatMap { [UInt8](hex: $0) } ?? [] }
        let damage = CommandError(
            "tx.malformed", "\(name) was changed after it was signed, or is damaged",
            hint: "ask for the file again", exit: .usage)
        // A signer of another fee payer could be made to pay without reading of it.
        guard let hash = try? Digest(decoding: hex(json["genesisHash"])),
            let transaction = try? Transaction(decoding: hex(json["transaction"])),
            transaction.feePayer == nil, let list = json["signatures"]?.items
        else { throw damage }
        self.init(genesisHash: hash, transaction: transaction)
        for bytes in list.map(hex) {
            guard bytes.first == 0,
                let one = try? TransactionSignature(decoding: Array(bytes.dropFirst())),
                (try? Verified(
                    SignedTransaction(transaction: transaction, signatures: [one]),
                    genesisHash: hash)) != nil
            else { throw damage }
            if !signatures.contains(where: { $0.key == one.key }) { signatures.append(one) }
        }
    }
}

/// The keys of a home that a transaction needs, each opened once.
struct OpenKeys {
    private final class Key {
        let secret: SigningKey

        init(_ secret: consuming SigningKey) {
            self.secret = secret
        }
    }

    private let keys: [Key]
    private let genesisHash: Digest

    init(for plan: TransactionPlan, _ builder: TransactionBuilder) throws {
        let keystore = builder.keystore
        genesisHash = builder.chain.genesisHash
        // A damaged file of another key keeps nobody from signing.
        let entries = try ([plan.sender] + keystore.names()).compactMap { try? keystore.entry($0) }
        let own = entries.map(\.publicKey)
        let draft = SharedTransaction(genesisHash: genesisHash, transaction: plan.transaction)
        let sets = draft.sets(plan.authority, among: own) ?? []
        let needed = SignerSet.choose(from: own, for: sets) ?? sets.flatMap(\.keys).map(\.key)
        keys = try Set(needed).sorted().compactMap { key in
            guard let name = entries.first(where: { $0.publicKey == key })?.name else { return nil }
            return Key(try keystore.signingKey(named: name, password: builder.options.password))
        }
    }

    func sign(_ transaction: Transaction) -> SharedTransaction {
        var shared = SharedTransaction(genesisHash: genesisHash, transaction: transaction)
        for key in keys { shared.sign(with: key.secret) }
        return shared
    }
}
