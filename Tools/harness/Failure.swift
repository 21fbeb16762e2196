/// A process that misbehaved, or a scenario's criterion that was not met.
public struct Failure: Error, CustomStringConvertible {
    public let description: String

    public init(_ description: String) {
        self.description = description
    }
}
