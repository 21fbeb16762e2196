import API
import Chain
import Ledger
import StateQueries

extension NodeAccess {
    /// Why the validator of this node is not elected; nil if it is, or if there is none.
    public func absence(after status: NodeStatus) async -> AbsenceNotice? {
        await absence(after: status, ValidatorIndexCache())
    }

    func absence(after status: NodeStatus, _ index: ValidatorIndexCache) async -> AbsenceNotice? {
        guard let key = status.validatorKey else { return nil }
        let state = await state()
        guard let record = Queries.validator(key: key, over: state) else { return nil }
        let view = StakeQueries.validator(record, index: index.of(state), over: state)
        return AbsenceNotice(view, chain, DeadlineDates(after: status))
    }
}
