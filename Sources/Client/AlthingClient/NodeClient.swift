import API
import Chain
import Codec
import Cryptography
import Foundation
import FoundationNetworking
import LightClient
import StateTree
import Synchronization

/// Why a node's answer is not what was asked for. Where none comes at all, the error is a
/// `URLError`; where a proof does not hold, a `LightClientError`.
public enum NodeClientError: Error, Sendable {
    /// The text is no address of an API.
    case address(String)
    /// The node's genesis has this hash, and not the one that was named.
    case otherChain(Digest)
    /// The node says no; programs compare the problem's `code`.
    case refused(ProblemJSON)
    /// An answer that is none of a node, or not of this version, by its HTTP status.
    case unreadable(status: Int)
    /// The transaction would not succeed now, so that nothing was signed.
    case wouldFail(SimulationJSON)
    /// The node asks for more than the limit.
    case feeTooHigh(Amount)
    /// The node has built another transaction than the one that was asked for.
    case otherTransaction
    /// The node's proof says nothing of a key.
    case unproven
}

/// A program's way to one chain, through any of its nodes (<doc:AlthingClient>).
///
/// `get` takes the node's word. What is signed is compared with what was asked for, and what
/// `balance` and `proven` return is checked against the validators' signatures.
public final class NodeClient: Sendable {
    public let genesis: Genesis
    private let genesisHash: Digest
    private let connection: NodeConnection
    private let followed: Mutex<LightClient>

    /// Fetches the genesis.
    ///
    /// - Parameters:
    ///   - genesisHash: from somebody whom you trust; all else follows from it.
    ///   - light: what an earlier run has followed; nil begins with the genesis.
    public init(_ address: String, genesisHash: Digest, light: LightClient? = nil) async throws {
        guard let connection = NodeConnection(address, patience: 90) else {
            throw NodeClientError.address(address)
        }
        let bytes = try await Self.body(of: connection.request(Routes.genesis), connection)
        guard let genesis = try? Genesis(decoding: Array(bytes)) else {
            throw NodeClientError.unreadable(status: 200)
        }
        guard genesis.hash == genesisHash else { throw NodeClientError.otherChain(genesis.hash) }
        self.genesis = genesis
        self.genesisHash = genesisHash
        self.connection = connection
        followed = Mutex(try light ?? LightClient(genesis))
    }

    // MARK: Reading

    /// Asks for what stands at a path.
    ///
    /// - Parameter names: what stands for each parameter of the path, in order.
    public func get<Answer>(
        _ route: Route<Answer>, _ names: String..., query: [(String, String)] = []
    ) async throws -> Answer {
        try await answer(to: connection.request(route, names, query))
    }

    private func answer<Answer: Decodable>(to request: URLRequest) async throws -> Answer {
        let body = try await Self.body(of: request, connection)
        guard let answer = try? JSONDecoder().decode(Answer.self, from: body) else {
            throw NodeClientError.unreadable(status: 200)
        }
        return answer
    }

    private static func body(
        of request: URLRequest, _ connection: NodeConnection
    ) async throws -> Data {
        let (status, body) = try await connection.reply(to: request)
        guard !(200..<300).contains(status) else { return body }
        throw (try? JSONDecoder().decode(ProblemJSON.self, from: body))
            .map(NodeClientError.refused) ?? NodeClientError.unreadable(status: status)
    }

    // MARK: Sending

    /// Signs actions with an account's key, sends them, and waits until they are final. The receipt
    /// may still say that they failed: the state may change between the trial and the block.
    ///
    /// - Parameter feeLimit: in base units; the node names the fee, and gets no more than this.
    public func send(
        _ actions: [Action], signedBy key: borrowing SigningKey, feeLimit: Amount, memo: String = ""
    ) async throws -> TransactionJSON {
        let transaction = try await prepare(
            actions, from: Address(key.publicKey), feeLimit: feeLimit, memo: memo)
        return try await submit(sign(transaction, with: key))
    }

