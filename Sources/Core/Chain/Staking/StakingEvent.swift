import Codec
import Cryptography

extension StakingEvent {
    /// The accounts that an index lists the event under.
    public var accounts: [Address] {
        let named: [Address] =
            switch self {
            case .validatorCreated(let validator, _), .validatorEdited(let validator),
                .commissionAnnounced(let validator, _, _), .commissionChanged(let validator, _),
                .keyRotated(let validator, _), .jailed(let validator, _, _),
                .unjailed(let validator), .leaving(let validator), .removed(let validator),
                .slashed(let validator, _, _), .rewarded(let validator, _, _, _),
                .releaseFailed(let validator, _, _):
                [validator]
            case .rewardsPaid(_, _, _, let income), .inflated(_, _, _, _, let income):
                income > .zero ? [ModuleID.treasury.address] : []
            case .delegated(let account, let validator, _),
                .undelegated(let account, let validator, _, _),
                .cancelled(let account, let validator, _),
                .modeChanged(let account, let validator, _),
                .rewardsClaimed(let account, let validator, _),
                .unbonded(let account, let validator, _), .merged(let account, let validator, _),
                .returnClaimed(let account, let validator, _, _):
                [account, validator]
            case .redelegated(let account, let from, let to, _, _): [account, from, to]
            case .escrowReleased(let validator, _, let reporter, _):
                [validator, ModuleID.treasury.address] + (reporter.map { [$0] } ?? [])
            }
        // An operator's own stake names the same account twice.
        return named.enumerated().filter { named.firstIndex(of: $1) == $0 }.map(\.element)
    }
}
