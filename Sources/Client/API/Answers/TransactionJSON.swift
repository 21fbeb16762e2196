import Chain
import Cryptography
import Ledger

public struct HashJSON: Codable, Sendable {
    public let hash: Digest

    public init(hash: Digest) {
        self.hash = hash
    }
}

/// What became of each transaction of a batch.
public struct BatchJSON: Codable, Sendable {
    public struct Entry: Codable, Sendable {
        public let hash: Digest
        /// Absent when the transaction was taken.
        public let code: String?
        public let error: String?

        public init(hash: Digest, refusal: ReasonJSON?) {
            self.hash = hash
            code = refusal?.code
            error = refusal?.message
        }
    }

    public let accepted: Number
    public let results: [Entry]

    public init(_ results: [Entry]) {
        accepted = Number(results.count { $0.code == nil })
        self.results = results
    }

    /// What `json` gives for a batch that was taken whole, in a fraction of the encoder's time.
    public static func text(accepting ids: [Digest]) -> String {
        var text = #"{"accepted":\#(ids.count),"results":["#
        var opening = #"{"hash":""#
        for id in ids {
            text += opening
            text += id.hex
            text += #""}"#
            opening = #",{"hash":""#
        }
        return text + "]}"
    }
}

/// What the stream says of a transaction in a block.
public struct TransactionNoteJSON: Codable, Sendable {
    public let hash: Digest
    public let height: Height
    public let index: Number
    public let code: String

    public init(_ receipt: Receipt, at place: TransactionPlace) {
        hash = receipt.transactionID
        height = place.height
        index = Number(place.index)
        code = receipt.status.code
    }
}

/// A transaction with what became of it. What only a block gives is null while it is pending.
public struct TransactionJSON: Codable, Sendable {
    public let hash: Digest
    @Nullable public var height: Height?
    @Nullable public var index: Number?
    /// `ok`, `failed` or `pending`.
    public let status: String
    /// `ok` or the code of the failure.
    @Nullable public var code: String?
    @Nullable public var error: String?
    /// What can be done about the failure.
    @Nullable public var hint: String?
    /// What the failure is about; null if there is none.
    @Nullable public var facts: [String: FactJSON]?
    @Nullable public var gasUsed: Digits<UInt64>?
    public let gasLimit: Digits<UInt64>
    @Nullable public var fee: Amount?
    public let maxFee: Amount
    public let sender: AddressJSON
    @Nullable public var feePayer: AddressJSON?
    public let lane: UInt16
    public let sequence: Digits<UInt64>
    public let validUntil: Height
    /// Its preconditions; each is absent unless the transaction has it.
    public let expiresAtMs: Timestamp?
    public let rightsVersion: Number?
    /// The memo's bytes in hexadecimal digits, and its text if it is UTF-8.
    public let memo: String
    @Nullable public var memoText: String?
    public let actions: [ActionJSON]
    public let events: [EventJSON]

    public init(
        _ signed: SignedTransaction, _ receipt: Receipt?, at place: TransactionPlace?,
        _ chain: ChainDescription, _ dates: DeadlineDates
    ) {
        let transaction = signed.transaction
        let failure = receipt?.status.failure.map { ReasonJSON($0, chain, dates) }
        hash = signed.id
        height = place?.height
        index = place.map { Number($0.index) }
        status = receipt.map { $0.status.isOK ? "ok" : "failed" } ?? "pending"
        code = receipt?.status.code
        error = failure?.message
        hint = failure?.hint
        facts = failure?.facts
        gasUsed = receipt.map { Digits($0.gasUsed) }
        gasLimit = Digits(transaction.gasLimit)
        fee = receipt?.fee
        maxFee = transaction.maxFee
        sender = chain.text(transaction.sender)
        feePayer = transaction.feePayer.map { chain.text($0) }
        lane = transaction.lane
        sequence = Digits(transaction.sequence)
        validUntil = transaction.validUntil
        expiresAtMs = transaction.expiresAt
        rightsVersion = transaction.rightsVersion.map { Number($0) }
        memo = transaction.memo.hex
        memoText = String(validating: transaction.memo, as: UTF8.self)
        actions = transaction.actions.map { ActionJSON($0, chain) }
        events = (receipt?.events ?? []).map { EventJSON($0, chain, dates) }
    }
}

/// What a transaction would do now.
public struct SimulationJSON: Codable, Sendable {
    /// Why this node's mempool would not take it now.
    public struct Pool: Codable, Sendable {
        public let code: String
        public let error: String
        @Nullable public var hint: String?
        /// The least `maxFee` that gets in; null where none does.
        @Nullable public var leastFee: Amount?

        init(_ objection: Refusal, _ chain: ChainDescription, _ dates: DeadlineDates) {
            let reason = ReasonJSON(objection.reason, chain, dates)
            code = reason.code
            error = reason.message
            leastFee = objection.leastFee
            hint =
                objection.leastFee.map { "Offer at least \(chain.amountText($0))." } ?? reason.hint
        }
    }

    /// What sending it would meet first. The fee of a transaction that nobody has signed yet is not
    /// settled, so that `pool` alone says what the mempool has against it.
    public let code: String
    @Nullable public var error: String?
    @Nullable public var hint: String?
    @Nullable public var facts: [String: FactJSON]?
    public let gasUsed: Digits<UInt64>
    public let fee: Amount
    public let events: [EventJSON]
    /// What it would submit, each with its rules and its dry run.
    public let proposals: [ProposalJSON]
    /// null if it would be taken.
    @Nullable public var pool: Pool?
    /// What would work, but is hardly meant; absent for nothing.
    public var warnings: [String]?
    /// While blocks are full, the gas price to exceed by an eighth; absent otherwise.
    public var congestion: GasPriceJSON?

    public init(
        _ answer: SimulationAnswer, isSigned: Bool, objection: Refusal?,
        _ chain: ChainDescription, _ dates: DeadlineDates
    ) {
        let objection = objection.map { Pool($0, chain, dates) }
        let simulation = answer.simulation
        let reason = answer.failure.map { ReasonJSON($0, chain, dates) }
        if simulation != nil, isSigned, let objection {
            (code, error, hint, facts) = (objection.code, objection.error, objection.hint, nil)
        } else {
            code = reason?.code ?? "ok"
            (error, hint, facts) = (reason?.message, reason?.hint, reason?.facts)
        }
        pool = objection
        gasUsed = Digits(simulation?.receipt.gasUsed ?? 0)
        fee = simulation?.receipt.fee ?? .zero
        events = (simulation?.receipt.events ?? []).map { EventJSON($0, chain, dates) }
        proposals = (simulation?.proposals ?? []).map {
            ProposalJSON($0, chain, dates, hasBody: false)
        }
    }
}
