// swift-tools-version: 6.2
import PackageDescription

// The layers, from the bottom (Sources/README.md). Tests/TidyTests lists the permitted imports.

/// C libraries.
let system: [Target] = [
    .systemLibrary(
        name: "CSodium", pkgConfig: "libsodium", providers: [.apt(["libsodium-dev"])]),
    .systemLibrary(name: "COpenSSL", pkgConfig: "libcrypto", providers: [.apt(["libssl-dev"])]),
    .systemLibrary(name: "CRocksDB", providers: [.apt(["librocksdb-dev"])]),
    .systemLibrary(name: "CZlib", pkgConfig: "zlib", providers: [.apt(["zlib1g-dev"])]),
    .systemLibrary(
        name: "AlthingCurl", pkgConfig: "libcurl", providers: [.apt(["libcurl4-openssl-dev"])]),
    .systemLibrary(name: "CPrefetch"),
    .systemLibrary(name: "AlthingMalloc"),
]

/// Deterministic code: no I/O, clock, randomness, tasks or Foundation.
let core: [Target] = [
    .target(name: "Mutants"),
    .target(name: "Codec", dependencies: ["CPrefetch"]),
    .target(name: "Machine"),
    .target(name: "Cryptography", dependencies: ["Mutants", "Codec", "COpenSSL", "CSodium"]),
    .target(name: "StateTree", dependencies: ["Mutants", "Codec", "Cryptography"]),
    .target(name: "Chain", dependencies: ["Mutants", "Codec", "Cryptography"]),
    .target(name: "Texts", dependencies: ["Codec", "Cryptography", "Chain"]),
    .target(
        name: "Consensus",
        dependencies: ["Mutants", "Codec", "Cryptography", "Chain", orderedCollections]),
    .target(
        name: "Ledger",
        dependencies: [
            "Mutants", "Codec", "Cryptography", "StateTree", "Chain", "Machine",
            orderedCollections,
        ]),
    .target(
        name: "Replica",
        dependencies: [
            "Mutants", "Codec", "Cryptography", "Chain", "Consensus", orderedCollections,
        ]),
    .target(
        name: "Host",
        dependencies: [
            "Mutants", "Codec", "Cryptography", "StateTree", "Chain", "Consensus", "Ledger",
            "Replica", "LightClient",
        ]),
    .target(
        name: "LightClient", dependencies: ["Codec", "Cryptography", "StateTree", "Chain"]),
    .target(name: "Discovery", dependencies: ["Mutants", "Codec", "Cryptography"]),
]

/// What a program needs to use a chain without running a node.
let client: [Target] = [
    .target(
        name: "API",
        dependencies: ["Codec", "Cryptography", "StateTree", "Chain", "Texts", "Ledger"]),
    .target(name: "Metering"),
    .target(name: "HomeDirectory"),
    .target(
        name: "StateQueries",
        dependencies: ["Codec", "Cryptography", "StateTree", "Chain", "Ledger", "API", "Metering"]),
    .target(name: "AlthingHTTP", dependencies: ["AlthingCurl"]),
    .target(
        name: "AlthingClient",
        dependencies: [
            "Codec", "Cryptography", "StateTree", "Chain", "LightClient", "API", "AlthingHTTP",
            "Ledger", "StateQueries",
        ]),
    // The prefix avoids a clash with a target of a package that uses the library.
    .target(name: "AlthingWebApp", path: "Sources/Client/WebApp", exclude: ["www"]),
    .target(name: "ContractFiles"),
    .target(
        name: "ContractKit",
        dependencies: [
            "Codec", "Cryptography", "StateTree", "Machine", "Chain", "Texts", "Ledger",
            "ContractFiles",
        ],
        // These are compiled for RISC-V.
        exclude: ["SDK", "Standard", "Template"]),
]

