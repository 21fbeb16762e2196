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

    func installGenesis(in home: NodeHome) throws {
        guard let genesisHash else { return }
        guard let expected = Digest(hex: genesisHash.trimmingInvisible.lowercased()) else {
            throw ValidationError("--genesis-hash must be 64 hexadecimal digits")
        }
        func read(_ path: String) throws -> Genesis {
            let chain = try GenesisFile.readChecked(path)
            guard chain.hash == expected else {
                throw CommandError(
                    "genesis.other", "\(path) has the hash \(chain.hash), not \(expected)",
                    hint: "compare the file and the hash with the other operators; nothing was "
                        + "changed", exit: .refused)
            }
            return chain
        }
        let key = home.usesRemoteSigner ? nil : try home.readKey(.consensus).publicKey
        let chain = try read(genesis ?? home.genesis)
        guard !home.exists(home.genesis) else {
            _ = try read(home.genesis)
            return
        }
        try GenesisFile.write(chain, to: home.genesis)
        if let key, try !chain.validatorSet().validators.contains(where: { $0.key == key }) {
            Console.note("warning: the genesis has no entry for this node; it starts as a follower")
        }
    }
}
