import Chain
import Codec
import Consensus
import Cryptography
import HomeDirectory
import Host
import Ledger
import Logging
import Storage

/// Tracks whether anything vouches for a node's history (<doc:Snapshots#Trust>). Former validators
/// can forge the blocks after a state that is older than the trusting period.
struct HistoryTrust: Sendable {
    let anchor: Anchor
    private let checkpoint: Checkpoint?
    private let trustingPeriod: UInt64?
    private let file: SavedCheckpoint
    /// Holds `gap.since`, so that a restart does not clear the warning.
    private let markerPath: String
    /// The time of the old state. The history after it is unverified until it passes a checkpoint
    /// that is no older than `cutoff`.
    private var gap: (since: Timestamp, cutoff: Timestamp)?
    /// This validator's seat in the old state, and the next heights of that epoch.
    private var seated: (index: UInt16, heights: ClosedRange<UInt64>)?
    private var saved: Checkpoint?
    private(set) var isUnverified = false

    var isVouched: Bool { gap == nil }

    init(
        _ home: HomeFolder, _ genesis: Genesis, _ settings: DiskSettings, _ signing: OpenedSigning,
        at view: StateView.Published, _ clock: WallClock
    ) {
        file = SavedCheckpoint(home, genesis, settings)
        if signing.discardsLaterBlocks { file.remove() }
        checkpoint = signing.discardsLaterBlocks ? settings.checkpoint : settings.trustedCheckpoint
        anchor = Anchor(checkpoint, on: genesis)
        trustingPeriod = genesis.trustingMilliseconds(
            unbonding: view.rules.parameters.unbonding, atMost: settings.trustingMillisecondsMax)
        markerPath = HomeEntry.unverified.path(in: home.path)
        guard let oldest = trustingPeriod.map(clock.now().lowered) else { return }
        let marked = try? SystemFiles().read(markerPath).map { try Timestamp(decoding: $0) }
        let since = min(marked ?? view.head.timestamp, view.head.timestamp)
        if marked != nil || since < oldest { gap = (since, oldest) }
        guard view.head.timestamp < oldest else { return }
        try? SystemFiles().store(since.encoded(), at: markerPath)
        let keys = signing.keys?.publicKeys ?? []
        let next = view.head.height.value + 1
        seated = keys.compactMap { view.instance.validators.index(of: $0) }.first.map {
            ($0, next...max(next, min(next + 256, view.instance.boundary.value)))
        }
    }

    /// Saves each new checkpoint of a verified history.
    mutating func update(_ parts: AccessParts, isSynced: Bool) {
        let current = parts.view.current
        guard let trustingPeriod, anchor.awaited(in: current.instance) == nil else { return }
        if let gap {
            let (now, oldest) = (parts.now, parts.now.lowered(by: trustingPeriod))
            // A fast clock made the state look old. A slow one must not make it look recent.
            let isRecent = gap.since >= oldest && current.head.timestamp <= now
            if isRecent || vouchedTime(parts) ?? Timestamp(0) >= min(gap.cutoff, oldest) {
                self.gap = nil
                try? SystemFiles().remove(markerPath)
            }
        }
        if current.head.height.value > seated?.heights.upperBound ?? 0 { seated = nil }
        isUnverified = gap != nil
        guard !isUnverified, isSynced, let latest = current.instance.checkpoint, latest != saved
        else { return }
        saved = latest
        do {
            try file.write(latest)
        } catch {
            parts.machinery.logger.warning(
                "Cannot save the checkpoint.", metadata: ["error": "\(error)"])
        }
    }

    private func vouchedTime(_ parts: AccessParts) -> Timestamp? {
        let end = checkpoint.flatMap { checkpoint in
            parts.blocks.epochProof(checkpoint.epoch)?.end.flatMap {
                $0.header.hash == checkpoint.hash ? $0.header : nil
            }
        }
        // After a late launch or a long stall, a validator's own recent vote in the old epoch
        // shows that it has missed no history.
        let next = seated.flatMap { seat in
            seat.heights.reversed().lazy.compactMap { parts.blocks.finalizedHead(at: Height($0)) }
                .first { $0.certificate.value.bitmap.contains(seat.index) }?.header
        }
        return [end, next].compactMap { $0?.timestamp }.max()
    }
}
