import Foundation
import Testing

private let scale: String? = ProcessInfo.processInfo.environment["ALTHING_TEST_SCALE"]

/// Whether seeded tests use all their inputs, as `Tools/test --full` asks.
public let isFullScale: Bool = scale == "full"

/// Whether this is `Tools/test all`, a part of it, or a full run.
public let runsSlowTests: Bool = isFullScale || scale == "all"

extension Trait where Self == ConditionTrait {
    /// Marks a long search or simulation whose inputs cannot be reduced.
    public static var slow: Self { .enabled(if: runsSlowTests, "slow; `Tools/test all` runs it") }
}

/// Chooses the size of a slow test: `quick` by default, `all` for `Tools/test all`, and `full` for
/// `Tools/test --full`.
public func scaled<Size>(_ quick: Size, all: Size, full: Size) -> Size {
    isFullScale ? full : runsSlowTests ? all : quick
}

public func scaled<Size>(_ quick: Size, all: Size) -> Size { scaled(quick, all: all, full: all) }

public func scaled<Size>(_ quick: Size, full: Size) -> Size { isFullScale ? full : quick }

/// A number of inputs that the environment variable can override.
public func scaled(_ quick: UInt64, all: UInt64, full: UInt64, variable: String) -> UInt64 {
    ProcessInfo.processInfo.environment[variable].flatMap { UInt64($0) }
        ?? scaled(quick, all: all, full: full)
}
