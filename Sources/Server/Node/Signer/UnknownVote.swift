import Chain

/// A vote under this validator's key that is not in its own record.
public struct UnknownVote: Hashable, Sendable, CustomStringConvertible {
    /// A place in the order of votes.
    public struct Place: Hashable, Comparable, Sendable, CustomStringConvertible {
        public let epoch: Epoch
        public let view: View

        public init(epoch: Epoch, view: View) {
            self.epoch = epoch
            self.view = view
        }

        public static func < (a: Place, b: Place) -> Bool {
            (a.epoch, a.view) < (b.epoch, b.view)
        }

        public var description: String { "view \(view) of epoch \(epoch)" }
    }

    public let place: Place
    /// The last vote that the record had when the node started; nil if it had none.
    public let recordEnd: Place?

    public init(place: Place, recordEnd: Place?) {
        self.place = place
        self.recordEnd = recordEnd
    }

    /// Whether the vote can be this node's own, from before the record was put back to an earlier
    /// state. A record that goes further has all that came before its end.
    public var isBeyondRecord: Bool {
        recordEnd.map { $0 < place } ?? true
    }

    public var description: String {
        let end = recordEnd.map { "ended with \($0)" } ?? "was empty"
        return "the chain has a vote by this validator's key in \(place) that is not in the "
            + "signing record; at startup, the record \(end)"
    }
}
