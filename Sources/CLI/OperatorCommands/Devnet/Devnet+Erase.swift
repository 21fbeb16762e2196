import Chain
import Cryptography
import Foundation
import GenesisTool
import HomeDirectory
import KeyTool
import Terminal

extension Devnet {
    /// Stops the devnet and deletes its own files. The directory stays if it has others.
    ///
    /// - Throws: `devnet.keys` if the user added a key, which may control real funds.
    static func erase(_ path: String) async throws {
        let devnet = try Devnet(path, readsNodes: false)
        try await devnet.alone {
            if let file = try devnet.addedKeyFiles().first {
                throw CommandError(
                    "devnet.keys",
                    "nothing was deleted, because \(printable(file)) holds a key that you added",
                    hint: "move it out of the devnet, or delete it, and repeat this command; your "
                        + "own keys belong in ~/.althing/default/keys", exit: .refused)
            }
            NodeProcess.end(Array(devnet.processes().values))
            eraseFiles(devnet.path)
        }
        DevnetLinks().remove(devnet.path)
    }

    /// A name is no proof: the user may have replaced `alice` with a real key.
    func addedKeyFiles() throws -> [String] {
        let faucet = Address(SigningKey(seed: DevnetFounder.faucetSeed).publicKey)
        let genesis = try genesis()
        let funded = Set(genesis.accounts.map(\.address) + [faucet])
        let homes = [path] + Devnet.names(in: path).filter(Devnet.isOwn).map { "\(path)/\($0)" }
        let addedHomes = Devnet.names(in: path).filter {
            DevnetNode.number(named: $0) ?? 0 > genesis.validators.count
        }
        let addedKeys = homes.map(Keystore.init).flatMap { store in
            Devnet.names(in: store.folder).filter { file in
                let name = String(file.dropLast(".json".count))
                let isGenerated =
                    DevnetFounder.accounts.contains(name) || name == DevnetFounder.faucet
                    || DevnetNode.number(named: name) != nil
                guard file == name + ".json", isGenerated,
                    let address = try? store.address(named: name)
                else { return true }
                return !funded.contains(address)
            }.map { "\(store.folder)/\($0)" }
        }
        return addedKeys + addedHomes.map { "\(path)/\($0)" }
    }

    private static let entries: [HomeEntry] = [
        .keys, .genesis, .profile, .contacts, .lastTransaction, .lightClients, .lanes, .payments,
        .notify, .unconfirmed,
    ]
    private static let files: [String] =
        entries.map(\.name) + [
            "logs", "saved", "restored", DevnetFounder.faucet, DevnetDirectory.conditions,
            DevnetDirectory.record,
        ]

    private static func isOwn(_ name: String) -> Bool {
        files.contains(name) || DevnetNode.number(named: name) != nil
            || StoredLocalnet.isOwn(name)
    }

    /// A file that erasing would leave, and that would prevent a new devnet in the same directory.
    static func foreignFile(in path: String) -> String? {
        names(in: path).first { !DevnetDirectory.exists(path) || !isOwn($0) }
    }

    static func eraseFiles(_ path: String) {
        // An interrupted deletion can be repeated while these remain.
        let last = [
            DevnetDirectory.localnetMarker, DevnetDirectory.conditions, DevnetDirectory.record,
            HomeEntry.genesis.name,
        ]
        for name in names(in: path).filter({ isOwn($0) && !last.contains($0) }) + last {
            try? FileManager.default.removeItem(atPath: "\(path)/\(name)")
        }
        rmdir(path)
    }
}
