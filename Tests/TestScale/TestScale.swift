import Foundation

/// Whether seeded tests use all their inputs, as `Tools/test --full` asks.
public let isFullScale: Bool = ProcessInfo.processInfo.environment["ALTHING_FULL_SCALE"] != nil

/// Chooses the size of a slow test: `quick` by default, and `full` for `Tools/test --full`.
public func scaled<Size>(_ quick: Size, full: Size) -> Size { isFullScale ? full : quick }

/// A number of inputs that the environment variable can override.
public func scaled(_ quick: UInt64, full: UInt64, variable: String) -> UInt64 {
    ProcessInfo.processInfo.environment[variable].flatMap { UInt64($0) }
        ?? scaled(quick, full: full)
}
