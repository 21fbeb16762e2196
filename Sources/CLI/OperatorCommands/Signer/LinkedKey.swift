import Cryptography
import KeyTool

/// A consensus key that an SSH agent holds for a remote signer.
struct LinkedKey: Equatable {
    static let countMax = 100
    /// Less than a node waits for its signer.
    private static let signingTime = Duration.seconds(1)

    let key: PublicKey
    /// The agent's socket.
    let agent: String

    /// Returns only a valid signature, because the signing record would repeat any other forever.
    func sign(_ message: [UInt8]) throws -> Signature {
        try SSHAgent(socket: agent).sign(message, withEd25519: key, within: Self.signingTime)
    }
}
