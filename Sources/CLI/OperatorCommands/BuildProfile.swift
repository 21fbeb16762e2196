import Node

/// How this binary was compiled.
package enum BuildProfile {
    #if DEBUG
        static let isDevelopment = true
    #else
        static let isDevelopment = false
    #endif

    /// The output of `--version`.
    package static let version = Node.version + (isDevelopment ? " (development build)" : "")

    static let advice = "install a package, or build with `swift build -c release`"
}
