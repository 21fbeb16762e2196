import Chain
import Cryptography
import HomeDirectory
import Host
import Logging
import Storage

extension HomeFolder {
    /// How a stopped validator with an incomplete signing record can continue without asking
    /// another node (<doc:VoteDurability#Lost-files>).
    public func ownEvidence(
        for keys: [PublicKey], _ configuration: NodeConfiguration, genesis: Genesis
    ) throws(NodeError) -> (missing: VoteSigner<SystemFiles>.MissingRecord, height: Height) {
        let lock = try OpenedSigning.lock(self)
        defer { lock.release() }
        let clock = try Surroundings(configuration, genesis, .init(label: "althing")).clock
        let data = try DataFolder.open(self, configuration, genesis: genesis)
        let instance = data.chain.instance
        let key = keys.first { instance.validators.index(of: $0) != nil }
        return (
            data.chain.missingRecord(isLost: true, of: key, at: clock.now()), data.chain.head.height
        )
    }
}
