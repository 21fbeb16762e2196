import Chain
import Cryptography
import Foundation
import GenesisTool
import HomeDirectory
import Host
import Node
import Terminal

/// What can be wrong with the files of a home, whether its node runs or not.
struct HomeCheck {
    let home: NodeHome

    /// - Returns: the settings, if they can be read.
    func run(_ checkup: inout Checkup) -> NodeConfiguration? {
        let first = home.path + "/validator1"
        guard home.exists(home.configuration) || !home.exists(first) else {
            checkup.wrong(
                "settings", "\(home.path) contains several node homes, but is not one itself",
                cure: Shell.command(["doctor", "--home", first]))
            return nil
        }
        let settings: NodeConfiguration
        do {
            if !home.exists(home.configuration) { try home.checkIsNoSignerHome() }
            settings = try NodeSettings.load(home.configuration)
        } catch {
            checkup.wrong("settings", error)
            return nil
        }
        let genesis = checkGenesis(&checkup)
        checkSettings(settings, genesis, &checkup)
        checkKeys(&checkup)
        if home.exists(home.incomingData) {
            checkup.wrong(
                "import", "an import was interrupted",
                cure: Shell.command(["validator", "import", "FILE", "--node-home", home.path]))
        }
        checkPermissions(&checkup)
        return settings
    }

    private func checkGenesis(_ checkup: inout Checkup) -> Genesis? {
        do {
            let genesis = try GenesisFile.readChecked(home.genesis)
            checkup.fine("genesis", "\(genesis.chainID.text), \(genesis.hash)")
            return genesis
        } catch {
            checkup.wrong("genesis", error)
            return nil
        }
    }

    // MARK: Settings

    private func checkSettings(
        _ settings: NodeConfiguration, _ genesis: Genesis?, _ checkup: inout Checkup
    ) {
        let faults = contradictions(in: settings, genesis)
        guard faults.isEmpty else {
            for (message, key, value) in faults {
                checkup.wrong("settings", message, cure: change(key, to: value))
            }
            return
        }
        checkup.fine("settings", home.configuration)
    }

    private func change(_ key: String, to value: String) -> String {
        Shell.command(["node", "config", "set", key, value, "--home", home.path])
    }

    /// Settings that are right each by itself and not together, with a value that would be.
    private func contradictions(
        in settings: NodeConfiguration, _ genesis: Genesis?
    ) -> [(message: String, key: String, value: String)] {
        var found: [(String, String, String)] = []
        let (peers, api) = (settings.listen, settings.api)
        if peers.port == api.port, peers.port != 0 {
            let other = NodeConfiguration.Endpoint(
                host: api.host, port: peers.port == 7_070 ? 7_071 : 7_070)
            found.append(
                (
                    "p2p.listen and api.listen cannot share port \(api.port)", "api.listen",
                    "\(other)"
                ))
        }
        if settings.connectionsPerSubnet < settings.connectionsPerHost {
            found.append(
                (
                    "the connection limit per host exceeds the limit per subnet",
                    "p2p.connectionsPerSubnet", String(settings.connectionsPerHost)
                ))
        }
        if let own = try? home.readKey(.network).publicKey,
            settings.peers.contains(where: { $0.id == own })
        {
            let others = settings.peers.filter { $0.id != own }.map(\.description)
            found.append(
                ("the node lists itself as a peer", "p2p.peers", others.joined(separator: ",")))
        }
        if let genesis, genesis.kind != .development {
            if settings.clockOffsetMilliseconds != 0 {
                found.append(
                    (
                        "clock overrides are only allowed on development chains",
                        "development.clockOffsetMilliseconds", "0"
                    ))
            }
            if !settings.knownVersions.isEmpty {
                found.append(
                    (
                        "extra protocol versions are only allowed on development chains",
                        "upgrade.known", ""
                    ))
            }
        }
        return found
    }

    // MARK: Keys

