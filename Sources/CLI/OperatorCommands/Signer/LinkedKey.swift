import Cryptography
import KeyTool
import Terminal

/// A consensus key that an SSH agent holds for a remote signer.
struct LinkedKey: Equatable {
    static let countMax = 100
    /// Less than a node waits for its signer.
    private static let signingTime = Duration.seconds(1)

    let key: PublicKey
    /// The agent's socket.
    let agent: String

    /// Why the agent does not offer the key; nil if it does.
    var problem: String? {
        do {
            let isListed = try SSHAgent(socket: agent).has(key, within: Self.signingTime)
            return isListed ? nil : "the agent at \(agent) does not have the key \(key)"
        } catch {
            return (error as? CommandError)?.message ?? "\(error)"
        }
    }

    /// Returns only a valid signature, because the signing record would repeat any other forever.
    func sign(_ message: [UInt8]) throws -> Signature {
        try SSHAgent(socket: agent).sign(message, withEd25519: key, within: Self.signingTime)
    }
}
