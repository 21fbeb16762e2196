import Chain
import Cryptography
import Foundation
import Logging
import StateTree
import Synchronization

@testable import Ledger
@testable import Node

/// A shelf in a folder of its own, over a state and a clock that the test sets.
final class ShelfBench: Sendable {
    let home = HomeFolder(path: NSTemporaryDirectory() + "althing-shelf-\(UUID().uuidString)")
    let state = Mutex(MemoryState())
    let now = Mutex(Timestamp(1_000_000))
    let hasDisk = Mutex(true)
    let isSynced = Mutex(true)

    init() throws {
        try FileManager.default.createDirectory(
            atPath: home.path, withIntermediateDirectories: true)
    }

    deinit { try? FileManager.default.removeItem(atPath: home.path) }

    func shelf(room: UInt64 = 1 << 30) -> DocumentShelf {
        let sources = DocumentShelf.Sources(
            state: { self.state.withLock { $0 } }, now: { self.now.withLock { $0 } },
            hasDisk: { self.hasDisk.withLock { $0 } }, isSynced: { self.isSynced.withLock { $0 } })
        let shelf = DocumentShelf(
            home: home, settings: DocumentSettings(room: room), sources: sources,
            logger: Logger(label: "shelf") { _ in SwiftLogNoOpLogHandler() })
        shelf.review()
        return shelf
    }

    /// Makes a state in which one proposal has each of these.
    func name(_ documents: [Document]) {
        var state = State(over: MemoryState())
        for (number, document) in zip(UInt64(1)..., documents) {
            let id = ProposalID(number)
            let deposit = ProposalDeposit(
                required: .zero, sum: .zero, escrowed: .zero, depositors: 0)
            state.write(
                .proposal(id),
                Proposal(
                    id: id, proposer: ModuleAccounts.treasury, contentHash: .zero, group: .general,
                    track: .text, deposit: deposit, phase: .collecting(until: Timestamp(1))))
            Documents.store(.init(documents: [document], deposit: .zero), of: id, in: &state)
        }
        var memory = MemoryState()
        memory.apply(StateTree.apply(state.takeWrites(), version: 1, over: memory))
        self.state.withLock { [memory] in $0 = memory }
    }

    func pass(_ milliseconds: UInt64) { now.withLock { $0 = $0.advanced(by: milliseconds) } }

    var folders: [String] { DocumentFiles(home).folders }
}
