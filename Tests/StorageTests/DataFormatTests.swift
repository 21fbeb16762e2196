import Chain
import Codec
import Cryptography
import Host
import StateTree
import Testing

@testable import Storage

@Suite struct DataFormatTests {
    private static let unnamed = ProtocolVersion.hash(of: "future")

    private let directory: TemporaryDirectory
    private let store: StateStore

    private var format: UInt32? { store.database.recordedFormat }

    init() throws {
        directory = try TemporaryDirectory()
        store = StateStore(database: try Database(path: directory.path("db")), retention: 3)
    }

    private static func activation(of version: Digest) -> StateWrite {
        StateWrite(
            key: StateKey.upgrades(.version).bytes,
            value: ProtocolVersion(number: 2, hash: version, since: Epoch(1)).encoded())
    }

    /// Commits the blocks in one batch.
    private func commit(_ blocks: [StateWrite]..., over state: inout MemoryState) {
        let first = store.status.map { $0.version + 1 } ?? 0
        let run = zip(first..., blocks).map { version, writes in
            let changes = StateTree.apply(writes, version: version, over: state, mayPatch: true)
            state.apply(changes)
            return changes
        }
        store.commit(run, sync: false)
    }

    @Test(arguments: zip(Revision.allCases, [1, 1, 1, 4] as [UInt32]))
    func `a genesis has the format of its protocol version`(revision: Revision, expected: UInt32) {
        var state = MemoryState()
        commit([Self.activation(of: revision.version)], over: &state)
        #expect(format == expected)
    }

    @Test func `the activating commit raises the format, and nothing lowers it`() throws {
        var state = MemoryState()
        commit((0..<200).map { StateWrite(key: [1, 0, $0], value: []) }, over: &state)
        commit([], [], over: &state)
        #expect(format == 2)
        let before = state
        commit([], [Self.activation(of: Revision.four.version)], [], over: &state)
        #expect(format == 4)

        try store.rollBack(to: Height(2))
        state = before
        #expect(format == 4)
        // Shared rows, their pruning and patches each set a format of their own.
        commit([], [], over: &state)
        for value in UInt8(0)..<6 {
            commit([StateWrite(key: [1, 0, 0], value: [value])], over: &state)
            #expect(format == 4)
        }
    }

    @Test(arguments: [Revision.three.version, unnamed])
    func `only version 4 takes a patched database beyond format 3`(other: Digest) {
        var state = MemoryState()
        commit((0..<200).map { StateWrite(key: [1, 0, $0], value: []) }, over: &state)
        commit([StateWrite(key: [1, 0, 0], value: [1])], over: &state)
        commit([Self.activation(of: other)], over: &state)
        #expect(format == 3)
        commit([Self.activation(of: Revision.four.version)], over: &state)
        #expect(format == 4)
    }

    /// State sync writes such rows, and so does an older release that stops at the activation.
    @Test(arguments: [Revision.four.version, unnamed])
    func `rows from before the commit raise the format`(active: Digest) throws {
        let batch = WriteBatch(store.database)
        let write = Self.activation(of: active)
        var history = RevisionHistory()
        history.append(active == Self.unnamed ? .four : .three, since: .zero)
        batch.put(.flat, write.key, try #require(write.value))
        batch.put(.flat, StateKey.revisions.bytes, history.encoded())
        store.database.write(batch, sync: false)
        var state = MemoryState()
        commit([], over: &state)
        #expect(format == 4)
    }
}
