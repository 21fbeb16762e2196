import ArgumentParser
import Chain
import Cryptography
import GenesisTool
import Node
import Terminal

/// Lets a founder verify the genesis, install it and start the node in one command.
struct LaunchOptions: ParsableArguments {
    @Option(help: "Install this genesis file first. Needs --genesis-hash.")
    var genesis: String?

    @Option(help: "Start only if the genesis has this hash, which you got from a trusted source.")
    var genesisHash: String?

    @Flag(help: "Let --genesis replace an earlier genesis on which no validator has a block.")
    var replaceGenesis = false

    func validate() throws {
        guard genesis != nil || !replaceGenesis else {
            throw ValidationError("--replace-genesis needs --genesis")
        }
        guard genesis == nil || genesisHash != nil else {
            throw ValidationError("--genesis needs --genesis-hash; ask the coordinator for it")
        }
    }

    /// - Parameter hash: the value of `--genesis-hash`, if any.
    static func read(_ path: String, hash: String?) throws -> Genesis {
        guard let hash else { return try GenesisFile.readOffered(path) }
        guard let expected = Digest(hex: hash.trimmingInvisible.lowercased()) else {
            throw ValidationError("--genesis-hash must be 64 hexadecimal digits")
        }
        let chain = try GenesisFile.readOffered(path)
        guard chain.hash == expected else {
            throw CommandError(
                "genesis.other", "\(path) has the hash \(chain.hash), not \(expected)",
                hint: "compare the file and the hash with the other operators; nothing was "
                    + "changed", exit: .refused)
        }
        return chain
    }

    func installGenesis(in home: NodeHome) throws {
        guard let genesisHash else { return }
        let chain = try Self.read(genesis ?? home.genesis, hash: genesisHash)
        let key = home.usesRemoteSigner ? nil : try home.readKey(.consensus).publicKey
        if !home.exists(home.genesis) {
            try GenesisFile.write(chain, to: home.genesis)
        } else if try GenesisFile.readChecked(home.genesis).hash != chain.hash {
            try replace(in: StoredHome(home), by: chain)
        } else {
            return
        }
        if let key, try !chain.validatorSet().validators.contains(where: { $0.key == key }) {
            Console.note("warning: the genesis has no entry for this node; it starts as a follower")
        }
    }

    /// The signing record stays, because votes are bound to their genesis.
    private func replace(in home: StoredHome, by chain: Genesis) throws {
        guard home.genesis.continuation == nil, chain.continuation == nil else {
            throw CommandError(
                "genesis.other", "\(home.files.path) has another genesis, \(home.genesis.hash)",
                hint: "only `snapshot restore --genesis` switches to a restart. If this node has "
                    + "already switched, start it without --genesis and --genesis-hash",
                exit: .refused)
        }
        try home.files.makeFolders()
        try home.files.whileStopped {
            try home.mapped {
                try home.confirmReplacingGenesis(isConfirmed: replaceGenesis)
                try home.files.keep(home.genesis)
                try home.folder.removeChainData()
                try GenesisFile.write(chain, to: home.files.genesis)
            }
        }
        Console.note("replaced the genesis \(home.genesis.hash)")
    }
}
