import API
import Chain
import StateQueries

/// The topics and filters of one event stream.
struct Subscription: Equatable, Sendable {
    /// The topic of every event, including those without a `StreamTopic`.
    private static let allEvents = "event"

    let filter: EventFilter
    private let topics: Set<StreamTopic>
    private let wantsAllEvents: Bool

    init(_ text: String?, _ filter: EventFilter) throws(Problem) {
        let standard = filter.isEmpty ? StreamTopic.block.rawValue : Self.allEvents
        let names = (text ?? standard).split(separator: ",").map(String.init)
        let known = StreamTopic.allCases.map(\.rawValue) + [Self.allEvents]
        guard names.allSatisfy(known.contains) else {
            throw .badParameter("topics", "The topics are \(known.joined(separator: ", ")).")
        }
        self.filter = filter
        topics = Set(names.compactMap(StreamTopic.init))
        wantsAllEvents = names.contains(Self.allEvents)
    }

    func contains(_ topic: StreamTopic) -> Bool { topics.contains(topic) }

    /// An event is sent once, under the most specific topic that was requested.
    func topic(of event: Event) -> String? {
        if let topic = event.topic, contains(topic) { return topic.rawValue }
        return wantsAllEvents ? Self.allEvents : nil
    }
}
