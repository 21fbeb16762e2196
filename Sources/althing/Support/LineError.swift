/// What is wrong at a line of a text that a person wrote: a profile, or a scenario.
struct LineError: Error, Equatable {
    let line: Int
    let problem: String
}
