/// Long work that a node does beside all else: a short step, and then a longer pause.
enum Chore {
    /// How many times longer than a step the pause after it is.
    private static let pauseFactor = 4

    /// - Parameter step: returns whether there is more to do.
    /// - Returns: false if the task was cancelled before the end.
    static func run(step: () -> Bool) async -> Bool {
        let clock = ContinuousClock()
        var hasMore = true
        while hasMore {
            let time = clock.measure { hasMore = step() }
            guard (try? await Task.sleep(for: time * pauseFactor)) != nil else { return false }
        }
        return true
    }
}
