import Chain
import Codec
import Cryptography
import StateTree

/// The chains that this one continues, oldest first.
public struct RestartsJSON: Codable, Sendable {
    public struct Ancestor: Codable, Sendable {
        public let genesisHash: Digest
        /// Of its last kept block.
        public let height: Height
    }

    public let ancestors: [Ancestor]

    package init(_ lineage: [Continuation.Ancestor]) {
        ancestors = lineage.map { Ancestor(genesisHash: $0.genesisHash, height: $0.height) }
    }
}

/// Shows which transactions of an account a restart kept (<doc:Proofs#Restarts>).
public struct RestartAccountJSON: Codable, Sendable {
    /// The account's record and its lanes.
    public let records: [ProofJSON.Record]

    package init(_ records: [StateRecord]) {
        self.records = records.map {
            ProofJSON.Record(
                key: HexJSON($0.key), value: $0.value.map { HexJSON($0) }, proof: HexJSON($0.proof))
        }
    }

    /// Nil unless the key's value, or its absence, is proven in the ancestor's last state.
    package func record(_ key: StateKey, in ancestor: Continuation.Ancestor) -> ProofJSON.Record? {
        guard let given = records.first(where: { $0.key.bytes == key.bytes }),
            let proof = try? StateProof(decoding: given.proof.bytes)
        else { return nil }
        let record = StateRecord(key: key.bytes, value: given.value?.bytes, proof: proof)
        return record.holds(under: ancestor.stateRoot) ? given : nil
    }
}