    private func checkKeys(_ checkup: inout Checkup) {
        do {
            _ = try home.readKey(.network)
            guard !home.usesRemoteSigner else { return }
            guard !home.exists(home.file(of: .signerClient)) else {
                return checkup.wrong(
                    "signer",
                    "signer.remote is not set, but \(home.file(of: .signerClient)) pairs "
                        + "this node with a signer; delete that file if it is obsolete",
                    cure: Shell.command([
                        "signer", "connect", "SIGNER-ADDRESS", "--node-home", home.path,
                    ]))
            }
            try home.checkPresent()
            try home.checkNoDuplicate()
            for key in home.consensusKeys { _ = try home.readKey(key) }
            let key = try home.readKey(.consensus).publicKey
            guard home.exists(home.signedVotes) else {
                checkup.wrong(
                    "signer",
                    "the signing record \(home.signedVotes) is missing, so the key could "
                        + "double-sign",
                    cure: "never restore a copy. Make sure that no other host uses the key, then "
                        + "run (URL is another validator's API): "
                        + Shell.command([
                            "validator", "resume", "--node-home", home.path, "--node", "URL",
                        ]))
                return
            }
            checkup.fine("signer", "key \(key) and its signing record")
        } catch {
            checkup.wrong("signer", error)
        }
    }

    /// - Returns: nil unless the home has a remote signer that replies.
    func checkRemoteSigner(_ checkup: inout Checkup) -> SignerStatus? {
        do {
            guard let status = try home.signerStatus() else { return nil }
            checkup.fine(
                "signer", "remote; this node is \(status.isActive ? "active" : "a standby")")
            let held = (status.keys + [status.networkKey]).map(\.hex)
            let copies = keyFiles(in: "signer").filter { file in
                let json = try? JSON(parsing: GivenText.read(file: file))
                return json?["publicKey"]?.text.map(held.contains) ?? false
            }
            if !copies.isEmpty {
                checkup.wrong(
                    "plaintext", "this machine still has unencrypted copies of the signer's keys",
                    cure: "rm " + copies.map(Shell.quoted).joined(separator: " "))
            }
            return status
        } catch {
            checkup.wrong("signer", error)
            return nil
        }
    }

    /// A user who reads a key can vote with it, and one who writes the record can make it vote
    /// twice.
    private func checkPermissions(_ checkup: inout Checkup) {
        let secrets =
            HomeEntry.allCases.filter { $0.access == .secret }.map { $0.path(in: home.path) }
            + keyFiles(in: "keys")
        let open = secrets.filter { file in
            let target = URL(fileURLWithPath: file).resolvingSymlinksInPath().path
            let facts = try? FileManager.default.attributesOfItem(atPath: target)
            return (facts?[.posixPermissions] as? Int ?? 0) & 0o077 != 0
        }
        guard open.isEmpty else {
            checkup.wrong(
                "permissions", "other users can access \(open.joined(separator: ", "))",
                cure: "chmod go= " + open.map(Shell.quoted).joined(separator: " "))
            return
        }
        let owner = Self.owner(of: home.path)
        let files = secrets + [home.data]
        let foreign = files.filter { home.exists($0) && Self.owner(of: $0) != owner }
        guard let owner, owner != 0, !foreign.isEmpty else {
            return checkup.fine("permissions", "only the owner can access the keys")
        }
        checkup.wrong(
            "permissions", "the node's user does not own \(foreign.joined(separator: ", "))",
            cure: "chown -R \(owner) " + foreign.map(Shell.quoted).joined(separator: " "))
    }

    private static func owner(of path: String) -> uid_t? {
        var facts = stat()
        return stat(path, &facts) == 0 ? facts.st_uid : nil
    }

    private func keyFiles(in name: String) -> [String] {
        let folder = "\(home.path)/\(name)"
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        return names.sorted().filter { $0.hasSuffix(".json") }.map { "\(folder)/\($0)" }
    }
}
