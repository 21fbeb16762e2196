import Chain
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import HomeDirectory
import KeyTool
import Node
import Terminal

/// Makes the directory of a new devnet: keys, a genesis file and the validators' homes.
struct DevnetFounder {
    var path: String
    var validators = 4
    /// NAME=VALUE for parameters of the genesis.
    var settings: [String] = []
    /// The first port to try for peers; those of the APIs begin a hundred above.
    var firstPort: Int?
    var parameters = Parameters.development
    var decimals: UInt8 = 6
    var revision = Revision.newest
    /// In whole tokens.
    var faucetTokens: UInt64 = 100_000_000
    /// Whether the chain starts in the past, for `DemoStory`.
    var isDemo = false

    static let accounts = [
        "alice", "bob", "carol", "dave", "erin", "frank", "grace", "heidi", "ivan", "judy",
    ]
    /// Its key is in a home of its own, so that it is none of `@accounts`.
    static let faucet = "faucet"
    /// Everybody knows it, so that the page can pay from the faucet without a terminal.
    static let faucetSeed = [UInt8](repeating: 0xFA, count: 32)

    private var token: UInt64 { (0..<decimals).reduce(1) { units, _ in 10 * units } }

    /// Selects mainnet rules, with the default parameters or those of a genesis file. Blocks and
    /// epochs are as short as mainnet bounds allow, so that a warp is fast.
    mutating func useMainnetRules(from file: String?) throws {
        let source = try file.map { try GenesisFile.read($0) }
        decimals = source?.nativeAsset.decimals ?? decimals
        revision = source?.revision ?? revision
        // Deposits are bounded by the supply, but a needlessly large supply inflates rewards.
        faucetTokens = max(1_000_000, (source?.supply?.value ?? 0) / token)
        parameters = (source?.parameters ?? .standard).rehearsal
        try parameters.set(.general(.blockInterval), to: .integer(20))
        try parameters.set(.general(.epochLength), to: .integer(16))
        if let file,
            let problem = parameters.validate(supply: nil, revision, decimals: decimals).first
        {
            throw CommandError(
                "devnet.parameters", "\(file) breaks a mainnet bound: \(problem)",
                hint: "use the genesis of a main or test chain", exit: .refused)
        }
    }

    /// - Throws: with nothing left of it, if it cannot be finished.
    func found() throws {
        let manager = FileManager.default
        try checkIsEmpty()
        let isThere = manager.fileExists(atPath: path)
        do {
            try DurableFile.createDirectory(path)
            try make()
        } catch {
            for name in Devnet.names(in: path) {
                try? manager.removeItem(atPath: path + "/" + name)
            }
            if !isThere { rmdir(path) }
            throw error is CommandError
                ? error
                : CommandError("file.write", "cannot create \(path): \(Devnet.reason(error))")
        }
    }

    /// Another command may have used the directory meanwhile, and a failure deletes everything.
    func checkIsEmpty() throws {
        guard !Devnet.names(in: path).isEmpty else { return }
        throw CommandError(
            "devnet.folder", "\(path) is not empty", hint: "choose another --home", exit: .refused)
    }

    /// Throws what `found` would, without touching the devnet's directory.
    func dryRun() throws {
        var copy = self
        copy.path = NSTemporaryDirectory() + "althing-devnet-\(UUID().uuidString)"
        defer { try? FileManager.default.removeItem(atPath: copy.path) }
        try copy.found()
    }

