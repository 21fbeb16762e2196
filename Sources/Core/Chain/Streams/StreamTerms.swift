import Codec
import Cryptography

extension StreamManagement {
    public var isGrant: Bool { !milestones.isEmpty }
}

extension StreamRecord {
    public var management: StreamManagement? {
        if case .managed(let management) = terms { management } else { nil }
    }

    /// Nil unless this is a vesting stream.
    public var advanced: Amount? {
        if case .vesting(let advanced) = terms { advanced } else { nil }
    }
}
