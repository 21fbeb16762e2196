import API
import Chain
import Codec
import CommandSupport
import Cryptography
import Host
import Terminal
import Texts

/// What a person must have been told before a node joins a chain (<doc:Snapshots#Trust>).
///
/// Validators whose stake is free can sign another history at no cost. So the hash of the genesis
/// tells the true one only for a while, and after that a checkpoint that is no older.
struct TrustRoot {
    let genesis: Genesis
    let now: Timestamp
    /// As the remote node reports it. It needs no proof, because it can only shorten the trust.
    var unbonding: UInt64?
    var limit = Genesis.trustingMillisecondsMax

    var isGenesisEnough: Bool { isRecent(genesis.time) }

    private func isRecent(_ time: Timestamp) -> Bool {
        genesis.trustingMilliseconds(unbonding: unbonding, atMost: limit).map {
            now <= time.advanced(by: $0)
        } ?? true
    }

    /// The block that a checkpoint names. Its hash is compared, so no node can lie about its time.
    static func end(of checkpoint: Checkpoint, through client: Client) async throws -> Header {
        let end = await client.end(of: checkpoint.epoch)
        if let end, end.hash == checkpoint.hash { return end }
        throw CommandError(
            "checkpoint.other",
            end == nil
                ? "the node does not have the last block of epoch \(checkpoint.epoch)"
                : "the node's history does not include that checkpoint",
            hint: "check the checkpoint, or use another node; nothing was changed", exit: .refused)
    }

    /// - Parameter end: the block that a checkpoint names.
    func checkAge(of end: Header) throws(CommandError) {
        guard !isRecent(end.timestamp) else { return }
        throw CommandError(
            "checkpoint.old",
            "the checkpoint from \(TimeText.print(end.timestamp)) is too old: former validators "
                + "could have forged everything after it",
            hint: "pass a current --checkpoint from `althing node status` on a trusted node. If "
                + "the chain has stalled, restore a snapshot file from that node instead; "
                + "nothing was changed", exit: .refused)
    }

    /// Has the person compare the checkpoint of a node that nobody vouches for.
    ///
    /// - Parameter told: nil if the node says that the first epoch has not ended.
    func confirm(
        _ told: Checkpoint?, isConfirmed: Bool, isTerminal: Bool = Console.isInputTerminal
    ) throws(CommandError) {
        Console.note(
            "This chain is old enough for former validators to forge its history. The node "
                + "reports "
                + (told.map { "the checkpoint \($0)." } ?? "no checkpoint yet."))
        guard !isConfirmed else { return }
        guard isTerminal else {
            throw CommandError(
                "confirm.needed", "the checkpoint has not been confirmed",
                hint: "pass --checkpoint from `althing node status` on a trusted node, or --yes "
                    + "if you trust the node at this URL", exit: .refused)
        }
        guard Console.confirm("Does this match a node that you trust?") else {
            throw CommandError("confirm.declined", "nothing was changed", exit: .refused)
        }
    }
}

extension Client {
    /// The last block of an epoch as the node has it; nil if it does not say.
    func end(of epoch: Epoch) async -> Header? {
        let bytes = try? await bytes(Routes.epochProof, epoch, query: [("limit", "1")])
        return bytes.flatMap { try? EpochProofs(decoding: $0) }?.items.first?.end?.header
    }
}