    /// Has the node find sequence, gas and fee for actions, and try them.
    ///
    /// - Parameter lane: of a session key, if one is to sign.
    public func prepare(
        _ actions: [Action], from sender: Address, lane: UInt16 = 0, feeLimit: Amount,
        memo: String = ""
    ) async throws -> Transaction {
        let chain = ChainDescription(genesis)
        let intent = Intent(
            sender: sender.text(prefix: genesis.prefix),
            actions: actions.map { ActionJSON($0, chain) }, memo: memo, lane: lane,
            rightsVersion: try await rightsVersion(for: actions, of: sender))
        var request = try connection.request(Routes.build)
        request.post(API.json(intent), as: "application/json")
        let built: BuildJSON = try await answer(to: request)
        guard built.simulation.code == ReceiptStatus.ok.code else {
            throw NodeClientError.wouldFail(built.simulation)
        }
        var wanted = Transaction(
            chainID: genesis.chainID, sender: sender, sequence: built.sequence.value, lane: lane,
            validUntil: built.validUntil, maxFee: built.maxFee, gasLimit: built.gasLimit.value,
            actions: actions, memo: Array(memo.utf8))
        wanted.rightsVersion = intent.rightsVersion
        guard built.unsigned == wanted.encoded().hex else { throw NodeClientError.otherTransaction }
        guard wanted.maxFee <= feeLimit else { throw NodeClientError.feeTooHigh(wanted.maxFee) }
        return wanted
    }

    private func rightsVersion(for actions: [Action], of sender: Address) async throws -> UInt64? {
        guard actions.contains(where: \.changesRights),
            Revision(version: try await get(Routes.upgrade).version)?.checksPreconditions != false
        else { return nil }
        return try await get(Routes.account, sender.text(prefix: genesis.prefix)).rightsVersion?
            .value ?? 0
    }

    private struct Intent: Encodable {
        let sender: String
        let actions: [ActionJSON]
        let memo: String
        let lane: UInt16
        let rightsVersion: UInt64?
    }

    public func sign(_ transaction: Transaction, with key: borrowing SigningKey)
        -> SignedTransaction
    {
        let signature = key.sign(transaction.signBytes(genesisHash: genesisHash))
        return SignedTransaction(
            transaction: transaction,
            signatures: [TransactionSignature(key: key.publicKey, signature: signature)])
    }

    /// Sends a transaction and waits until it is final. The same one happens once however often it
    /// is sent, so that after any error it can be sent again.
    public func submit(_ transaction: SignedTransaction) async throws -> TransactionJSON {
        var request = try connection.request(Routes.submit, [], [("wait", "final")])
        request.post(transaction.encoded(), as: "application/octet-stream")
        return try await answer(to: request)
    }

    /// What became of a transaction, whichever keys signed it. Ask before you repeat a payment.
    public func status(of transaction: Transaction) async throws -> TransactionStatusJSON {
        var request = try connection.request(Routes.statusOfCopies)
        let unsigned = SignedTransaction(transaction: transaction, signatures: [])
        request.post(unsigned.encoded(), as: "application/octet-stream")
        return try await answer(to: request)
    }

    // MARK: Checking

    /// The validators as far as they were followed, for the next run.
    public var light: LightClient { followed.withLock { $0 } }

    /// What an account has, as the validators have signed it.
    public func balance(
        of account: Address, in asset: AssetID = .native
    ) async throws -> (amount: Amount, after: Header) {
        let (state, header) = try await proven(
            Routes.account, account.text(prefix: genesis.prefix))
        let key = StateKey.balance(account, asset)
        guard let entry = state.entry(for: key.bytes) else { throw NodeClientError.unproven }
        return (try entry.value.map { try Amount(decoding: $0) } ?? .zero, header)
    }

    /// The records of the state that a path's answer is made of, and the final block that they are
    /// after. The node chooses the block: its time tells whether it is recent.
    public func proven<Answer>(
        _ route: Route<Answer>, _ names: String...
    ) async throws -> (state: ProvenState, after: Header) {
        let given: Proven = try await answer(to: connection.request(route, names, [("proof", "1")]))
        let now = Timestamp(UInt64(clamping: Int64(Date().timeIntervalSince1970 * 1_000)))
        var light = light
        let block = try await light.check(try given.proof.block(), at: now) { epoch in
            let request = try connection.request(Routes.epochProof, [epoch])
            return try EpochProofs(decoding: Array(await Self.body(of: request, connection))).items
        }
        let state = try light.state(of: try given.proof.stateRecords(), after: block)
        // Another question may have come further meanwhile.
        followed.withLock { if light.height >= $0.height { $0 = light } }
        return (state, block.header)
    }

    private struct Proven: Decodable {
        let proof: ProofJSON
    }
}
