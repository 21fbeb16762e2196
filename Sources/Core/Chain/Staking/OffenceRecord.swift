import Codec
import Cryptography

extension OffenceRecord {
    public init(
        operatorAddress: Address, evidence: Evidence, height: Height, time: Timestamp,
        reporter: Address
    ) {
        self.operatorAddress = operatorAddress
        epoch = evidence.epoch
        view = evidence.view
        first = evidence.first.kind
        second = evidence.second.kind
        self.height = height
        self.time = time
        self.reporter = reporter
    }

    /// Takes the place of what was proven by evidence about an earlier epoch.
    public mutating func lower(to evidence: Evidence) {
        epoch = evidence.epoch
        view = evidence.view
        first = evidence.first.kind
        second = evidence.second.kind
    }
}
