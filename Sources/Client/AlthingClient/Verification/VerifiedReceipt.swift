import API
import Chain
import Codec
import Cryptography
import LightClient

/// A transaction and its result, as the validators have signed them.
public struct VerifiedReceipt: Sendable {
    public let signed: SignedTransaction
    public let receipt: Receipt
    public let header: Header
    public let index: Int

    /// Nil unless the block has the transaction with this hash.
    package init?(_ given: ReceiptProofJSON, of hash: Digest, in header: Header) {
        let index = Int(clamping: given.index.value)
        guard let signed = try? SignedTransaction(decoding: given.transaction.bytes),
            let receipt = try? Receipt(decoding: given.receipt.bytes),
            signed.id == hash, receipt.transactionID == hash
        else { return nil }
        let root = MerkleTree.root(
            of: Digest(.receiptLeaf, encoding: receipt), at: index,
            among: Int(clamping: given.leafCount.value), siblings: given.siblings,
            node: .receiptNode)
        guard root == header.receiptsRoot else { return nil }
        (self.signed, self.receipt, self.header, self.index) = (signed, receipt, header, index)
    }

    /// Whether this proves that the actions of `other` did not take effect and never can, so that
    /// they may be signed again under another sequence.
    public func rulesOut(_ other: Transaction) -> Bool {
        signed.transaction.isCopy(of: other) ? !receipt.status.isOK : inclusion.rulesOut(other)
    }

    package var inclusion: ProvenOutcome.Inclusion {
        ProvenOutcome.Inclusion(signed.transaction, isOK: receipt.status.isOK, at: header.height)
    }
}
