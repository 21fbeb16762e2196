import Chain
import Cryptography
import Host
import Ledger

@testable import Simulator

/// A disk in memory with a genesis on it, and nobody who runs.
struct StoredGenesis {
    let cast: Cast
    let disk = NodeDisk()
    let state: DiskState
    let instance: Instance

    init(validators: Int) throws {
        cast = Cast(WorldPlan(seed: 1, validators: validators))
        disk.commit(Ledger.genesis(cast.genesis).changes, with: [])
        disk.sync()
        let chain = try OpenedChain(
            BlockStore(disk), VoteLogs(root: "log", on: disk), genesis: cast.genesis.summary)
        state = chain.state
        instance = chain.instance
    }

    var blocks: BlockStore<NodeDisk> { BlockStore(disk) }

    func logs(segmentBytesMax: Int = 1 << 20) -> VoteLogs<NodeDisk> {
        VoteLogs(root: "log", on: disk, segmentBytesMax: segmentBytesMax)
    }

    /// An epoch with the genesis' validators, as if the chain had come to it.
    func instance(of epoch: UInt64) -> Instance {
        let base = BlockSummary(
            hash: cast.genesisHash, height: Height(16 * epoch), view: .zero,
            timestamp: cast.genesis.time)
        return Instance(
            chainID: cast.genesis.chainID, epoch: Epoch(epoch), base: base,
            validators: instance.validators, boundary: Height(16 * epoch + 16),
            previousSeed: epoch == 0 ? nil : cast.genesisHash, revision: .newest)
    }

    /// A certificate that one validator has signed.
    static func certificate(_ statement: Statement, view: UInt64) -> Certificate {
        var bitmap = SignerBitmap(count: 1)
        bitmap.insert(0)
        return Certificate(
            epoch: .zero, view: View(view), statement: statement, isPartial: false,
            bitmap: bitmap, signatures: [Signature([UInt8](repeating: 1, count: 64))])
    }
}
