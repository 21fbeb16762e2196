import Chain
import Codec
import Cryptography

/// Shows what a transaction did (<doc:Proofs>). A receipt names its transaction's hash, so one
/// Merkle path to the header's `receiptsRoot` proves both.
public struct ReceiptProofJSON: Codable, Sendable {
    public let transaction: HexJSON
    public let receipt: HexJSON
    public let index: Number
    public let leafCount: Number
    public let siblings: [Digest]
    /// Proves the header, and has no records.
    public let proof: ProofJSON

    package init(at position: Int, in block: FinalizedBlock, _ finality: BlockProof) {
        let all = block.receipts + (block.events.isEmpty ? [] : [.ofBlock(events: block.events)])
        let leaves = all.map { Digest(.receiptLeaf, encoding: $0) }
        transaction = HexJSON(block.block.body.transactions[position])
        receipt = HexJSON(all[position])
        index = Number(UInt64(position))
        leafCount = Number(UInt64(all.count))
        siblings = MerkleTree.siblings(of: position, leaves: leaves, node: .receiptNode)
        proof = ProofJSON([], finality)
    }
}
