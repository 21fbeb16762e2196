import Chain
import Codec
import Cryptography
import Host
import Replica
import StateTree

/// Holds the disk of a node that prunes against the rules K1 to K3 of
/// <doc:SimulatedWorld#Checked-invariants>.
struct DiskCheck {
    let node: SimulatedNode
    let genesis: Genesis

    private var store: BlockStore<NodeDisk> { BlockStore(node.disk) }

    /// - Parameter interval: between the node's snapshots.
    func blocks(interval: UInt64) throws(Violation) {
        let (lowest, head) = (store.lowest, node.head.height)
        let oldest = node.snapshots.all().last?.manifest.height ?? .genesis
        let recent = head.lowered(by: 2 * interval + genesis.parameters.epochLength)
        guard lowest <= min(oldest, recent).advanced(by: 1) else {
            throw Violation("K1", "blocks from \(lowest) on at \(head), a snapshot of \(oldest)")
        }
        for height in stride(from: 1, through: head.value, by: 1).map({ Height($0) }) {
            let isThere = store.hash(at: height).flatMap { store.block($0) } != nil
            guard isThere == (height >= lowest) else {
                throw Violation("K1", "block \(height) is \(isThere ? "left" : "gone")")
            }
        }
        for epoch in 0..<node.instance.epoch.value {
            guard PeerAnswers(store).answer(.boundary(Epoch(epoch)), over: node.published) != nil
            else { throw Violation("K2", "no peer is told how epoch \(epoch) ended") }
        }
    }

    /// Holds a new snapshot against the state that it was made of.
    func snapshot(_ manifest: SnapshotManifest, of state: DiskState) throws(Violation) {
        let disk = NodeDisk()
        try install(manifest, on: disk)
        let all = [disk.state(), state].map { $0?.values.rows(from: [], to: [.max, .max]) }
        guard disk.state()?.root == state.root, all[0] == all[1] else {
            throw Violation("K3", "the snapshot of \(manifest.height) has another state")
        }
    }

    /// Does with a snapshot of the node what another does that joins by it.
    ///
    /// - Parameter disk: has an empty database.
    func install(_ manifest: SnapshotManifest, on disk: NodeDisk) throws(Violation) {
        var trust = try? SnapshotTrust(
            manifest, of: genesis, checkpoints: [], signatures: ToySignature.check)
        let proofs = store.epochProofs(from: .zero, limit: .max, over: node.published)
        guard let earlier = try? trust?.follow(proofs, at: manifest.header.timestamp),
            trust?.nextEpoch == nil
        else { throw Violation("K2", "the proofs do not lead to block \(manifest.height)") }
        var installer = SnapshotInstaller(manifest, into: BlockStore(disk))
        installer.add(earlier)
        let folder = node.snapshots.made(at: manifest.height)
        for index in manifest.prefixes.indices {
            guard let chunk = folder.chunk(index), installer.add(chunk) else {
                throw Violation("K3", "chunk \(index) of \(manifest.height) is not taken")
            }
        }
        guard installer.finish() else {
            throw Violation("K3", "the state of \(manifest.height) is not taken")
        }
    }
}

extension DiskState {
    /// Verifies rule K4 of <doc:SimulatedWorld#Checked-invariants>.
    ///
    /// - Parameter samples: how many keys to prove at most, each with a prefix of it, which is
    ///   usually absent.
    func checkTree(samples: Int = .max) throws(Violation) {
        guard tree.hashes.hash.digest == root else {
            throw Violation("K4", "the tree does not have the state root of block \(height)")
        }
        let rows = values.rows(from: [], to: StateLimits.keysEnd)
        for index in stride(from: 0, to: rows.count, by: rows.count / samples + 1) {
            let present = rows[index].key
            for key in [present, Array(present.dropLast())] {
                let proof = StateTree.prove(key, in: self)
                guard proof.verify(root: root, key: key, value: values[key]) else {
                    throw Violation("K4", "the proof of key \(key.hex) fails at block \(height)")
                }
            }
        }
    }
}
