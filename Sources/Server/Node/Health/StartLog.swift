import API
import Chain

/// Tells an operator who starts a node which chain it joined, in which role, and that it works.
struct StartLog {
    private enum Phase {
        case starting
        /// Until the next block, which ends the log.
        case waiting(after: Height)
        case done
    }

    private var phase = Phase.starting

    mutating func note(_ health: HealthJSON, on chain: ChainID, at height: Height) -> [String] {
        switch phase {
        case .starting:
            phase = .waiting(after: height)
            let block = height == .genesis ? "the first block" : "the next block after \(height)"
            return ["Joined \(chain) as \(Self.role(in: health)). Waiting for \(block)."]
        case .waiting(let start):
            guard height > start else { return [] }
            phase = .done
            return ["Block \(height) is final. Progress is logged at intervals."]
        case .done: return []
        }
    }

    private static func role(in health: HealthJSON) -> String {
        switch health.role {
        case "validator": health.shouldVote ? "a validator" : "a validator without a seat"
        case "standby": "a validator's standby"
        default: "a follower, which does not vote"
        }
    }
}
