import ArgumentParser

/// The values of `--rules`: which rules a development chain follows.
public enum RulesOption: String, CaseIterable, ExpressibleByArgument, Sendable {
    case dev, mainnet
}
