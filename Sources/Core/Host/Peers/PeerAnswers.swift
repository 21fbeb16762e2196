import Chain
import Codec
import Consensus
import Cryptography
import Ledger
import Replica
import StateTree

/// Answers peers' questions from the disk. What is read may be older than what is being committed;
/// the peer asks somebody else.
public struct PeerAnswers<Disk: Tables> {
    private let blocks: BlockStore<Disk>

    public init(_ blocks: BlockStore<Disk>) {
        self.blocks = blocks
    }

    /// - Returns: nil if there is nothing to say.
    public func answer(_ request: ServeRequest, over state: some StateReader) -> PeerMessage? {
        switch request {
        case .block(let request):
            return .blockResponse(
                BlockResponse(hash: request.hash, block: blocks.blockBytes(request.hash)))
        case .held, .transactions: return request.heldAnswer
        case .range(let request): return .rangeResponse(range(request))
        case .certificates(let request, let instance):
            return .certificateResponse(
                CertificateResponse(
                    request: request, certificates: certificates(request, of: instance),
                    header: nil))
        case .boundary(let epoch):
            guard let record = Queries.epochRecord(epoch, over: state),
                let head = blocks.finalizedHead(endOf: epoch, at: record.last)
            else { return nil }
            return .epochHint(
                EpochHint(finalization: head.certificate.value, header: head.header))
        }
    }

    /// What is held of what was asked for.
    private func certificates(_ request: CertificateRequest, of instance: Digest) -> [Certificate] {
        let found = VoteKind.allCases.filter(request.names).compactMap { kind in
            blocks.certificate(instance: instance, view: request.view, kind: kind)
                .flatMap { try? Certificate(decoding: $0) }
        }
        return Array(found.prefix(CertificateResponse.certificatesMax))
    }

    /// Blocks from the first height on, the next finalization, and the headers up to its block.
    private func range(_ request: RangeRequest) -> RangeResponse {
        var encoded: [[UInt8]] = []
        var size = 0
        var height = request.first
        while height <= request.last, let hash = blocks.hash(at: height),
            let block = blocks.blockBytes(hash)
        {
            guard encoded.isEmpty || size + block.count <= Limits.rangeBytesMax - 65_536 else {
                break
            }
            encoded.append(block)
            size += block.count
            height = height.advanced(by: 1)
        }
        let last = height.lowered(by: 1)
        guard !encoded.isEmpty, let found = blocks.finalization(from: last),
            found.height.value - last.value <= UInt64(RangeResponse.headersMax),
            let finalization = try? Certificate(decoding: found.certificate)
        else {
            return RangeResponse(
                first: request.first, blocks: [], finalization: nil, headers: [])
        }
        var headers: [Header] = []
        while height <= found.height, let header = blocks.header(at: height) {
            headers.append(header)
            height = height.advanced(by: 1)
        }
        return RangeResponse(
            first: request.first, blocks: encoded, finalization: finalization, headers: headers)
    }
}

extension PeerAnswers: Sendable where Disk: Sendable {}
