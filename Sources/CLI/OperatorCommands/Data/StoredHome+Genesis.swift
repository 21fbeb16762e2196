import Chain
import Cryptography
import GenesisTool
import Host
import Node
import Storage
import Terminal

// Replacing a home's genesis. The caller keeps the node stopped.
extension StoredHome {
    /// Nil if the database is missing, empty or damaged.
    func storedGenesis() throws -> Digest? {
        try Database.checkSpace(at: files.data)
        return (try? Database(path: folder.database, createIfMissing: false))
            .flatMap { BlockStore(NodeTables(database: $0)).genesisHash }
    }

    /// Nil without a database.
    func lastHeight() throws -> Height? {
        guard files.exists(folder.database) else { return nil }
        do {
            return try open(folder.database) { $0.last?.height ?? $1.height }
        } catch let error as CommandError where error.code == "home.no_data" {
            return nil
        }
    }

    /// A genesis can be corrected only until its first block, and a home knows only its own blocks.
    func confirmReplacingGenesis(isConfirmed: Bool) throws {
        let name = "the genesis \(genesis.hash)"
        if let height = try lastHeight(), height > genesis.height {
            let kept = files.keptGenesisFile(genesis.hash)
            throw CommandError(
                genesis.continuation == nil ? "genesis.other" : "genesis.other_chain",
                "\(files.path) has blocks up to \(height) on \(name); nothing was changed",
                hint: genesis.continuation == nil
                    ? "if that chain was a rehearsal, move it aside and try again: "
                        + Shell.move(files.genesis, to: kept) + " && "
                        + StartCommandError.putAway(files, of: genesis.hash)
                    : "that restart has succeeded, so continue from its own `snapshot create`",
                exit: .refused)
        }
        guard !isConfirmed else { return }
        let question = "This node has no block on \(name). Is that true of every validator?"
        if Console.isInputTerminal, Console.confirm(question) { return }
        throw CommandError(
            genesis.continuation == nil ? "genesis.other" : "genesis.other_chain",
            "\(files.path) already has \(name), but no block on it; nothing was changed",
            hint: "ask the other operators. If no validator has a block on it either, repeat this "
                + "command with --replace-genesis", exit: .refused)
    }
}

extension NodeHome {
    func keptGenesisFile(_ hash: Digest) -> String { "\(path)/genesis-\(hash.hex.prefix(8)).json" }

    /// Saves a genesis that is being replaced.
    func keep(_ genesis: Genesis) throws {
        try GenesisFile.write(genesis, to: keptGenesisFile(genesis.hash))
    }

    func keptGenesis(_ hash: Digest) -> Genesis? {
        (try? GenesisFile.readChecked(keptGenesisFile(hash))).flatMap { $0.hash == hash ? $0 : nil }
    }
}
