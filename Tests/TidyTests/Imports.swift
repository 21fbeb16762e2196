/// What each target may import: the graph of the architecture as data. A target that needs more
/// needs a reason first.
enum Imports {
    private static let system: Set = [
        "CDispatch", "Darwin", "Dispatch", "Foundation", "Glibc", "Musl", "Synchronization",
    ]
    private static let pure: Set = ["Codec", "Cryptography", "Mutants"]
    private static let commands = pure.union(system).union([
        "API", "AlthingClient", "ArgumentParser", "Chain", "FoundationNetworking", "GenesisTool",
        "HomeDirectory", "KeyTool", "Ledger", "Terminal", "Texts",
    ])

    /// By the target's folder.
    static let allowed: [String: Set<String>] = [
        "Sources/Core/Mutants": [],
        "Sources/Core/Codec": ["CPrefetch"],
        "Sources/Core/Machine": [],
        "Sources/Core/Cryptography": ["Codec", "COpenSSL", "CSodium", "Mutants"],
        "Sources/Core/StateTree": pure,
        "Sources/Core/Chain": pure,
        "Sources/Core/Discovery": pure,
        "Sources/Core/Texts": pure.union(["Chain"]),
        "Sources/Core/Consensus": pure.union(["Chain", "OrderedCollections"]),
        "Sources/Core/Ledger": pure.union(["Chain", "Machine", "StateTree", "OrderedCollections"]),
        "Sources/Core/Replica": pure.union(["Chain", "Consensus", "OrderedCollections"]),
        "Sources/Core/Host": pure.union([
            "Chain", "Consensus", "Ledger", "LightClient", "Replica", "StateTree",
        ]),
        "Sources/Core/LightClient": pure.union(["Chain", "StateTree"]),
        "Sources/Simulator": pure.union([
            "Chain", "StateTree", "Consensus", "ContractKit", "Discovery", "Host", "Ledger",
            "Replica",
        ]),
        "Sources/Client/ContractKit": pure.union([
            "Chain", "ContractFiles", "Foundation", "Ledger", "Machine", "StateTree", "Texts",
        ]),
        "Sources/Client/Metering": ["Synchronization"],
        "Sources/Client/HomeDirectory": system,
        "Sources/Client/StateQueries": pure.union([
            "API", "Chain", "Ledger", "Metering", "StateTree", "Synchronization",
        ]),
        "Sources/Server/Sockets": system.union(["Discovery", "Logging", "NIOCore"]),
        "Sources/Server/Networking": pure.union(system).union([
            "Discovery", "Logging", "NIOCore", "NIOPosix", "NIOSOCKS", "Sockets",
        ]),
        "Sources/Server/Storage": pure.union(system).union([
            "Chain", "CRocksDB", "HomeDirectory", "Host", "Metering", "StateTree",
        ]),
        "Tools/indexer": system.union([
            "AlthingHTTP", "ArgumentParser", "CIndexer", "FoundationEssentials",
            "FoundationNetworking", "PackageDescription",
        ]),
        "Sources/Client/API": pure.union(["Chain", "Foundation", "Ledger", "StateTree", "Texts"]),
        "Sources/Client/AlthingHTTP": system.union(["AlthingCurl", "FoundationNetworking"]),
        "Sources/Client/AlthingClient": pure.union(system).union([
            "API", "AlthingHTTP", "Chain", "FoundationNetworking", "Ledger", "LightClient",
            "StateQueries", "StateTree",
        ]),
        "Sources/Server/APIServer": pure.union(system).union([
            "API", "Chain", "Discovery", "HTTPTypes", "HummingbirdCore", "Ledger", "Logging",
            "NIOCore", "NIOHTTP1", "NIOPosix", "AlthingWebApp", "ServiceLifecycle", "Sockets",
            "StateTree", "Texts", "UnixSignals", "CZlib", "Metering", "StateQueries",
        ]),
        "Sources/Server/Node": pure.union(system).union([
            "API", "APIServer", "Chain", "Consensus", "Discovery", "Host", "Ledger", "LightClient",
            "Logging", "Networking", "Replica", "ServiceLifecycle", "Sockets", "StateTree",
            "Storage", "SettingsFormat", "Texts", "Metering", "HomeDirectory", "StateQueries",
            "AlthingMalloc",
        ]),
        "Sources/Server/SettingsFormat": ["Chain", "Foundation", "TOMLKit", "Texts"],
        "Sources/CLI/CommandSupport": commands.union([
            "ContractKit", "LightClient", "ListReader", "SettingsFormat", "StateTree",
        ]),
        "Sources/CLI/ClientCommands": commands.union([
            "APIServer", "CommandSupport", "ContractKit", "ListReader", "Machine",
        ]),
        "Sources/CLI/OperatorCommands": commands.union([
            "APIServer", "CommandSupport", "Host", "LightClient", "Logging", "Node",
            "ServiceLifecycle",
            "SettingsFormat", "StateTree", "Storage", "UnixSignals",
        ]),
        "Sources/CLI/SimulatedDevnet": ["Chain", "OperatorCommands", "Simulator"],
        "Sources/althing": [
            "ArgumentParser", "ClientCommands", "CommandSupport", "Cryptography", "Foundation",
            "GenesisTool", "KeyTool", "ListReader", "OperatorCommands", "SimulatedDevnet",
            "Terminal",
        ],
        "Sources/CLI/Terminal": pure.union(system).union(["ArgumentParser", "Chain", "Texts"]),
        "Sources/CLI/ListReader": [
            "ArgumentParser", "Chain", "Cryptography", "Foundation", "Terminal",
        ],
        "Tools/keys": pure.union(system).union([
            "ArgumentParser", "Chain", "HomeDirectory", "Terminal",
        ]),
        "Tools/genesis": pure.union(system).union([
            "ArgumentParser", "Chain", "HomeDirectory", "KeyTool", "Ledger", "ListReader",
            "Terminal", "Texts",
        ]),
        "Tools/simulate": pure.union(system).union([
            "ArgumentParser", "Chain", "Consensus", "Simulator",
        ]),
        "Tools/simulate-devnet": [
            "ArgumentParser", "Foundation", "OperatorCommands", "SimulatedDevnet", "Terminal",
        ],
        "Tools/generate": ["Foundation"],
        "Tools/harness": system,
        "Tools/faults": system.union(["ArgumentParser", "FoundationNetworking", "Harness"]),
        "Tools/benchmark": pure.union(system).union([
            "ArgumentParser", "Chain", "Consensus", "Dispatch", "NIOCore", "NIOHTTP1", "NIOPosix",
            "GenesisTool", "KeyTool", "Ledger", "Node", "Replica", "StateTree", "Storage",
            "Terminal", "ContractKit", "Harness", "Host", "LegacyStorage",
        ]),
    ]

    /// The folders whose code has no I/O, clock, chance or task.
    static let pureFolders = allowed.keys.filter { $0.hasPrefix("Sources/Core/") }.sorted()
}
