import Codec
import Cryptography

extension EscrowPhase {
    /// From when on a block looks at the escrow again.
    public var due: Timestamp {
        switch self {
        case .held(let until), .returned(_, let until): until
        case .released(let time): time
        }
    }

    /// The name in the API.
    public var name: String {
        switch self {
        case .held: "held"
        case .returned: "returned"
        case .released: "released"
        }
    }
}

extension StakeEscrow {
    public init(
        validator: Address, epoch: Epoch, height: Height, holders: Height, firstBound: Epoch,
        amount: Amount, reporter: Address?, nameableUntil: Timestamp
    ) {
        self.validator = validator
        self.epoch = epoch
        self.height = height
        self.holders = holders
        self.firstBound = firstBound
        self.amount = amount
        left = amount
        self.reporter = reporter
        self.nameableUntil = nameableUntil
        phase = .held(until: nameableUntil)
    }
}