/// The node: the core connected to sockets, disks and clocks.
let server: [Target] = [
    .target(
        name: "SettingsFormat",
        dependencies: ["Chain", "Texts", .product(name: "TOMLKit", package: "TOMLKit")]),
    .target(
        name: "Sockets",
        dependencies: ["Discovery", .product(name: "NIOCore", package: "swift-nio"), log]),
    .target(
        name: "Networking",
        dependencies: [
            "Codec", "Cryptography", "Discovery", "Sockets",
            .product(name: "NIOCore", package: "swift-nio"),
            .product(name: "NIOPosix", package: "swift-nio"),
            .product(name: "NIOSOCKS", package: "swift-nio-extras"),
            log,
        ]),
    .target(
        name: "Storage",
        dependencies: [
            "Codec", "Cryptography", "StateTree", "Chain", "Host", "Metering", "CRocksDB",
            "HomeDirectory",
        ]),
    .target(
        name: "APIServer",
        dependencies: [
            "Codec", "Cryptography", "StateTree", "Chain", "Texts", "Ledger", "API",
            "AlthingWebApp", "Discovery", "Sockets", "CZlib", "Metering", "StateQueries",
            .product(name: "HTTPTypes", package: "swift-http-types"),
            .product(name: "HummingbirdCore", package: "hummingbird"),
            .product(name: "NIOCore", package: "swift-nio"),
            .product(name: "NIOHTTP1", package: "swift-nio"),
            .product(name: "NIOPosix", package: "swift-nio"),
            .product(name: "UnixSignals", package: "swift-service-lifecycle"),
            lifecycle, log,
        ]),
    .target(
        name: "Node",
        dependencies: [
            "Codec", "Cryptography", "StateTree", "Chain", "Consensus", "Ledger", "Replica",
            "Host", "Networking", "Storage", "Texts", "API", "APIServer", "Discovery",
            "Sockets", "LightClient", "Metering", "SettingsFormat", "HomeDirectory", "StateQueries",
            "AlthingMalloc", lifecycle, log,
        ]),
]

/// The core connected to a simulated network, disk and clock.
let simulator: [Target] = [
    .target(
        name: "Simulator",
        dependencies: [
            "Mutants", "Codec", "Cryptography", "StateTree", "Chain", "Consensus", "Ledger",
            "Replica", "Host", "ContractKit", "Discovery",
        ],
        exclude: ["README.md"])
]

/// The commands, including the genesis and key tools.
let cli: [Target] = [
    .target(
        name: "Terminal", dependencies: ["Chain", "Texts", argumentParser]),
    .target(
        name: "ListReader", dependencies: ["Cryptography", "Chain", "Terminal", argumentParser]),
    .target(
        name: "KeyTool",
        dependencies: [
            "Codec", "Cryptography", "Chain", "Terminal", "HomeDirectory", argumentParser,
        ],
        path: "Tools/keys"),
    .target(
        name: "GenesisTool",
        dependencies: [
            "Codec", "Cryptography", "Chain", "Texts", "Ledger", "Terminal", "KeyTool",
            "HomeDirectory", "ListReader", argumentParser,
        ],
        path: "Tools/genesis"),
    .target(
        name: "CommandSupport",
        dependencies: forCommands + [
            "StateTree", "LightClient", "ContractKit", "SettingsFormat", "ListReader",
        ]),
    .target(
        name: "ClientCommands",
        dependencies: forCommands + [
            "CommandSupport", "APIServer", "ContractKit", "Machine", "ListReader",
        ]),
    .target(
        name: "OperatorCommands",
        dependencies: forCommands + [
            "CommandSupport", "StateTree", "LightClient", "Host", "Storage", "Node",
            "APIServer", "SettingsFormat", log, lifecycle,
            .product(name: "UnixSignals", package: "swift-service-lifecycle"),
        ]),
    .target(name: "SimulatedDevnet", dependencies: ["Chain", "OperatorCommands", "Simulator"]),
]

