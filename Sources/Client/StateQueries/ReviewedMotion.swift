import Chain
import Cryptography
import Ledger
import Metering
import StateTree

/// A motion that a member is about to open, approve or execute.
package struct ReviewedMotion {
    /// Bounds the work for one transaction: each motion has up to 64 KiB and a queue to compare.
    private static let countMax = 8

    /// Nil before it is opened.
    package let id: MotionID?
    package let content: MotionContent

    package init(id: MotionID?, content: MotionContent) {
        (self.id, self.content) = (id, content)
    }

    package static func all(in actions: [Action], over state: some StateReader) -> [ReviewedMotion]
    {
        var found: [ReviewedMotion] = []
        for case .committee(let action) in actions where found.count < countMax {
            switch action {
            case .open(let content, _): found.append(ReviewedMotion(id: nil, content: content))
            case .approve(let id, _), .execute(let id, _):
                guard !found.contains(where: { $0.id == id }),
                    let content = CommitteeQueries.content(of: id, over: state)
                else { continue }
                found.append(ReviewedMotion(id: id, content: content))
            default: continue
            }
        }
        return found
    }

    /// The committee's other executed or open motions that make the same payments.
    package func duplicates(over reader: some StateReader) -> [Motion] {
        guard let hash = content.paymentsHash,
            let committee = CommitteeQueries.committee(content.committee, over: reader)?.committee
        else { return [] }
        let others = (committee.executed + committee.queue.map(\.motion)).filter { $0 != id }
        WorkMeter.charge(others.count, .item)
        let state = State(over: reader)
        return others.compactMap { state.read(.committees(.motion($0)), as: Motion.self) }
            .filter { $0.paymentsHash == hash }
    }
}
