import Chain
import Terminal

extension PausableModule {
    /// The module that a person named.
    package init(argument: String) throws {
        guard let module = PausableModule(name: argument) else {
            let names = PausableModule.allCases.map(\.name)
            throw CommandError(
                "pause.module", "`\(argument)` is not a module that can be paused",
                hint: didYouMean(argument, in: names) ?? names.joined(separator: ", "),
                exit: .usage)
        }
        self = module
    }
}