/// The `althing` binary, and the developers' tools.
let programs: [Target] = [
    .executableTarget(
        name: "althing",
        dependencies: [
            "Cryptography", "Terminal", "KeyTool", "GenesisTool", "CommandSupport",
            "ClientCommands", "OperatorCommands", "ListReader", argumentParser,
        ],
        exclude: ["README.md"]),
    .executableTarget(
        name: "simulate",
        dependencies: ["Mutants", "Chain", "Simulator", argumentParser],
        path: "Tools/simulate"),
    .executableTarget(
        name: "simulate-devnet",
        dependencies: ["OperatorCommands", "SimulatedDevnet", "Terminal", argumentParser],
        path: "Tools/simulate-devnet", exclude: ["run"]),
    .executableTarget(name: "generate", path: "Tools/generate", exclude: ["run"]),
    .target(name: "Harness", path: "Tools/harness"),
    .executableTarget(
        name: "faults", dependencies: ["Harness", argumentParser], path: "Tools/faults"),
    .executableTarget(
        name: "benchmark",
        dependencies: [
            "Codec", "Cryptography", "StateTree", "Chain", "Consensus", "Ledger", "Replica",
            "Host", "Storage", "Node", "Terminal", "KeyTool", "GenesisTool", "ContractKit",
            "Harness", "LegacyStorage", argumentParser,
            .product(name: "NIOCore", package: "swift-nio"),
            .product(name: "NIOHTTP1", package: "swift-nio"),
            .product(name: "NIOPosix", package: "swift-nio"),
        ],
        path: "Tools/benchmark"),
]

