import Chain
import Codec
import Cryptography
import Host
import LegacyStorage
import StateTree
import Testing

@testable import Storage

@Suite struct DataFormatTests {
    private let directory: TemporaryDirectory

    init() throws { directory = try TemporaryDirectory() }

    @Test func `a new database has format 8 and needs no migration`() throws {
        let path = directory.path("db")
        #expect(throws: StorageError.missing(path: path)) { try Migration.open(path) }
        let database = try Migration.open(path, createIfMissing: true, freeBytes: 0)
        #expect(database.recordedFormat == 8)
        #expect(Set(database.columns.map(\.name) + ["default"]) == LegacyChain.migratedNames)
    }

    /// A new version stops this from compiling: its activation must then record a new format.
    @Test func `the newest format covers the newest protocol version`() {
        let required: DataFormat =
            switch Revision.newest {
            case .one, .two, .three: .initial
            case .four: .protocolFour
            case .five: .protocolFive
            case .six: .protocolSix
            case .seven: .protocolSeven
            }
        #expect(required.rawValue <= Database.format)
    }

    @Test(arguments: [(Revision.four, 5), (.five, 6), (.six, 7)] as [(Revision, UInt32)])
    func `a migrated database keeps its format until a newer version activates`(
        revision: Revision, format: UInt32
    ) throws {
        let chain = try LegacyChain()
        let tables = NodeTables(database: try Migration.open(chain.path))
        let state = try #require(tables.state())
        let active = ProtocolVersion(number: 2, hash: revision.version, since: Epoch(1))
        let write = StateWrite(key: StateKey.upgrades(.version).bytes, value: active.encoded())
        tables.commit(
            StateTree.apply([write], version: state.height.value + 1, over: state), with: [])
        #expect(tables.database.recordedFormat == format)
    }

    @Test(arguments: [(Revision.four, 5), (.five, 6), (.six, 7)] as [(Revision, UInt32)])
    func `opening records the format of a version that an older release activated`(
        revision: Revision, format: UInt32
    ) throws {
        let chain = try LegacyChain()
        do {
            let tables = NodeTables(database: try Migration.open(chain.path))
            let state = try #require(tables.state())
            let active = ProtocolVersion(number: 2, hash: revision.version, since: Epoch(1))
            let write = StateWrite(key: DataFormat.versionKey, value: active.encoded())
            tables.commit(
                StateTree.apply([write], version: state.height.value + 1, over: state), with: [])
            let batch = WriteBatch(tables.database)
            batch.put(format: .changesets)
            tables.database.write(batch, sync: true)
        }
        #expect(try Database(path: chain.path).recordedFormat == 5)
        #expect(try Migration.open(chain.path).recordedFormat == format)
    }

    @Test func `an activation does not lower the format`() throws {
        let chain = try LegacyChain()
        let tables = NodeTables(database: try Migration.open(chain.path))
        let batch = WriteBatch(tables.database)
        batch.put(format: .protocolSix)
        tables.database.write(batch, sync: true)
        let state = try #require(tables.state())
        let active = ProtocolVersion(number: 2, hash: Revision.five.version, since: Epoch(1))
        let write = StateWrite(key: DataFormat.versionKey, value: active.encoded())
        tables.commit(
            StateTree.apply([write], version: state.height.value + 1, over: state), with: [])
        #expect(tables.database.recordedFormat == 7)
    }

    @Test(arguments: UInt32(1)...4)
    func `plain opening reads a legacy database and leaves it unchanged`(format: UInt32) throws {
        let chain = try LegacyChain(format: format)
        let before = try chain.rows()
        do {
            let database = try Database(path: chain.path)
            #expect(database.isLegacy)
            #expect(database.recordedFormat == format)
            let state = try #require(StateStore(database: database, retention: 1).snapshot())
            try chain.expectValues(of: state)
            #expect(try state.check() == before[.flat]?.count)
            #expect(database.damage() == nil)
        }
        #expect(chain.columnNames() == LegacyChain.legacyNames)
        #expect(try chain.treeDirectories() == [])
        #expect(try chain.rows() == before)
    }

    @Test func `a newer format is refused before any column is dropped`() throws {
        let chain = try LegacyChain()
        try chain.write(.put(.meta, MetaKey.format.bytes, bigEndian(9)))
        let error = StorageError.newerFormat(path: chain.path, found: 9, supported: 8)
        #expect(throws: error) { try Database(path: chain.path) }
        #expect(throws: error) { try Migration.open(chain.path) }
        #expect(chain.columnNames() == LegacyChain.legacyNames)
    }

    @Test func `a legacy database without its format is refused and keeps its columns`() throws {
        let chain = try LegacyChain()
        try chain.write(.delete(.meta, MetaKey.format.bytes))
        let error = StorageError.corrupt(path: chain.path, detail: "the format is not recorded")
        #expect(throws: error) { try Migration.open(chain.path) }
        #expect(chain.columnNames() == LegacyChain.legacyNames)
    }

    /// The history rows are the golden vectors of release 0.3.
    @Test func `legacy history rows have the released encoding`() throws {
        var legacy = try LegacyDatabase(path: directory.path("db"), format: 2, firstVersion: 5)
        func block(_ value: [UInt8]?) -> [StateWrite] { [StateWrite(key: [7], value: value)] }
        legacy.commit([[]])
        legacy.commit([block([5]), [], [], block([2, 3])])
        legacy.commit([block(nil)])
        legacy.commit([block([])])
        let rows = NodeTables(database: legacy.database).rows(.history, from: [], to: [1], limit: 9)
        #expect(rows.first?.key == [0, 1, 7, 0, 0, 0, 0, 0, 0, 0, 9])
        #expect(rows.map(\.value) == [[2, 0, 1, 1, 5, 3, 0], [1, 2, 3], [0]])
        let undone = (UInt64(6)...11).map(LegacyHistory(database: legacy.database).undo)
        #expect(undone == [block(nil), [], [], block([5]), block([2, 3]), block(nil)])
    }

    @Test func `a seeded database has the rows of a first legacy commit`() throws {
        let writes = LegacyChain.keys.map { StateWrite(key: $0, value: $0) }
        let seeded = try LegacyDatabase.seed(
            at: directory.path("seeded"), writes, rows: [.put(.index, [1], [2])])
        var committed = try LegacyDatabase(path: directory.path("committed"))
        committed.commit([writes])
        for column in [Column.nodes, .stale, .flat, .history, .meta] {
            let rows = [seeded, committed.database].map {
                NodeTables(database: $0).rows(
                    column, from: [], to: StateLimits.keysEnd, limit: .max)
            }
            #expect(rows[0] == rows[1])
        }
        #expect(seeded.get(.index, [1]) == [2])
    }
}
