import ArgumentParser

/// A command in a second group, where scripts can call it but help does not list it again.
struct Unlisted<Command: AsyncParsableCommand>: AsyncParsableCommand {
    static var configuration: CommandConfiguration {
        CommandConfiguration(
            commandName: Command._commandName, abstract: Command.configuration.abstract,
            shouldDisplay: false)
    }

    @OptionGroup var command: Command

    @concurrent mutating func run() async throws { try await command.run() }
}