/// Shared fixtures, then one test target per target.
let tests: [Target] = [
    .target(name: "TestScale", path: "Tests/TestScale"),
    .target(name: "FileFaults", dependencies: ["HomeDirectory"], path: "Tests/FileFaults"),
    .executableTarget(
        name: "forgery-driver",
        dependencies: ["AlthingClient", "API", "Chain", "Codec", "Cryptography"],
        path: "Tests/EndToEnd/Forgeries/Driver"),
    // Shared by the ledger's tests and its fuzz target.
    .target(
        name: "LedgerFixtures",
        dependencies: ["Codec", "Cryptography", "StateTree", "Chain", "Ledger"],
        path: "Tests/LedgerFixtures"),
    // Data formats 1 to 4, for the tree's oracle, migration tests and paired benchmarks.
    .target(
        name: "LegacyStorage",
        dependencies: ["Codec", "Cryptography", "StateTree", "Host", "Storage", "CRocksDB"],
        path: "Tests/LegacyStorage"),

    .testTarget(name: "CodecTests", dependencies: ["Codec"]),
    .testTarget(name: "MachineTests", dependencies: ["Machine"]),
    .testTarget(
        name: "CryptographyTests",
        dependencies: ["Codec", "Cryptography"],
        resources: [.copy("Vectors")]),
    .testTarget(
        name: "StateTreeTests",
        dependencies: ["Codec", "Cryptography", "StateTree", "LegacyStorage"]),
    .testTarget(name: "ChainTests", dependencies: ["Codec", "Cryptography", "Chain"]),
    .testTarget(name: "TextsTests", dependencies: ["Chain", "Texts"]),
    .testTarget(
        name: "ConsensusTests",
        dependencies: ["Codec", "Cryptography", "Chain", "Consensus"],
        resources: [.copy("Scenarios")]),
    .testTarget(
        name: "LedgerTests",
        dependencies: [
            "Codec", "Cryptography", "StateTree", "Chain", "Texts", "Ledger", "LedgerFixtures",
            "Replica", "Host",
        ]),
    .testTarget(
        name: "ReplicaTests",
        dependencies: ["Codec", "Cryptography", "Chain", "Consensus", "Replica"]),
    .testTarget(
        name: "HostTests",
        dependencies: [
            "Codec", "Cryptography", "StateTree", "Chain", "Consensus", "Ledger", "Replica",
            "Host", "LightClient", "Simulator", "LedgerFixtures", "API",
        ]),
    .testTarget(
        name: "LightClientTests",
        dependencies: [
            "Codec", "Cryptography", "StateTree", "Chain", "Ledger", "API", "LightClient",
            "AlthingClient",
        ],
        exclude: ["Vectors"]),
    .testTarget(name: "DiscoveryTests", dependencies: ["Codec", "Cryptography", "Discovery"]),
    .testTarget(
        name: "SocketsTests",
        dependencies: [
            "Discovery", "Sockets",
            .product(name: "NIOCore", package: "swift-nio"),
            .product(name: "NIOPosix", package: "swift-nio"),
            log,
        ]),
    .testTarget(
        name: "NetworkingTests",
        dependencies: [
            "Codec", "Cryptography", "Discovery", "Sockets", "Networking",
            .product(name: "NIOCore", package: "swift-nio"),
            .product(name: "NIOEmbedded", package: "swift-nio"),
            .product(name: "NIOPosix", package: "swift-nio"),
            log,
        ],
        resources: [.copy("Vectors")]),
    .testTarget(
        name: "StorageTests",
        dependencies: [
            "Codec", "Cryptography", "StateTree", "Chain", "Host", "Storage", "CRocksDB",
            "LegacyStorage", "Metering", "HomeDirectory", "Ledger", "LedgerFixtures",
        ]),
    .testTarget(
        name: "APITests",
        dependencies: [
            "Codec", "Cryptography", "StateTree", "Chain", "Ledger", "API", "APIServer",
            "ContractKit", "Discovery", "Sockets", "Metering", "StateQueries", "AlthingClient",
            "generate",
            .product(name: "NIOCore", package: "swift-nio"),
            .product(name: "NIOPosix", package: "swift-nio"),
            lifecycle, log,
        ]),
    .testTarget(
        name: "NodeTests",
        dependencies: [
            "Codec", "Cryptography", "StateTree", "Chain", "Consensus", "Ledger", "Replica",
            "Host", "Networking", "Storage", "Texts", "API", "APIServer", "Node", "Discovery",
            "Sockets", "AlthingClient", "LightClient", "SettingsFormat", "Simulator", "FileFaults",
            "HomeDirectory", log,
        ]),
    .testTarget(
        name: "SimulatorTests",
        dependencies: [
            "Mutants", "Cryptography", "StateTree", "Chain", "Consensus", "Ledger", "Replica",
            "Host", "Simulator", "Codec", "Discovery",
        ]),
    .testTarget(
        name: "ContractKitTests", dependencies: ["Machine", "ContractKit"], exclude: ["probe"]),
    .testTarget(name: "HomeDirectoryTests", dependencies: ["HomeDirectory", "FileFaults"]),
    .testTarget(name: "TerminalTests", dependencies: ["Chain", "Terminal"]),
    .testTarget(
        name: "ListReaderTests",
        dependencies: ["Cryptography", "Chain", "Terminal", "ListReader", argumentParser]),
    .testTarget(
        name: "ToolsTests",
        dependencies: [
            "Codec", "Cryptography", "Chain", "Ledger", "Terminal", "KeyTool", "GenesisTool",
            "FileFaults",
            "HomeDirectory",
            argumentParser,
        ]),
    .testTarget(
        name: "althingTests",
        dependencies: [
            "Cryptography", "Chain", "Texts", "API", "Node", "Terminal", "KeyTool",
            "GenesisTool", "AlthingClient", "AlthingHTTP", "althing", "Codec", "StateTree",
            "Ledger", "Host",
            "Consensus", "Simulator", "CommandSupport", "ClientCommands", "OperatorCommands",
            "SimulatedDevnet", "HomeDirectory", "LightClient", argumentParser,
        ], exclude: ["Examples"]),
    .testTarget(
        name: "FuzzTests", dependencies: fuzzed + ["AlthingClient"], exclude: ["Driver"],
        resources: [.copy("Corpus")]),
    .testTarget(name: "TidyTests", dependencies: ["generate"]),
]

