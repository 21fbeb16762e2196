import Chain
import Cryptography
import GenesisTool
import HomeDirectory
import KeyTool
import Terminal

// A node that is queried about several accounts in a row learns that they have one owner.
extension ClientOptions {
    /// The names of the accounts that a query may reveal to the node: those in `list`, or else the
    /// selected ones. Empty if the keystore has several and none is selected.
    ///
    /// - Parameters:
    ///   - list: an account, several with commas, or a group.
    ///   - sender: the account that the command has already revealed.
    package func selectedAccounts(
        _ list: String?, sender: String? = nil, _ client: Client, _ chain: ChainInfo
    ) async throws -> [String] {
        let keystore = try Keystore.open(home: home)
        let all = (try? keystore.accountNames()) ?? []
        if list == nil, isOwnDevnet(chain) { return all }
        guard let selection = try list ?? sender ?? Profile.read(home: home).from else {
            return all.count == 1 ? all : []
        }
        let groups = selection.contains("@") ? try await KeyGroups(client, chain) : .unknown
        return try groups.names(in: selection, in: keystore)
    }

    /// A devnet's genesis already lists the test accounts of its home.
    private func isOwnDevnet(_ chain: ChainInfo) -> Bool {
        let path = Home.path(home)
        guard DevnetDirectory.exists(path),
            let text = try? GivenText.read(
                file: HomeEntry.genesis.path(in: path), atMost: GivenText.largeBytesMax),
            let genesis = try? Genesis(parsing: text)
        else { return false }
        return genesis.hash == chain.genesisHash
    }
}
