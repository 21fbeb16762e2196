import API
import Chain
import Synchronization
import Terminal

extension Client {
    private static let hasAnnouncedWait = Atomic(false)
    private static let missingValidatorsShownMax = 8

    /// Says once why no block comes, if that lasts for a few seconds. Run it beside a wait with
    /// `async let`, which cancels it.
    package func announceWait() async {
        while !Self.hasAnnouncedWait.load(ordering: .relaxed) {
            guard (try? await Task.sleep(for: .seconds(3))) != nil else { return }
            guard let cause = await haltCause(), !Task.isCancelled,
                !Self.hasAnnouncedWait.exchange(true, ordering: .relaxed)
            else { continue }
            Console.note("waiting: \(cause)")
        }
    }

    /// Why the node has no new block, in the client's own words; nil if it reports no cause.
    func haltCause() async -> String? {
        guard let status = try? await unverified(Routes.status).unmarked(.advice).value else {
            return nil
        }
        if status.startsAt != nil { return "the chain launches at \(WhenText.time(status.timeMs))" }
        if status.halt != nil { return "the node has halted" }
        guard let standstill = status.standstill else {
            return status.syncing ? "the node is still syncing" : nil
        }
        let missing = (standstill.missing ?? []).map { printable(String($0.moniker.prefix(32))) }
        guard !missing.isEmpty else { return "the chain has stalled" }
        let shown = missing.prefix(Self.missingValidatorsShownMax)
        return "the chain has stalled; missing validators: " + shown.joined(separator: ", ")
            + (missing.count > shown.count ? " and \(missing.count - shown.count) more" : "")
    }
}
