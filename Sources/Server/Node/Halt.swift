import API
import Chain
import Cryptography
import Foundation
import HomeDirectory
import Host

extension SafetyHalt {
    var advice: String {
        "preserve the home directory: data/log holds both certificates. Compare them with the "
            + "other validators and agree on which chain to follow. To follow it, start with "
            + "an empty data directory and the same signer directory"
    }

    var notice: HaltNotice {
        HaltNotice(
            kind: .safetyHalt, epoch: second.epoch, view: second.view, message: description,
            advice: advice)
    }
}

/// A block that a quorum accepted and this node found invalid
/// (<doc:EvidenceAndHalts#Local-divergence>).
public struct Divergence: Hashable, Sendable, CustomStringConvertible {
    public let epoch: Epoch
    public let view: View
    public let block: Digest

    public var description: String {
        "local divergence in epoch \(epoch): a quorum accepted block \(block.short) in view "
            + "\(view), which this node found invalid"
    }

    var advice: String {
        "compare your release with the other validators', and test memory and disk. The node "
            + "re-executes the block at each start, and resumes once its result matches"
    }

    var notice: HaltNotice {
        HaltNotice(
            kind: .localDivergence, epoch: epoch, view: view, message: description,
            advice: advice)
    }

    /// Whether the committed chain has not passed the view yet.
    func isOpen(at view: StateView.Published) -> Bool {
        guard view.instance.epoch == epoch else { return view.instance.epoch < epoch }
        return view.head.height == view.instance.base.height || view.head.view < self.view
    }
}

/// The divergence that ended the last run: what the log of consensus does not keep, since the next
/// run may be of a program that agrees.
struct DivergenceFile {
    let path: String

    /// Nil also for a file that is not one: this is a help, and no reason not to start.
    func read() -> Divergence? {
        let words = (try? String(contentsOfFile: path, encoding: .utf8))?.split(separator: " ")
        guard let words, words.count == 3, let epoch = UInt64(words[0]),
            let view = UInt64(words[1]), let block = Digest(hex: String(words[2]))
        else { return nil }
        return Divergence(epoch: Epoch(epoch), view: View(view), block: block)
    }

    func write(_ value: Divergence) throws(FileError) {
        let text = "\(value.epoch.value) \(value.view.value) \(value.block.hex)"
        try DurableFile.replace(path, with: Array(text.utf8), access: HomeEntry.divergence.access)
    }

    func remove() {
        try? FileManager.default.removeItem(atPath: path)
    }
}

/// What keeps a node from going on since an earlier run, as a start finds it.
enum EarlierHalt: Sendable {
    case safety(SafetyHalt)
    case divergence(Divergence)
    case lostBlocks(LostBlocks)

    static func find(
        _ halt: SafetyHalt?, _ file: DivergenceFile, _ lost: LostBlocks?,
        at view: StateView.Published
    ) -> EarlierHalt? {
        if let halt { return .safety(halt) }
        if let lost { return .lostBlocks(lost) }
        guard let divergence = file.read() else { return nil }
        guard divergence.isOpen(at: view) else {
            file.remove()
            return nil
        }
        return .divergence(divergence)
    }

    func notice(at view: StateView.Published) -> HaltNotice? {
        switch self {
        case .safety(let halt): halt.notice
        case .divergence(let divergence):
            divergence.isOpen(at: view) ? divergence.notice : nil
        case .lostBlocks(let lost): lost.notice(at: view)
        }
    }
}