    private func make() throws {
        let now = Timestamp.machine
        let number = String(UInt16.random(in: .min ... .max), radix: 16)
        let age = isDemo ? DemoStory.duration : 0
        // The web app marks the data of a `demo-` chain as samples.
        guard let id = ChainID("\(isDemo ? "demo" : "devnet")-\(number)") else {
            preconditionFailure("the name is a chain id")
        }
        var genesis = Genesis(
            chainID: id, revision: revision, time: now.lowered(by: age),
            prefix: Address.defaultPrefix,
            nativeAsset: Asset(symbol: "alt", decimals: decimals), parameters: parameters)
        genesis.treasury = [balance(1_000_000)]
        if isDemo { genesis.community = DemoStory.community }
        for setting in (isDemo ? DemoStory.settings : []) + settings { try genesis.set(setting) }
        if !settings.contains(where: { $0.hasPrefix("staking.unbonding") }) {
            DevnetFounder.lengthenUnbonding(in: &genesis.parameters)
        }
        let keystore = Keystore(home: path)
        for name in DevnetFounder.accounts {
            genesis.accounts.append(try account(name, 1_000_000, in: keystore))
        }
        genesis.accounts.append(
            GenesisAccount(
                address: try Self.saveFaucetKey(in: path), balances: [balance(faucetTokens)],
                name: Self.faucet))
        var ports = FreePorts(first: firstPort)
        // The demo's votes need the same total stake with any number of validators.
        let selfBond = isDemo ? 400_000 / UInt64(validators) : 100_000
        var places: [DevelopmentConditions.Place] = []
        for number in 1...validators {
            let name = "validator\(number)"
            let home = NodeHome("\(path)/\(name)")
            let peers = try ports.next(\.peers)
            genesis.accounts.append(try account(name, 1_000, in: keystore))
            try settle(home, name, peers, try ports.next(\.apis))
            let networkKey = try home.readKey(.network).publicKey
            places.append(.init(node: networkKey))
            genesis.validators.append(
                GenesisEntry(
                    chainID: id, operatorKey: try keystore.load(name, password: nil),
                    consensusKey: try home.readKey(.consensus), networkKey: networkKey,
                    endpoint: "127.0.0.1:\(peers)", moniker: name, commission: 500,
                    selfBond: max(Amount(selfBond * token), genesis.parameters.minSelfBond)))
        }
        try GenesisFile.write(genesis.sorted, to: HomeEntry.genesis.path(in: path))
        // What a parameter has to do with others shows in the whole alone.
        _ = try GenesisFile.readChecked(HomeEntry.genesis.path(in: path))
        for number in 1...validators {
            try GenesisFile.write(
                genesis.sorted, to: HomeEntry.genesis.path(in: "\(path)/validator\(number)"))
        }
        let first = try DevnetNode(number: 1, in: path)
        try Profile(node: first.api).written(into: "")
            .save(as: Profile.file(home: path))
        try Devnet.write(
            DevelopmentConditions(
                since: now, clockOffsetMilliseconds: -Int64(age), places: places),
            to: DevnetClock.file(in: path))
        try Devnet.write(Devnet.Record(changed: now), to: "\(path)/\(DevnetDirectory.record)")
    }

    @discardableResult
    static func saveFaucetKey(in devnet: String) throws -> Address {
        let keystore = Keystore(home: "\(devnet)/\(faucet)")
        if try keystore.names().isEmpty {
            try keystore.create(faucet, key: SigningKey(seed: faucetSeed), password: nil)
        }
        return try keystore.address(named: faucet)
    }

    /// Stake has to be liable for as long as a vote about staking lasts, however long the user
    /// makes votes.
    private static func lengthenUnbonding(in parameters: inout Parameters) {
        let longest =
            [Track.parameter, .people, .protocol].map { (track) -> UInt64 in
                let row = parameters.row(track)
                return row.period.addingReportingOverflow(row.delay).partialValue
            }.max() ?? 0
        guard longest > parameters.unbonding else { return }
        // Where it may not be so long, the check of the whole genesis says why.
        try? parameters.set(.general(.unbonding), to: .integer(longest))
    }

    private func balance(_ tokens: UInt64) -> AssetBalance {
        AssetBalance(amount: Amount(tokens * token))
    }

    /// Makes a key that is not encrypted, and whose file says so.
    private func account(
        _ name: String, _ tokens: UInt64, in keystore: Keystore
    ) throws -> GenesisAccount {
        let key = SigningKey(seed: SecureRandom.bytes(count: 32))
        try keystore.create(name, key: key, password: nil)
        return GenesisAccount(
            address: Address(key.publicKey), balances: [balance(tokens)], name: name)
    }

    private func settle(_ home: NodeHome, _ name: String, _ peers: Int, _ api: Int) throws {
        try home.makeFolders()
        for key in [NodeHome.Key.consensus, .network] {
            try home.writeKey(key, seed: SecureRandom.bytes(count: 32))
        }
        var settings = NodeConfiguration()
        settings.moniker = name
        settings.listen = .init(host: "127.0.0.1", port: peers)
        settings.api = .init(host: "127.0.0.1", port: api)
        try settings.toml.save(as: home.configuration)
    }
}

/// Ports at which nobody listens, each given once.
struct FreePorts {
    static let searched = 1_000

    var peers: Int
    var apis: Int

    init(first: Int?) {
        peers = first ?? NodeConfiguration().listen.port
        apis = first.map { $0 + 100 } ?? NodeConfiguration().api.port
    }

    mutating func next(_ path: WritableKeyPath<FreePorts, Int>) throws -> Int {
        let start = self[keyPath: path]
        guard let port = (start..<start + Self.searched).first(where: LocalPort.isFree) else {
            throw CommandError(
                "devnet.ports", "no port is free from \(start) to \(start + Self.searched - 1)",
                hint: "choose another range with --ports")
        }
        self[keyPath: path] = port + 1
        return port
    }
}
