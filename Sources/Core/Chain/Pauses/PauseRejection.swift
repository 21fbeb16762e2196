/// Why the ledger refuses a pause, its end, or an action during one.
public enum PauseRejection: Hashable, Sendable {
    case pauseDuration(UInt64)
    case notPaused(PausableModule)
    case paused(PausableModule, until: Timestamp)

    var reason: Reason {
        switch self {
        case .pauseDuration(let duration):
            Reason("gov.pause_duration", ["duration": .duration(duration)])
        case .notPaused(let module): Reason("gov.not_paused", ["module": .word(module.name)])
        case .paused(let module, let until):
            Reason("gov.paused", ["module": .word(module.name), "until": .deadline(until)])
        }
    }

    var mayBeCuredByWaiting: Bool {
        switch self {
        case .notPaused, .paused: true
        case .pauseDuration: false
        }
    }
}
