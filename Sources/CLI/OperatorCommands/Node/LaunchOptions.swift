import ArgumentParser
import Chain
import Cryptography
import GenesisTool
import Terminal

/// Lets a founder verify the genesis, install it and start the node in one command.
struct LaunchOptions: ParsableArguments {
    @Option(help: "Install this genesis file first. Needs --genesis-hash.")
    var genesis: String?

    @Option(help: "Start only if the genesis has this hash, which you got from a trusted source.")
    var genesisHash: String?

    func validate() throws {
        guard genesis == nil || genesisHash != nil else {
            throw ValidationError("--genesis needs --genesis-hash; ask the coordinator for it")
        }
    }

    /// - Parameter hash: the value of `--genesis-hash`, if any.
    static func read(_ path: String, hash: String?) throws -> Genesis {
        guard let hash else { return try GenesisFile.readChecked(path) }
        guard let expected = Digest(hex: hash.trimmingInvisible.lowercased()) else {
            throw ValidationError("--genesis-hash must be 64 hexadecimal digits")
        }
        let chain = try GenesisFile.readChecked(path)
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
        guard !home.exists(home.genesis) else {
            _ = try Self.read(home.genesis, hash: genesisHash)
            return
        }
        try GenesisFile.write(chain, to: home.genesis)
        if let key, try !chain.validatorSet().validators.contains(where: { $0.key == key }) {
            Console.note("warning: the genesis has no entry for this node; it starts as a follower")
        }
    }
}
