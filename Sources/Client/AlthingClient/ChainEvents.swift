import API

/// A chain's events in order, without end. They are not verified.
public struct ChainEvents: AsyncSequence, AsyncIteratorProtocol, Sendable {
    fileprivate let client: NodeClient
    fileprivate let filters: [(String, String)]
    fileprivate var cursor: Cursor?
    fileprivate var buffer: ArraySlice<PlacedEventJSON> = []

    public func makeAsyncIterator() -> ChainEvents { self }

    public mutating func next() async throws -> PlacedEventJSON? {
        while buffer.isEmpty {
            let since =
                if let cursor { cursor } else {
                    Cursor(endOf: try await client.get(Routes.status).height)
                }
            let page = try await client.get(
                Routes.events, query: filters + [("since", since.formText), ("limit", "100")])
            (cursor, buffer) = (page.cursor, page.items[...])
            if buffer.isEmpty, page.next == nil || page.cursor <= since {
                try await Task.sleep(for: .milliseconds(500))
            }
        }
        return buffer.popFirst()
    }
}

extension NodeClient {
    /// - Parameters:
    ///   - cursor: of the last event that you handled, also to resume after an error; nil for only
    ///     new events.
    ///   - filters: query parameters of `Routes.events`.
    public func events(since cursor: Cursor? = nil, filters: [(String, String)] = []) -> ChainEvents
    {
        ChainEvents(client: self, filters: filters, cursor: cursor)
    }
}
