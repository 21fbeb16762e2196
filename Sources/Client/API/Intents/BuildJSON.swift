import Chain
import Codec
import Cryptography

/// A transaction that waits for its signatures.
public struct BuildJSON: Codable, Sendable {
    /// Its bytes in hexadecimal digits. Signed it is these, the number of signatures as one byte,
    /// and for each the public key and the signature; <doc:BuildTransactions> has other keys' form.
    public let unsigned: String
    /// The 32 bytes that each key signs, in hexadecimal digits.
    public let signBytes: Digest
    /// What it does, for the signer; the last line says what the fee may reach.
    public let text: [String]
    public let sequence: Digits<UInt64>
    /// The last height at which a block may contain it.
    public let validUntil: Height
    /// Absent unless the transaction has one.
    public let rightsVersion: Number?
    public let gasLimit: Digits<UInt64>
    public let maxFee: Amount
    /// What would come of it now.
    public let simulation: SimulationJSON

    /// - Parameter sentences: what words there are for accounts and amounts.
    public init(
        _ transaction: Transaction, _ simulation: SimulationJSON, _ sentences: ActionSentences,
        _ chain: ChainDescription
    ) {
        unsigned = transaction.encoded().hex
        signBytes = Digest(transaction.signBytes(genesisHash: chain.genesisHash))
        let payer =
            transaction.acceptedInvitation.map { ", paid by invitation \($0)" }
            ?? transaction.feePayer.map { ", paid by \(sentences.account(chain.text($0)))" }
        let memo = String(decoding: transaction.memo, as: UTF8.self)
        text =
            sentences.lines(of: transaction.actions.map { ActionJSON($0, chain) })
            + (memo.isEmpty ? [] : ["Add the memo “\(sentences.line(memo))”."]) + [
                "Pay a fee of at most \(chain.amountText(transaction.maxFee))\(payer ?? "")."
            ]
        sequence = Digits(transaction.sequence)
        validUntil = transaction.validUntil
        rightsVersion = transaction.rightsVersion.map { Number($0) }
        gasLimit = Digits(transaction.gasLimit)
        maxFee = transaction.maxFee
        self.simulation = simulation
    }
}
