import Chain
import Codec
import Cryptography
import Foundation
import GenesisTool
import Host
import Ledger
import LegacyStorage
import Node
import StateTree
import Storage

extension Cluster {
    /// Gives the validators a first state with more accounts than a genesis holds.
    ///
    /// - Parameter haveSigned: whether each has a second record beside its balance.
    func writeState(accounts count: Int, haveSigned: Bool) throws {
        let supplyKey = StateKey.supply(.native).bytes
        let supply = (genesis.supply?.value ?? 0) + Transfers.amount.value * UInt64(count)
        var writes = Ledger.genesis(genesis).changes.writes.filter { $0.key != supplyKey }
        writes.append(StateWrite(key: supplyKey, value: Amount(supply).encoded()))
        let balance = Transfers.amount.encoded()
        for number in 0..<UInt64(count) {
            let key = PublicKey(Digest(.address, encoding: number).bytes)
            let address = Address(key)
            writes.append(StateWrite(key: StateKey.balance(address, .native).bytes, value: balance))
            guard haveSigned else { continue }
            let account = Account(sequence: 1, authority: .key(key))
            writes.append(
                StateWrite(key: StateKey.account(address).bytes, value: account.encoded()))
        }
        writes.sort { BytesKey.precedes($0.key, $1.key) }
        let state = StateTree.apply(writes, version: 0, over: MemoryState())
        try install(seeds(of: state, for: [program]))
    }

    /// Gives every node a copy of the database that was seeded for its binary.
    func install(_ seeds: [Program: Database]) throws {
        guard let seed = seeds[program] else { preconditionFailure("every binary has a seed") }
        for home in homes {
            let path = HomeFolder(path: home.path).database
            try seed.checkpoint(at: path)
            guard !seed.isLegacy else { continue }
            // A checkpoint omits the tree files, which the node would have to rebuild.
            let tree = "/" + Database.treeDirectory
            try FileManager.default.copyItem(atPath: seed.path + tree, toPath: path + tree)
        }
    }

    /// Stores a genesis state once in each data format that the binaries need.
    func seeds(of state: StateChanges, for programs: [Program]) throws -> [Program: Database] {
        let probe = HomeFolder(path: homes[0].path)
        let rows = try writeProbe(at: probe.database)
        defer { try? FileManager.default.removeItem(atPath: probe.database) }
        var seeds: [Program: Database] = [:]
        for program in programs {
            let isLegacy = try !program.supportsDatabase(in: probe.path)
            let existing = seeds.values.first { $0.isLegacy == isLegacy }
            seeds[program] = try existing ?? seed(state, rows, isLegacy: isLegacy)
        }
        return seeds
    }

    /// Release 0.4 shares the layout of new databases, and would refuse only their format number.
    private func create(at path: String) throws -> NodeTables {
        let tables = NodeTables(database: try Database(path: path))
        if genesis.revision <= .four {
            tables.write([.put(.meta, MetaKey.format.bytes, bigEndian(5))])
        }
        return tables
    }

    /// Writes a small database in the newest layout, and returns the rows that identify its chain.
    private func writeProbe(at path: String) throws -> [RowWrite] {
        let blocks = BlockStore(try create(at: path))
        var rows: [RowWrite] = []
        blocks.putGenesisHash(genesis.hash, in: &rows)
        blocks.tables.commit(Ledger.genesis(genesis).changes, with: rows)
        blocks.tables.sync()
        return rows
    }

    private func seed(_ state: StateChanges, _ rows: [RowWrite], isLegacy: Bool) throws -> Database
    {
        let database: Database
        if isLegacy {
            database = try LegacyDatabase.seed(
                at: folder + "/legacy-seed", state.writes, rows: rows)
        } else {
            let tables = try create(at: folder + "/seed")
            tables.commit(state, with: rows)
            database = tables.database
        }
        // Otherwise the nodes would replay and compact the whole state while they are measured.
        database.emptyLog()
        database.compact()
        return database
    }
}

/// What grows with a chain.
struct ClusterSize {
    let validators: Int
    let idleAccounts: Int

    /// Makes the homes of such a cluster.
    func cluster(_ program: Program, blockInterval: UInt64) throws
        -> Cluster
    {
        let cluster = try Cluster(
            program: program, blockInterval: blockInterval, idleInterval: 1_000,
            validators: validators)
        if idleAccounts > 0 { try cluster.writeState(accounts: idleAccounts, haveSigned: false) }
        return cluster
    }
}
