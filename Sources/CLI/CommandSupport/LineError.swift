/// What is wrong at a line of a scenario.
package struct LineError: Error, Equatable {
    package let line: Int
    package let problem: String

    package init(line: Int, problem: String) {
        self.line = line
        self.problem = problem
    }
}
