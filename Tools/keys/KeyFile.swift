import Chain
import Cryptography
import Foundation
import Terminal

/// What is known of a key without its password.
public struct KeyEntry: Equatable, Sendable {
    public let name: String
    public let accountKey: AccountKey
    public let isEncrypted: Bool
    /// The socket of the SSH agent that holds a linked key.
    public let agent: String?

    /// Nil for a P-256 key, which has no account of its own.
    public var address: Address? { publicKey.map { Address($0) } }
    public var publicKey: PublicKey? { accountKey.ed25519 }

    /// Whether the key can sign now. Asks the agent of a linked key.
    public var isAvailable: Bool {
        guard let agent else { return true }
        return (try? SSHAgent(socket: agent).identities())?.contains { $0.key == accountKey }
            == true
    }
}

/// One key's file: JSON for people around the sealed bytes (`SealedKey`), or the seed in clear for
/// a key that protects nothing.
struct KeyFile: Equatable, JSONConvertible {
    static let version: UInt64 = 1
    /// A linked key has no secret, so earlier releases must reject its file.
    static let linkedVersion: UInt64 = 2

    /// In the default prefix; the address is the same on a chain with another one.
    let address: String
    let publicKey: String
    let encrypted: Bool
    /// Hex of a `SealedKey`, where encrypted.
    var sealed: String?
    /// Hex of the 32 bytes, where not.
    var seed: String?
    var agent: String?

    var json: JSON {
        if let agent {
            return .object([
                "agent": .string(agent), "publicKey": .string(publicKey),
                "version": .number(Self.linkedVersion),
            ])
        }
        return .object([
            "address": .string(address), "encrypted": .bool(encrypted),
            "publicKey": .string(publicKey), "sealed": sealed.map(JSON.string),
            "seed": seed.map(JSON.string), "version": .number(KeyFile.version),
        ])
    }

    init(_ key: borrowing SigningKey, password: [UInt8]?, cost: SealedKey.Cost) throws {
        publicKey = key.publicKey.hex
        address = Address(key.publicKey).text()
        encrypted = password != nil
        if let password {
            sealed = try key.withSeed { seed in
                try SealedKey(sealing: seed, password: password, cost: cost).bytes.hex
            }
        } else {
            seed = key.withSeed(\.hex)
        }
    }

    init(_ key: AccountKey, agent: String) {
        (address, publicKey, encrypted, self.agent) = ("", key.text, false, agent)
    }

    /// Reads a file and checks all that can be checked without the password.
    init(bytes: [UInt8]) throws(KeyFileError) {
        guard let text = GivenText.decode(bytes) else {
            throw .corrupt("it is not UTF-8 text; if an editor changed it, save it as UTF-8")
        }
        guard let json = try? JSON(parsing: text) else { throw .corrupt("it is not JSON") }
        func field<Value>(
            _ name: String, _ read: (JSON) -> Value?
        ) throws(KeyFileError) -> Value {
            guard let field = json[name] else { throw .corrupt("the field \(name) is missing") }
            guard let value = read(field) else { throw .corrupt("\(name) has the wrong type") }
            return value
        }
        let version = try field("version", \.integer)
        if version == Self.linkedVersion {
            (address, encrypted) = ("", false)
            publicKey = try field("publicKey", \.text)
            agent = try field("agent", \.text)
            _ = try entry(name: "")
            return
        }
        guard version == KeyFile.version else {
            throw .unsupportedVersion(Int(clamping: version))
        }
        address = try field("address", \.text)
        publicKey = try field("publicKey", \.text)
        encrypted = try field("encrypted", \.boolean)
        sealed = json["sealed"]?.text
        seed = json["seed"]?.text
        _ = try entry(name: "")
        if encrypted {
            _ = try sealedKey()
        } else {
            _ = try clearSeed()
        }
    }

    func entry(name: String) throws(KeyFileError) -> KeyEntry {
        if let agent {
            guard let key = AccountKey(text: publicKey), key.isUsable, key.kind != .passkey,
                agent.hasPrefix("/"), printable(agent) == agent
            else { throw .corrupt("publicKey or agent is invalid") }
            return KeyEntry(name: name, accountKey: key, isEncrypted: false, agent: agent)
        }
        guard let key = PublicKey(hex: publicKey) else {
            throw .corrupt("publicKey is not 64 hexadecimal digits")
        }
        guard let text = try? Bech32.decode(address), text.bytes == Address(key).bytes else {
            throw .corrupt("address does not match publicKey")
        }
        return KeyEntry(
            name: name, accountKey: .ed25519(key), isEncrypted: encrypted, agent: nil)
    }

    /// The key itself.
    ///
    /// - Parameter passwords: asked only where the key is encrypted; one of them opens it.
    func open(passwords: () throws -> [[UInt8]]) throws -> SigningKey {
        let seed: [UInt8]
        if encrypted {
            let sealed = try sealedKey()
            do {
                seed = try sealed.open(passwords: try passwords())
            } catch let error as SealedKeyError {
                throw KeyFile.error(error)
            }
        } else {
            seed = try clearSeed()
        }
        guard seed.count == 32 else { throw KeyFileError.corrupt("the seed is not 32 bytes") }
        let key = SigningKey(seed: seed)
        guard key.publicKey.hex == publicKey else {
            throw KeyFileError.corrupt("publicKey does not match the secret key")
        }
        return key
    }

    private func sealedKey() throws(KeyFileError) -> SealedKey {
        guard let bytes = sealed.flatMap({ [UInt8](hex: $0) }) else {
            throw .corrupt("sealed is missing or not hexadecimal")
        }
        do {
            return try SealedKey(bytes: bytes)
        } catch {
            throw KeyFile.error(error)
        }
    }

    private func clearSeed() throws(KeyFileError) -> [UInt8] {
        guard let bytes = seed.flatMap({ [UInt8](hex: $0) }), bytes.count == 32 else {
            throw .corrupt("seed is missing or not 64 hexadecimal digits")
        }
        return bytes
    }

    private static func error(_ error: SealedKeyError) -> KeyFileError {
        switch error {
        case .corrupt: .corrupt("sealed is modified or truncated")
        case .unsupportedVersion(let version): .unsupportedVersion(Int(version))
        case .costOutOfBounds:
            .corrupt("sealed exceeds the memory or time limit for key derivation")
        case .wrongPassword: .wrongPassword
        case .outOfMemory: .outOfMemory
        }
    }
}

/// Why a key's file does not yield the key.
enum KeyFileError: Error, Equatable {
    case corrupt(String)
    case unsupportedVersion(Int)
    case wrongPassword
    case outOfMemory
}

extension SealedKey {
    /// The secret, by the first of several passwords that opens it.
    public func open(passwords: [[UInt8]]) throws(SealedKeyError) -> [UInt8] {
        for password in passwords {
            do {
                return try open(password: password)
            } catch {
                guard error == .wrongPassword else { throw error }
            }
        }
        throw .wrongPassword
    }
}
