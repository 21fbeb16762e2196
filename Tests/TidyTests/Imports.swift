/// What each target may import: the graph of the architecture as data. A target that needs more
/// needs a reason first.
enum Imports {
    private static let system: Set = [
        "CDispatch", "Darwin", "Dispatch", "Foundation", "Glibc", "Musl", "Synchronization",
    ]
    private static let pure: Set = ["Codec", "Cryptography", "Mutants"]
    private static let commands = pure.union(system).union([
        "API", "AlthingClient", "ArgumentParser", "Chain", "FoundationNetworking", "GenesisTool",
        "KeyTool", "Ledger", "Terminal", "Texts",
    ])

    /// By the target's folder.
    static let allowed: [String: Set<String>] = [
        "Sources/Mutants": [],
        "Sources/Codec": ["CPrefetch"],
        "Sources/Machine": [],
        "Sources/Cryptography": ["Codec", "COpenSSL", "CSodium", "Mutants"],
        "Sources/StateTree": pure,
        "Sources/Chain": pure,
        "Sources/Discovery": pure,
        "Sources/Texts": pure.union(["Chain"]),
        "Sources/Consensus": pure.union(["Chain", "OrderedCollections"]),
        "Sources/Ledger": pure.union(["Chain", "Machine", "StateTree", "OrderedCollections"]),
        "Sources/Replica": pure.union(["Chain", "Consensus", "OrderedCollections"]),
        "Sources/Host": pure.union([
            "Chain", "Consensus", "Ledger", "LightClient", "Replica", "StateTree",
        ]),
        "Sources/LightClient": pure.union(["Chain", "StateTree"]),
        "Sources/Simulator": pure.union([
            "Chain", "StateTree", "Consensus", "ContractKit", "Discovery", "Host", "Ledger",
            "Replica",
        ]),
        "Sources/ContractKit": pure.union([
            "Chain", "ContractFiles", "Foundation", "Ledger", "Machine", "StateTree", "Texts",
        ]),
        "Sources/Metering": ["Synchronization"],
        "Sources/Sockets": system.union(["Discovery", "Logging", "NIOCore"]),
        "Sources/Networking": pure.union(system).union([
            "Discovery", "Logging", "NIOCore", "NIOPosix", "NIOSOCKS", "Sockets",
        ]),
        "Sources/Storage": pure.union(system).union([
            "Chain", "CRocksDB", "Host", "Metering", "StateTree",
        ]),
        "Tools/indexer": system.union([
            "AlthingHTTP", "ArgumentParser", "CIndexer", "FoundationEssentials",
            "FoundationNetworking", "PackageDescription",
        ]),
        "Sources/API": pure.union(["Chain", "Foundation", "Ledger", "StateTree", "Texts"]),
        "Sources/AlthingHTTP": system.union(["AlthingCurl", "FoundationNetworking"]),
        "Sources/AlthingClient": pure.union(system).union([
            "API", "AlthingHTTP", "Chain", "FoundationNetworking", "LightClient", "StateTree",
        ]),
        "Sources/APIServer": pure.union(system).union([
            "API", "Chain", "Discovery", "HTTPTypes", "HummingbirdCore", "Ledger", "Logging",
            "NIOCore", "NIOHTTP1", "NIOPosix", "PageFiles", "ServiceLifecycle", "Sockets",
            "StateTree", "Texts", "UnixSignals", "CZlib", "Metering",
        ]),
        "Sources/Node": pure.union(system).union([
            "API", "APIServer", "Chain", "Consensus", "Discovery", "Host", "Ledger", "LightClient",
            "Logging", "Networking", "Replica", "ServiceLifecycle", "Sockets", "StateTree",
            "Storage", "SettingsFormat", "Texts", "Metering",
        ]),
        "Sources/SettingsFormat": ["Chain", "Foundation", "TOMLKit", "Texts"],
        "Sources/CommandSupport": commands.union([
            "APIServer", "ContractKit", "LightClient", "SettingsFormat", "StateTree",
        ]),
        "Sources/ClientCommands": commands.union([
            "APIServer", "CommandSupport", "ContractKit", "Machine",
        ]),
        "Sources/OperatorCommands": commands.union([
            "APIServer", "CommandSupport", "Host", "LightClient", "Logging", "Node",
            "ServiceLifecycle",
            "SettingsFormat", "StateTree", "Storage", "UnixSignals",
        ]),
        "Sources/SimulatedDevnet": ["Chain", "OperatorCommands", "Simulator"],
        "Sources/althing": [
            "ArgumentParser", "ClientCommands", "CommandSupport", "Cryptography", "Foundation",
            "GenesisTool", "KeyTool", "OperatorCommands", "SimulatedDevnet", "Terminal",
        ],
        "Sources/Terminal": pure.union(system).union(["ArgumentParser", "Chain", "Texts"]),
        "Tools/keys": pure.union(system).union(["ArgumentParser", "Terminal"]),
        "Tools/genesis": pure.union(system).union([
            "ArgumentParser", "Chain", "KeyTool", "Ledger", "Terminal", "Texts",
        ]),
        "Tools/simulate": pure.union(system).union([
            "ArgumentParser", "Chain", "Consensus", "Simulator",
        ]),
        "Tools/simulate-devnet": [
            "ArgumentParser", "Foundation", "OperatorCommands", "SimulatedDevnet", "Terminal",
        ],
        "Tools/harness": system,
        "Tools/faults": system.union(["ArgumentParser", "FoundationNetworking", "Harness"]),
        "Tools/benchmark": pure.union(system).union([
            "ArgumentParser", "Chain", "Consensus", "Dispatch", "NIOCore", "NIOHTTP1", "NIOPosix",
            "GenesisTool", "KeyTool", "Ledger", "Node", "Replica", "StateTree", "Storage",
            "Terminal", "ContractKit", "Harness", "Host", "LegacyStorage",
        ]),
    ]

    /// The folders whose code has no I/O, clock, chance or task.
    static let pureFolders = [
        "Sources/Mutants", "Sources/Codec", "Sources/Cryptography", "Sources/StateTree",
        "Sources/Chain", "Sources/Texts", "Sources/Consensus", "Sources/Ledger", "Sources/Replica",
        "Sources/Host", "Sources/LightClient", "Sources/Machine", "Sources/Discovery",
    ]
}
