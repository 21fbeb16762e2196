import Foundation
import Terminal

/// Connects `devnet run --simulated` to the simulator, which the development binary omits because
/// it is slow to compile.
package enum ScenarioSimulator {
    package typealias Factory = @Sendable (_ validators: Int, _ seed: UInt64) -> any ScenarioStage

    /// Optimised Swift 6.3.1 code crashes when it binds a task-local value of a function type.
    package struct Link: Sendable {
        let factory: Factory

        package init(_ factory: @escaping Factory) { self.factory = factory }
    }

    /// Set by the entry point of each executable that includes the simulator.
    @TaskLocal package static var linked: Link?

    /// Without a linked simulator, this replaces the process, so call it before reading any input.
    static func load() throws -> Factory {
        if let linked { return linked.factory }
        #if DEBUG
            runSeparateExecutable()
        #endif
        throw CommandError(
            "scenario.no_simulator",
            "this development binary needs its source directory to build the simulator",
            hint: BuildProfile.advice)
    }

    #if DEBUG
        /// Builds `simulate-devnet` and passes the command to it. Returns only after a failure.
        private static func runSeparateExecutable() {
            guard let sources = #filePath.range(of: "/Sources/", options: .backwards) else {
                return
            }
            let script = String(#filePath[..<sources.lowerBound]) + "/Tools/simulate-devnet/run"
            let words: [String] = [script] + CommandLine.arguments.dropFirst()
            // The new program would inherit this worker thread's blocked signals.
            var none = sigset_t()
            sigemptyset(&none)
            pthread_sigmask(SIG_SETMASK, &none, nil)
            signal(SIGPIPE, SIG_DFL)
            execv(script, words.map { strdup($0) } + [nil])
        }
    #endif
}
