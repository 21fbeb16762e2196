import Chain
import Codec
import Cryptography
import GenesisTool
import Host
import Ledger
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
        try install(seed(StateTree.apply(writes, version: 0, over: MemoryState())))
    }

    /// Gives every node a copy of a seeded database.
    func install(_ seed: Database) throws {
        for home in homes { try seed.checkpoint(at: HomeFolder(path: home.path).database) }
    }

    func seed(_ state: StateChanges) throws -> Database {
        let blocks = BlockStore(NodeTables(database: try Database(path: folder + "/seed")))
        var rows: [RowWrite] = []
        blocks.putGenesisHash(genesis.hash, in: &rows)
        blocks.tables.commit(state, with: rows)
        // Else the first validator would begin by reading all of it from the log.
        blocks.tables.database.emptyLog()
        // A chain that has grown has merged its tables on the way. Without this every validator
        // would merge the whole state while it is measured.
        blocks.tables.database.compact()
        return blocks.tables.database
    }
}

/// What grows with a chain.
struct ClusterSize {
    let validators: Int
    let idleAccounts: Int

    /// Makes the homes of such a cluster.
    func cluster(_ program: String, blockInterval: UInt64) throws
        -> Cluster
    {
        let cluster = try Cluster(
            program: program, blockInterval: blockInterval, idleInterval: 1_000,
            validators: validators)
        if idleAccounts > 0 { try cluster.writeState(accounts: idleAccounts, haveSigned: false) }
        return cluster
    }
}
