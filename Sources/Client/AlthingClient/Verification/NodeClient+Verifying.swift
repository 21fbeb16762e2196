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
        let (state, header): (ProvenState, Header)
        do {
            (state, header) = try await trustedState(proof)
        } catch NodeClientError.refused(let problem) where problem.status == 404 {
            // A missing epoch proof must not pass for the subject's absence.
            throw NodeClientError.unproven
        }
        try header.check(answers: query, floor: floor)
        let limit = maxAge ?? (isDevnet ? nil : .milliseconds(Header.ageMax))
        if let limit, !query.contains(where: { $0.0 == "at" }),
            .milliseconds(Self.now.lowered(by: header.timestamp.value).value) > limit
        {
            throw BlockTrustError.staleBlock(header.height)
        }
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

    /// What a finalized transaction did. An error does not prove that it was not executed.
    public func verifiedReceipt(of hash: Digest) async throws -> VerifiedReceipt {
        let given = try await get(Routes.receiptProof, hash.hex)
        let header = try await trustedState(given.proof).after
        guard let receipt = VerifiedReceipt(given, of: hash, in: header) else {
            throw NodeClientError.unproven
        }
        return receipt
    }

    /// False once the trusting period has expired. Sending then trusts the node.
    public var canVerify: Bool { isDevnet || light.isTrusted(at: Self.now) }

    /// The proven result of a transaction that the node reports as finalized.
    func confirm(_ claimed: TransactionJSON, of hash: Digest) async throws -> TransactionJSON {
        guard canVerify else { return claimed }
        // Its proof also includes the chain's clock.
        async let version = verified(Routes.upgrade).value.version
        var proven: VerifiedReceipt?
        // The node announces a block just before it has stored it.
        for pause in [0, 100, 500] where proven == nil {
            try await Task.sleep(for: .milliseconds(pause))
            proven = try? await verifiedReceipt(of: hash)
        }
        let revision = (try? await version).flatMap(Revision.init(version:))
        guard let proven else {
            guard revision?.servesReceiptProofs == false else { throw NodeClientError.unproven }
            return claimed
        }
        return TransactionJSON(
            proven.signed, proven.receipt,
            at: TransactionPlace(height: proven.header.height, index: proven.index),
            ChainDescription(genesis), DeadlineDates(stood: stood.withLock { $0 }))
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

    private func trustedState(_ proof: ProofJSON) async throws -> (
        state: ProvenState, after: Header
    ) {
        guard light.genesisHash == genesisHash else {
            throw LightClientError.otherChain(light.genesisHash)
        }
        let given = try proof.block()
        let now =
            isDevnet ? max(Self.now, (given.descendants.last ?? given.header).timestamp) : Self.now
        var light = light
        let block = try await light.check(given, at: now) {
            try await epochProofs(from: $0)
        }
        guard isDevnet || !light.isForgeable else {
            throw BlockTrustError.trustingPeriodExpired
        }
        let state = try light.state(of: try proof.stateRecords(), after: block)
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
