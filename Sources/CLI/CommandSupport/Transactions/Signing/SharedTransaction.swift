import API
import AlthingClient
import Chain
import Codec
import Cryptography
import Foundation
import Terminal

/// A transaction that collects the signatures of several keys, in one home or as a file that goes
/// from signer to signer (<doc:CLIReference#Transaction-files>).
package struct SharedTransaction {
    private static let format = "althing-transaction-1"
    private static let fileBytesMax = 256 << 10

    package let genesisHash: Digest
    package let transaction: Transaction
    /// All are valid, and each is of another key.
    package private(set) var signatures: [TransactionSignature] = []
    /// What its file had besides, in words.
    package private(set) var invalid: [String] = []

    package var keys: [AccountKey] { signatures.map(\.key) }

    package mutating func sign(with signer: any TransactionSigner) async throws {
        add([try await signer.sign(transaction, genesisHash: genesisHash)])
    }

    /// Keeps them in the order of their keys, so that a file does not tell who combined it.
    package mutating func add(_ valid: [TransactionSignature]) {
        for one in valid where !keys.contains(one.key) { signatures.append(one) }
        signatures.sort { $0.key < $1.key }
    }

    package mutating func keep(_ keys: [AccountKey]) {
        signatures.removeAll { !keys.contains($0.key) }
    }

    /// As the chain takes it; nil while signatures are missing.
    package func signed(_ parties: Parties) -> SignedTransaction? {
        parties.choose(from: keys, for: transaction).map { chosen in
            SignedTransaction(
                transaction: transaction,
                signatures: chosen.compactMap { key in signatures.first { $0.key == key } })
        }
    }

    package func signed(by signers: SignerSet) -> SignedTransaction? {
        signed(Parties(sender: signers))
    }

    /// Asks the node who has to sign.
    package func parties(_ client: Client, _ chain: ChainInfo) async throws -> Parties {
        guard genesisHash == chain.genesisHash else {
            throw CommandError(
                "tx.wrong_chain", "the file is for the chain with genesis hash \(genesisHash)",
                hint: "select a node on that chain with --node", exit: .refused)
        }
        var parties = try await Parties(of: transaction, client, chain)
        if transaction.acceptedInvitation != nil {
            // No route finds an invitation by its number, but its key has signed the file.
            let own = parties.counting(keys, for: transaction)
            parties.payer = keys.first { !own.contains($0) }.map { SignerSet($0) }
        }
        return parties
    }

    package var text: String {
        JSON.object([
            "format": .string(Self.format), "genesisHash": .string(genesisHash.hex),
            "transaction": .string(transaction.encoded().hex),
            "signatures": .array(signatures.map { .string($0.encoded().hex) }),
        ]).compact
    }
}

extension SharedTransaction {
    package init(genesisHash: Digest, _ transaction: Transaction) {
        self.init(genesisHash: genesisHash, transaction: transaction)
    }

    /// Refuses to let a file be overwritten that has signatures of other keys than these, which
    /// the writer could not make again.
    ///
    /// - Parameter transaction: where the writer has no keys, but only their signatures of this.
    /// - Parameter sparesOthers: whether a file of another kind is kept as well.
    package static func checkLoss(
        in file: String, keeping signers: [AccountKey], of transaction: Transaction? = nil,
        sparesOthers: Bool = false
    ) throws {
        // A reader of a pipe or a terminal would wait for ever.
        let path = URL(fileURLWithPath: file).resolvingSymlinksInPath().path
        let facts = try? FileManager.default.attributesOfItem(atPath: path)
        guard file != "-", facts?[.type] as? FileAttributeType == .typeRegular else { return }
        guard let old = try? SharedTransaction(file: file) else {
            let text = try? GivenText.read(file: file)
            let lines = (text ?? "").split(separator: "\n")
            let isSigned = lines.allSatisfy {
                (try? SignedTransaction(decoding: [UInt8](hex: String($0)) ?? [])) != nil
            }
            guard sparesOthers || text == nil || !isSigned, facts?[.size] as? UInt64 != 0 else {
                return
            }
            throw CommandError(
                "file.exists", "\(file) already exists and is not a transaction file",
                hint: "choose another file name, or remove the file", exit: .refused)
        }
        let isOther = old.transaction != transaction ?? old.transaction
        guard !old.keys.isEmpty, isOther || !old.keys.allSatisfy(signers.contains) else { return }
        throw CommandError(
            "file.exists", "overwriting \(file) would discard other signers' signatures",
            hint: "choose another file name, or remove the file", exit: .refused)
    }

    /// Reads a file that has to be of this format.
    package init(file: String) throws {
        let bytes = try GivenText.bytes(file: file, atMost: Self.fileBytesMax)
        guard let shared = try SharedTransaction(file: file, bytes) else {
            throw CommandError(
                "tx.malformed", "\(file) is not a file from --save",
                hint: "for a file from --write-to, use the command `tx status` or `tx submit`",
                exit: .usage)
        }
        self = shared
    }

    /// Nil for other text, and for a signed transaction in binary form.
    package init?(file name: String, _ bytes: [UInt8]) throws {
        guard (try? SignedTransaction(decoding: bytes)) == nil else { return nil }
        let text = try GivenText.text(of: bytes, name)
        guard let json = try? JSON(parsing: Array(text.utf8)), json["format"]?.text == Self.format
        else {
            guard text.contains(Self.format) else { return nil }
            throw CommandError(
                "tx.malformed", "\(name) is truncated or has extra content",
                hint: "ask the sender to resend it as an attachment", exit: .usage)
        }
        func hex(_ json: JSON?) -> [UInt8] {
            json?.text.flatMap { [UInt8](hex: $0.trimmingInvisible.lowercased()) } ?? []
        }
        // What the program cannot read to the last byte, it cannot show, and so does not sign.
        guard let hash = try? Digest(decoding: hex(json["genesisHash"])),
            let transaction = try? Transaction(decoding: hex(json["transaction"])),
            transaction.newSigners.allSatisfy(\.isWellFormed), let list = json["signatures"]?.items
        else {
            throw CommandError(
                "tx.malformed", "\(name) is corrupt or contains an unsupported action",
                hint: "ask for the file again, or install a newer release", exit: .usage)
        }
        self.init(genesisHash: hash, transaction: transaction)
        let message = transaction.signBytes(genesisHash: hash)
        for (index, bytes) in list.map(hex).enumerated() {
            let one = try? TransactionSignature(decoding: bytes)
            if let one, one.isValid(for: message) {
                add([one])
            } else {
                invalid.append("signature \(index + 1)" + (one.map { " (\($0.key.text))" } ?? ""))
            }
        }
    }

    /// Who adds a signature would else believe that the others have agreed to these bytes.
    package func checkIsWhole(_ file: String) throws {
        guard let first = invalid.first else { return }
        throw CommandError(
            "tx.malformed",
            "\(file) is corrupt or was modified after signing: \(first) is not valid",
            hint: "ask for the file again, or remove invalid signatures with `tx combine`",
            exit: .usage)
    }
}
