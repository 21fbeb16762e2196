import Chain
import Cryptography
import Foundation
import GenesisTool
import Host
import KeyTool
import Ledger
import StateTree
import Storage
import Terminal

/// The verified state from which a chain restarts, in a temporary database.
struct RestartState {
    let genesis: Genesis
    let header: Header
    let state: Snapshot

    /// - Parameter output: the database is created beside this file, because the directory for
    ///   temporary files may be small.
    static func read<Result>(
        _ snapshot: String, genesis path: String, beside output: String,
        _ work: (RestartState) throws -> Result
    ) throws -> Result {
        guard !FileManager.default.fileExists(atPath: output) else {
            throw CommandError("file.exists", "\(output) already exists", exit: .refused)
        }
        let (genesis, file) = (try GenesisFile.readChecked(path), try SnapshotFile(snapshot))
        let directory = "\(output).state-\(getpid())"
        defer { try? FileManager.default.removeItem(atPath: directory) }
        let blocks: BlockStore<NodeTables>
        do {
            blocks = BlockStore(NodeTables(database: try Database(path: directory)))
        } catch {
            throw CommandError("file.write", "cannot write \(output): \(error)")
        }
        if genesis.continuation?.follows(file.manifest.header) != true {
            try file.install(of: genesis, checkpoint: nil, into: blocks)
        }
        guard let state = blocks.tables.state() else {
            throw CommandError(
                "snapshot.unproven", "\(path) already continues \(snapshot)",
                hint: "pass the genesis of the chain that produced the snapshot: --genesis FILE",
                exit: .refused)
        }
        guard Queries.unknownVersion(to: SoftwareVersions(), over: state) == nil else {
            throw CommandError(
                "node.outdated", "this binary does not support the chain's protocol version",
                exit: .refused)
        }
        return try work(RestartState(genesis: genesis, header: file.manifest.header, state: state))
    }

    /// - Parameter name: a moniker or an operator's address.
    func validator(_ name: String) throws -> ValidatorRecord {
        let records = Queries.validators(over: state, limit: .max)
        let address = Address(given: name, prefix: genesis.prefix)
        let named = records.filter { $0.moniker == name || $0.operatorAddress == address }
        guard named.count == 1, let record = named.first else {
            throw CommandError(
                "validator.not_found",
                "\(named.isEmpty ? "no" : "more than one") validator is named `\(printable(name))`",
                hint: named.isEmpty
                    ? didYouMean(name, in: records.map(\.moniker)) : "use the operator address",
                exit: .notFound)
        }
        return record
    }
}
