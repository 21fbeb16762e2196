import API
import Chain
import CommandSupport
import Cryptography
import Synchronization
import Terminal

/// Reads waiting motions from proofs. Only `unusual` is the node's advice, and from protocol
/// version 7 a node cannot hide a committee either.
final class WaitingMotions: Sendable {
    /// By content hash, so that a command which polls reads each motion's actions once.
    private let outlines = Mutex<[Digest: MotionOutlineJSON]>([:])

    /// Those of one elected committee or of all, newest first.
    func read(of committee: AddressJSON? = nil, _ client: Client, _ chain: ChainInfo) async throws
        -> [Answered<WaitingMotionJSON>]
    {
        guard chain.revision.overseesCommittees else { return [] }
        let addresses =
            if let committee {
                [committee]
            } else {
                try await client.list(Routes.committees, query: [("elected", "1")], limit: 100_000)
                    .filter { $0.waiting?.isEmpty == false }.map(\.address)
            }
        var motions: [MotionJSON] = []
        for address in addresses {
            motions += try await client.list(
                Routes.committeeMotions, address.text, query: [("status", "open")],
                limit: Committee.queueMax
            ).map(\.value).filter { $0.wait != nil }
        }
        let hashes = Set(motions.map(\.contentHash))
        outlines.withLock { $0 = $0.filter { hashes.contains($0.key) } }
        guard !motions.isEmpty else { return [] }

        let advice = try await client.unverifiedList(Routes.waitingMotions, limit: 100_000)
            .unmarked(.advice)
        var found: [Answered<WaitingMotionJSON>] = []
        for motion in motions.sorted(by: { $0.id > $1.id }) {
            guard let proven = try await outline(of: motion, client, chain) else { continue }
            let unusual = advice.first { $0.first.id == motion.id }?.second.unusual
            let outline = MotionOutlineJSON(
                totals: proven.totals, payees: proven.payees,
                unusual: unusual ?? ["The node left it out of its list."])
            found.append(try Answered(JSON(sent: Joined(motion, outline))))
        }
        return found
    }

    /// Nil if the motion has ended meanwhile.
    private func outline(of motion: MotionJSON, _ client: Client, _ chain: ChainInfo) async throws
        -> MotionOutlineJSON?
    {
        if let known = outlines.withLock({ $0[motion.contentHash] }) { return known }
        guard let content = try await client.find(Routes.motion, motion.id)?.checkedContent(chain)
        else { return nil }
        let totals = content.outflows.map(\.funds).totals
        let book = try await AssetBook(chain).adding(totals.map(\.asset), client)
        let outline = MotionOutlineJSON(
            totals: totals.map { funds in
                let entry = book[funds.asset]
                return BalanceJSON(
                    funds, of: entry.map { Asset(symbol: $0.symbol, decimals: $0.decimals) })
            },
            payees: content.payees.map { chain.description.text($0) }, unusual: [])
        outlines.withLock { $0[motion.contentHash] = outline }
        return outline
    }
}