let layers = ["System": system, "Core": core, "Client": client, "Server": server, "CLI": cli]
for (layer, targets) in layers {
    for target in targets where target.path == nil {
        target.path = "Sources/\(layer)/\(target.name)"
    }
}

// These targets keep their specification, in Markdown, beside their code.
let specified: Set = [
    "Consensus", "Ledger", "Discovery", "API", "Networking", "Storage", "Simulator",
]
for target in core + client + server + simulator where specified.contains(target.name) {
    target.exclude.append("Specification")
}

let package = Package(
    name: "Althing",
    products: [
        .executable(name: "althing", targets: ["althing"]),
        .library(
            name: "AlthingClient",
            targets: [
                "AlthingClient", "API", "Chain", "Codec", "Cryptography", "LightClient", "Texts",
            ]),
        .library(name: "AlthingHTTP", targets: ["AlthingHTTP"]),
    ],
    dependencies: [
        .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
        .package(url: "https://github.com/apple/swift-collections", from: "1.6.0"),
        .package(url: "https://github.com/apple/swift-http-types", from: "1.8.0", traits: []),
        .package(url: "https://github.com/apple/swift-log", from: "1.16.2"),
        .package(url: "https://github.com/apple/swift-nio", from: "2.101.2"),
        .package(url: "https://github.com/apple/swift-nio-extras", from: "1.35.2"),
        // The node reads its own configuration, so Hummingbird's reader need not be compiled.
        .package(
            url: "https://github.com/hummingbird-project/hummingbird", from: "2.28.1", traits: []),
        .package(url: "https://github.com/LebJe/TOMLKit", from: "0.6.0"),
        .package(url: "https://github.com/swift-server/swift-service-lifecycle", from: "2.13.0"),
    ],
    targets: [system, core, client, server, simulator, cli, programs, tests].flatMap { $0 },
    swiftLanguageModes: [.v6],
    // AlthingWebApp and ContractFiles embed files.
    cLanguageStandard: .c2x
)

var orderedCollections: Target.Dependency {
    .product(name: "OrderedCollections", package: "swift-collections")
}
var argumentParser: Target.Dependency {
    .product(name: "ArgumentParser", package: "swift-argument-parser")
}
var log: Target.Dependency { .product(name: "Logging", package: "swift-log") }
var lifecycle: Target.Dependency {
    .product(name: "ServiceLifecycle", package: "swift-service-lifecycle")
}

/// The dependencies of all three command targets.
var forCommands: [Target.Dependency] {
    [
        "Codec", "Cryptography", "Chain", "Texts", "Ledger", "API", "AlthingClient", "Terminal",
        "HomeDirectory",
        "KeyTool", "GenesisTool", argumentParser,
    ]
}

/// What the fuzz targets reach.
var fuzzed: [Target.Dependency] {
    [
        "Codec", "Cryptography", "StateTree", "Chain", "Texts", "Consensus", "Ledger", "Replica",
        "Host", "LightClient", "Networking", "Storage", "Terminal", "KeyTool", "GenesisTool",
        "Machine", "Discovery", "LedgerFixtures", "API", "APIServer", "Node", "Metering",
        "ContractKit", "CRocksDB", "StateQueries", log,
        .product(name: "HTTPTypes", package: "swift-http-types"),
        .product(name: "HummingbirdCore", package: "hummingbird"),
        .product(name: "NIOCore", package: "swift-nio"),
    ]
}

for target in package.targets where target.type == .test { target.dependencies.append("TestScale") }

// SwiftPM links all test targets into one binary, so `Tools/test TARGET` omits the others.
if let selected = Context.environment["ALTHING_TESTS"]?.split(separator: " ").map(String.init) {
    package.targets.removeAll { $0.type == .test && !selected.contains($0.name) }
}

