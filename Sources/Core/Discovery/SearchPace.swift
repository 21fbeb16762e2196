/// When a node asks for peers next: often after news, and ever more seldom without.
struct SearchPace: Sendable {
    enum Need: Sendable {
        case connections
        /// It has its connections, and few peers in reserve.
        case reserve
        case nothing
    }

    static let eagerMilliseconds: UInt64 = 15_000
    static let pauses: ClosedRange<UInt64> = 2_000...10_000
    static let restMilliseconds: UInt64 = 60_000

    private var beganAt: UInt64
    private var askedAt: UInt64?
    private var pause = pauses.lowerBound

    init(at now: UInt64) {
        beganAt = now
    }

    mutating func beginAnew(at now: UInt64) {
        beganAt = now
        pause = Self.pauses.lowerBound
    }

    /// Whether it is time for a question, which counts as asked then.
    mutating func takeTurn(for need: Need, at now: UInt64) -> Bool {
        let isEager = now < beganAt + Self.eagerMilliseconds
        let wait: UInt64 =
            switch need {
            case .connections: isEager ? 250 : pause
            case .reserve: isEager ? 1_000 : pause
            case .nothing: Self.restMilliseconds
            }
        if let askedAt, now < askedAt + wait { return false }
        askedAt = now
        if !isEager { pause = min(pause + pause / 20, Self.pauses.upperBound) }
        return true
    }
}
