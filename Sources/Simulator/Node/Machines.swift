/// A thread that does one job after the other; what takes long ends in an event of its own.
struct Machine<Job: Sendable, Work: Sendable>: Sendable {
    var waiting: [Job] = []
    /// What takes time now.
    var current: Work?
}
