import API
import Chain
import Foundation
import Terminal

// A stream that counts from its proposal's execution has offsets instead of dates. Scripts read
// the dates under every protocol version, so the CLI derives them.
extension JSON {
    /// Adds dates to every relative schedule. They are estimates until the proposal executes.
    ///
    /// - Parameter execution: assumed outside a proposal, as in a transaction's actions.
    package func addingStreamDates(execution: UInt64 = UInt64(time(nil)) * 1_000) -> JSON {
        if let items { return .array(items.map { $0.addingStreamDates(execution: execution) }) }
        guard case .object(let members) = self else { return self }
        let execution = executionTime ?? self["timeMs"]?.integer ?? execution
        switch self["kind"]?.text {
        case "relativeLinear":
            return setting(
                ["start", "cliff", "end"].flatMap {
                    date($0, offset: $0 + "AfterMs", from: execution)
                })
        case "relativeTranches":
            let tranches = self["tranches"]?.items ?? []
            let total = tranches.reduce(Optional(Amount.zero)) {
                $0?.adding(Amount($1["amount"]?.integer ?? 0))
            }
            let dated = tranches.map {
                $0.setting($0.date("time", offset: "afterMs", from: execution))
            }
            return setting([Member("amount", JSON(sent: total)), Member("tranches", .array(dated))])
        default:
            return .object(
                members.map { Member($0.name, $0.value.addingStreamDates(execution: execution)) })
        }
    }

    /// When a proposal executed, or would if it passed; nil for any other object.
    private var executionTime: UInt64? {
        guard let period = self["rules"]?["period"]?.integer,
            let delay = self["rules"]?["delay"]?.integer
        else { return nil }
        if self["status"]?.text == ProposalStatus.executed.name {
            return self["result"]?["timeMs"]?.integer
        }
        let opening = self["opensAtMs"]?.integer ?? self["submittedAtMs"]?.integer
        let end =
            self["endsAtMs"]?.integer ?? opening.map { Timestamp($0).advanced(by: period).value }
        return self["etaMs"]?.integer ?? end.map { Timestamp($0).advanced(by: delay).value }
    }

    private func date(_ name: String, offset: String, from execution: UInt64) -> [Member] {
        let time = Timestamp(execution).advanced(by: self[offset]?.integer ?? 0)
        return [Member(name, JSON(sent: TimeJSON(time))), Member(name + "Ms", JSON(sent: time))]
    }

    private func setting(_ new: [Member]) -> JSON {
        guard case .object(let members) = self else { return self }
        let kept = members.filter { old in !new.contains { $0.name == old.name } }
        return .object((kept + new).sorted { $0.name < $1.name })
    }
}
