import Codec
import Cryptography

extension ContractClock {
    public func now(at chainTime: Timestamp) -> Timestamp {
        let restart = min(chainTime, pauses.first?.until ?? updatedAt)
        return chainTime.lowered(by: stopped).lowered(
            by: restart.lowered(by: updatedAt.value).value)
    }

    /// Sets when the pause of a contract, or with nil of the module, ends.
    public mutating func setPause(of contract: Address?, until end: Timestamp, at time: Timestamp) {
        (stopped, updatedAt) = (time.value - now(at: time).value, time)
        pauses.removeAll { $0.contract == contract }
        let position = pauses.firstIndex { $0.until < end } ?? pauses.count
        pauses.insert(Pause(contract: contract, until: end), at: position)
        pauses = pauses.prefix(Self.pausesMax).filter { $0.until > time }
    }
}
