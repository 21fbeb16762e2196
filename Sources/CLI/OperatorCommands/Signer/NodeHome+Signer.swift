import Chain
import Cryptography
import GenesisTool
import HomeDirectory
import Host
import Node
import Terminal

// A validator's keys, whether they are in the node's home or with its remote signer.
extension NodeHome {
    var usesRemoteSigner: Bool { (try? settings())?.operations.signer != nil }

    /// Of the readable consensus key files.
    var localPublicKeys: [PublicKey] { consensusKeys.compactMap { try? readKey($0).publicKey } }

    func checkIsNoSignerHome() throws {
        guard exists(HomeEntry.sealedKeys.path(in: path)) else { return }
        throw CommandError(
            "home.signer", "\(path) is a remote signer's home directory, not a node's",
            hint: Shell.command(["signer", "status", "--home", path]), exit: .usage)
    }

    func signerConnection(
        _ signer: NodeConfiguration.Peer, chain: ChainID
    ) throws -> SignerConnection {
        guard exists(file(of: .signerClient)) else {
            throw CommandError(
                "home.key_missing", "\(file(of: .signerClient)) is missing",
                hint: Shell.command(["signer", "connect", "\(signer)", "--node-home", path]),
                exit: .notFound)
        }
        return SignerConnection(to: signer, chain: chain, key: try readKey(.signerClient))
    }

    /// Nil without a remote signer.
    func signerStatus(on chain: ChainID? = nil) throws -> SignerStatus? {
        guard let reply = try askSigner(.status(session: nil), on: chain) else { return nil }
        guard case .status(let status) = reply else { throw Self.refusal(reply) }
        return status
    }

    /// The network key under which this node votes.
    func validatorNetworkKey(on chain: ChainID? = nil) throws -> PublicKey {
        try signerStatus(on: chain)?.networkKey ?? readKey(.network).publicKey
    }

    /// Proves possession of the consensus key or, if `rotates`, of a new one.
    func provenKey(
        for account: Address, on chain: ChainID, rotates: Bool, makesMissing: Bool = true
    ) throws -> ProvenKey {
        if let reply = try askSigner(.prove(operator: account, rotates: rotates), on: chain) {
            guard case .proof(let key) = reply else { throw Self.refusal(reply) }
            if rotates { Console.note("back up the signer again, to include the new key") }
            return key
        }
        // An exported home can never vote with a new key.
        try checkPresent()
        let key = rotates ? try nextKey() : try consensusKey(makesMissing: makesMissing)
        return ProvenKey(key, chainID: chain, operatorAddress: account)
    }

    func requireLocalSigner(otherwise hint: String) throws {
        guard usesRemoteSigner else { return }
        throw CommandError(
            "signer.remote", "\(path) uses a remote signer", hint: hint, exit: .refused)
    }

    /// - Parameter chain: nil for that of the home's genesis, which a founder does not have yet.
    private func askSigner(_ request: SignerRequest, on chain: ChainID?) throws -> SignerReply? {
        guard exists(configuration), let signer = try settings().operations.signer else {
            return nil
        }
        let connection = try signerConnection(signer, chain: chain ?? checkedGenesis().chainID)
        do {
            return try connection.send(request, timeoutMilliseconds: 10_000)
        } catch {
            throw CommandError(
                "signer.unavailable", "the signer at \(signer.endpoint) \(error.message)",
                hint: error.advice)
        }
    }

    private static func refusal(_ reply: SignerReply) -> CommandError {
        reply == .fenced
            ? CommandError(
                "signer.standby", "this node is a standby",
                hint: "run the command on the signer's active node", exit: .refused)
            : CommandError(
                "signer.refused", "the signer refused the request", hint: "check the signer's log",
                exit: .refused)
    }
}
