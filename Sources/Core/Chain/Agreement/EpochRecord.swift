import Codec
import Cryptography

extension EpochRecord {
    /// The record of an epoch of `length` heights, which comes right after `previous`.
    public init(after previous: Height, length: UInt64) {
        let first = previous.advanced(by: 1)
        self.init(first: first, last: first.advanced(by: max(length, 1) - 1))
    }

    public var base: BlockSummary? { start?.base }
    public var seed: Digest? { start?.seed }
    public var instance: Digest? { start?.instance }
}

extension EpochRecord.Start {
    public init(_ instance: Instance) {
        self.init(base: instance.base, seed: instance.seed, instance: instance.id)
    }
}