// For Tools/fuzz alone: the sources of FuzzTests become a program, and our own targets are compiled
// with libFuzzer's counters and AddressSanitizer. No other build knows of it.
let isFuzzer = Context.environment["ALTHING_FUZZER"] == "1"
let sanitizers = ["-sanitize=fuzzer,address"]
if isFuzzer {
    package.targets.removeAll { $0.type == .test }
    package.targets.append(
        .executableTarget(
            name: "fuzzer", dependencies: fuzzed, path: "Tests/FuzzTests",
            exclude: ["Replay", "Corpus"],
            linkerSettings: [.unsafeFlags(sanitizers + ["-use-ld=lld"])]))
}

// Tools/build makes the development build: a testable release build that optimises only the
// dependencies and the hot targets, in which tests and local clusters spend their time. The other
// targets compile two to three times faster, and file by file after an edit.
let isDevelopment = Context.environment["ALTHING_DEVELOPMENT"] == "1"
let unlessShipped: BuildSettingCondition? = isDevelopment ? nil : .when(configuration: .debug)
let hot: Set = [
    "Mutants", "Codec", "Machine", "Cryptography", "StateTree", "Chain", "Consensus", "Ledger",
    "Replica", "Host", "Discovery", "Metering", "Storage", "Simulator", "LedgerFixtures",
    "LegacyStorage",
]
// `-O` would remove the `assert` calls of these.
let asserting: Set = ["Consensus"]

// Other targets compile the code of these again for their own types. The rest is called too seldom
// to be worth that time of the build.
let inlined: Set = ["Chain", "Codec", "Cryptography", "Machine", "Mutants", "StateTree"]

// Deliberate bugs for the mutation check exist only in debug and development builds.
let mutated: Set = ["Mutants", "simulate", "SimulatorTests"]

// Every target is compiled by the same rules.
for target in package.targets where target.type != .system {
    target.swiftSettings = [
        .enableUpcomingFeature("ExistentialAny"),
        .enableUpcomingFeature("MemberImportVisibility"),
        .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
        .enableExperimentalFeature("Lifetimes"),
    ]
    if isDevelopment {
        target.swiftSettings? += [.define("DEBUG"), .unsafeFlags(["-enable-testing"])]
    }
    if isDevelopment, !hot.contains(target.name) {
        target.swiftSettings?.append(
            .unsafeFlags([
                "-Onone", "-no-whole-module-optimization", "-incremental", "-enable-batch-mode",
                "-index-ignore-system-modules",
            ]))
    }
    // Nothing imports a test target, and a separate pass would expand all its macros again.
    if isDevelopment, target.type == .test {
        target.swiftSettings?.append(.unsafeFlags(["-no-emit-module-separately"]))
    }
    // The development binary builds `simulate-devnet` on demand instead.
    if !isDevelopment, target.name == "althing" {
        target.dependencies.append("SimulatedDevnet")
        target.swiftSettings?.append(.define("SIMULATOR"))
    }
    if inlined.contains(target.name) {
        // Generic code is specialised across targets: a decoder runs thirteen times faster.
        target.swiftSettings?.append(
            .unsafeFlags(["-cross-module-optimization"], .when(configuration: .release)))
    }
    if isDevelopment, asserting.contains(target.name) {
        target.swiftSettings?.append(.unsafeFlags(["-assert-config", "Debug"]))
    }
    // Without the optimiser the check of one key takes 20 ms, and tests make thousands of them.
    // They also run contracts for millions of instructions, and encode and hash every block.
    if ["Codec", "Cryptography", "Machine", "StateTree"].contains(target.name) {
        target.swiftSettings?.append(.unsafeFlags(["-O"], .when(configuration: .debug)))
    }
    if mutated.contains(target.name) {
        target.swiftSettings?.append(.define("MUTANTS", unlessShipped))
    }
    if isFuzzer {
        target.swiftSettings?.append(.unsafeFlags(sanitizers + ["-enable-testing"]))
    }
}
