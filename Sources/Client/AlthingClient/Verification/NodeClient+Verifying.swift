import API
import Chain
import Codec
import Cryptography
import Foundation
import LightClient
import StateTree
import Synchronization

/// A response that the client derived from records that the validators have signed.
public struct VerifiedResponse<Value: Sendable>: Sendable {
    public let value: Value
    /// The block whose state the value describes.
    public let header: Header
    /// Each list item is proven, but the node may have left some out, also from totals.
    public let mayOmitItems: Bool
    /// The timeline, effects and ballots of an archived proposal are not verified.
    public let usesArchive: Bool
}

extension NodeClient {
    /// Reads any state route, and ignores everything in the node's response but its proof.
    ///
    /// - Parameters:
    ///   - names: what stands for each parameter of the path, in order.
    ///   - height: nil for the newest state.
    ///   - maxAge: how old the newest state may be; by default ten minutes, or any age on a devnet.
    /// - Throws: `NodeClientError.refused` with status 404 only if the absence is proven.
    public func verified<Answer: ProvableResponse>(
        _ route: Route<Answer>, _ names: String..., query: [(String, String)] = [],
        at height: Height? = nil, maxAge: Duration? = nil
    ) async throws -> VerifiedResponse<Answer> {
        let query = query + (height.map { [("at", "\($0)")] } ?? [])
        return try await read(route, names, query, trust: .recent(maxAge))
    }

    /// False once the trusting period has expired. Connect again from a recent checkpoint then.
    public var canVerify: Bool { isDevnet || light.isTrusted(at: Self.now) }

    /// Which correctly signed blocks a read accepts.
    enum Trust: Sendable {
        /// At most this old; nil for the default.
        case recent(Duration?)
        case anyAge
        /// Even after the trusting period. Only for a transaction that defends an account, where
        /// a forged sequence costs less than a delay.
        case expired
    }

    func read<Answer>(
        _ route: Route<Answer>, _ names: [String] = [], _ query: [(String, String)] = [],
        trust: Trust = .recent(nil)
    ) async throws -> VerifiedResponse<Answer> {
        let (state, header, proof) = try await provenState(route, names, query, trust)
        let derived = await StateRequest(route, names, query).derive(
            from: state, after: header, proof)
        guard let derived else { throw NodeClientError.unproven }
        switch derived.outcome {
        case .problem(let problem): throw NodeClientError.refused(problem)
        case .value(let value):
            return VerifiedResponse(
                value: value, header: header, mayOmitItems: derived.hasLists,
                usesArchive: derived.usesArchive)
        }
    }

    func provenAccount(_ address: Address, at height: Height? = nil, trust: Trust) async throws
        -> ProvenAccount
    {
        let (state, header, _) = try await provenState(
            Routes.account, [address.text(prefix: genesis.prefix)],
            height.map { [("at", "\($0)")] } ?? [], trust)
        guard let account = ProvenAccount(address, in: state, after: header) else {
            throw NodeClientError.unproven
        }
        return account
    }

    /// Unlike `verifiedReceipt(of:)`, this settles nothing.
    func receipt(of hash: Digest) async throws -> VerifiedReceipt {
        let given: ReceiptProofJSON
        do {
            given = try await unverified(Routes.receiptProof, hash.hex)
        } catch NodeClientError.refused(let problem) where problem.status == 404 {
            throw NodeClientError.unproven
        }
        let header = try await trustedState(given.proof, .anyAge).after
        guard let receipt = VerifiedReceipt(given, of: hash, in: header) else {
            throw NodeClientError.unproven
        }
        return receipt
    }

    func checkAge(of header: Header, maxAge: Duration? = nil) throws(BlockTrustError) {
        guard let limit = maxAge ?? (isDevnet ? nil : .milliseconds(Header.ageMax)) else { return }
        let age = Duration.milliseconds(Self.now.lowered(by: header.timestamp.value).value)
        if age > limit { throw .staleBlock(header.height) }
    }

    private func provenState<Answer>(
        _ route: Route<Answer>, _ names: [String], _ query: [(String, String)], _ trust: Trust
    ) async throws -> (ProvenState, Header, ProofJSON) {
        let floor = light.height
        let (status, body) = try await connection.reply(
            to: connection.request(route, names, query + [("proof", "1")]))
        guard let proof = try? JSONDecoder().decode(Proven.self, from: body).proof else {
            let problem = try? JSONDecoder().decode(ProblemJSON.self, from: body)
            guard let problem, status != 404, problem.status != 404 else {
                throw NodeClientError.unproven
            }
            throw NodeClientError.refused(problem)
        }
        let (state, header) = try await trustedState(proof, trust)
        try header.check(answers: query, floor: floor)
        if case .recent(let maxAge) = trust, !query.contains(where: { $0.0 == "at" }) {
            try checkAge(of: header, maxAge: maxAge)
        }
        return (state, header, proof)
    }

    /// The validators as far as they were followed, for the next run.
    public var light: LightClient { followed.withLock { $0 } }

    private struct Proven: Decodable {
        let proof: ProofJSON
    }

    /// A devnet's stake unbonds within minutes and its clock can be warped, so times say nothing.
    private var isDevnet: Bool { genesis.kind == .development }

    private static var now: Timestamp {
        Timestamp(UInt64(clamping: Int64(Date().timeIntervalSince1970 * 1_000)))
    }

    private func trustedState(_ proof: ProofJSON, _ trust: Trust) async throws -> (
        state: ProvenState, after: Header
    ) {
        guard light.genesisHash == genesisHash else {
            throw LightClientError.otherChain(light.genesisHash)
        }
        let given = try proof.block()
        let now =
            isDevnet ? max(Self.now, (given.descendants.last ?? given.header).timestamp) : Self.now
        var light = light
        let block: CheckedBlock
        do {
            block = try await light.check(given, at: now) { try await epochProofs(from: $0) }
        } catch NodeClientError.refused(let problem) where problem.status == 404 {
            // A missing epoch proof must not pass for the subject's absence.
            throw NodeClientError.unproven
        }
        let state = try light.state(of: try proof.stateRecords(), after: block)
        guard isDevnet || !light.isForgeable else {
            guard case .expired = trust else { throw BlockTrustError.trustingPeriodExpired }
            return (state, block.header)
        }
        if let clock = state.proven(.chainClock, as: ChainClock.self) {
            stood.withLock { $0 = max($0, clock.stood) }
        }
        // Another request may have come further meanwhile.
        followed.withLock { if light.height >= $0.height { $0 = light } }
        return (state, block.header)
    }

    func epochProofs(from epoch: Epoch, limit: Int = EpochProofs.countMax) async throws
        -> [EpochProof]
    {
        let request = try connection.request(Routes.epochProof, [epoch], [("limit", "\(limit)")])
        return try EpochProofs(decoding: Array(await Self.body(of: request, connection))).items
    }
}
