import Chain
import Codec
import Cryptography
import Foundation
import GenesisTool
import HomeDirectory
import LightClient
import Terminal

/// The chain that a home directory trusts, stored as a light client under its chain ID. A home can
/// have more from earlier releases or a genesis file, until `genesis follow` selects one.
struct PinnedChains {
    let home: String

    private var directory: String { HomeEntry.lightClients.path(in: NodeHome(home).path) }

    /// No other file in the directory has a chain ID as its name.
    private var names: [String] {
        ((try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? [])
            .filter { ChainID($0) != nil }.sorted()
    }

    func all() throws -> [LightClient] {
        try names.map { name in
            let file = "\(directory)/\(name)"
            guard let bytes = FileManager.default.contents(atPath: file),
                let client = try? LightClient(decoding: Array(bytes))
            else {
                throw CommandError(
                    "light.damaged", "\(file) is corrupt or unreadable",
                    hint: "pin the chain again: " + NextCommand.text(["genesis", "follow"]),
                    exit: .storage)
            }
            return client
        }
    }

    /// The genesis that the user installed in this home, as for a node or a devnet.
    func ownGenesis() -> Genesis? {
        let files = NodeHome(home)
        return files.exists(files.genesis) ? try? GenesisFile.readChecked(files.genesis) : nil
    }

    /// The last checkpoint that this home's node has saved, which ends `SavedCheckpoint`'s line.
    func ownCheckpoint() -> Checkpoint? {
        let file = HomeEntry.checkpoint.path(in: NodeHome(home).path)
        let words = (try? GivenText.read(file: file))?.split(whereSeparator: \.isWhitespace)
        return words?.last.flatMap { Checkpoint(String($0)) }
    }

    func save(_ client: LightClient) throws {
        try write(client.encoded(), to: "\(directory)/\(client.chainID)")
    }

    /// Like `save`, unless another command has meanwhile pinned a later block or another chain.
    ///
    /// - Parameter earlier: the pinned genesis hashes when this command started.
    func advance(to client: LightClient, since earlier: [Digest]) throws {
        let pinned = try all()
        if let same = pinned.first(where: { $0.genesisHash == client.genesisHash }) {
            guard same.height <= client.height else { return }
        } else {
            guard pinned.map(\.genesisHash) == earlier else { return }
        }
        try save(client)
    }

    /// Makes this the only pinned chain.
    func replace(with client: LightClient) throws {
        try save(client)
        for name in names where name != client.chainID.text {
            do {
                try FileManager.default.removeItem(atPath: "\(directory)/\(name)")
            } catch {
                throw CommandError(
                    "file.write", "cannot delete \(directory)/\(name): \(error)", exit: .storage)
            }
        }
    }

    /// Whether the user has entered this genesis hash.
    func isConfirmed(_ hash: Digest) -> Bool {
        FileManager.default.fileExists(atPath: "\(directory)/confirmed-\(hash.hex)")
    }

    func confirm(_ hash: Digest) throws { try write([], to: "\(directory)/confirmed-\(hash.hex)") }

    func genesisFile(_ hash: Digest) -> String { "\(directory)/genesis-\(hash.hex)" }

    func write(_ bytes: [UInt8], to file: String) throws {
        guard FileManager.default.contents(atPath: file) != Data(bytes) else { return }
        do {
            try HomeEntry.lightClients.createDirectory(in: NodeHome(home).path)
            try DurableFile.replace(file, with: bytes, access: HomeEntry.lightClients.access)
        } catch {
            throw CommandError("file.write", "cannot write \(file): \(error)", exit: .storage)
        }
    }
}
