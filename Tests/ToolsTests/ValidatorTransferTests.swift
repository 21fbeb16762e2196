import Chain
import Codec
import Cryptography
import Foundation
import KeyTool
import Synchronization
import Terminal
import Testing

@testable import GenesisTool
@testable import HomeDirectory

/// A validator's way to another machine.
@Suite struct ValidatorTransferTests {
    private static let genesis = Digest([UInt8](repeating: 5, count: 32))
    private static let password = Array("secret".utf8)

    /// Two homes in a folder that goes away with the value.
    private final class Homes {
        let path: String
        let old: NodeHome
        let new: NodeHome

        init() throws {
            let name = "transfer-\(ProcessInfo.processInfo.globallyUniqueString)"
            path = FileManager.default.temporaryDirectory.appendingPathComponent(name).path
            old = NodeHome(path + "/old")
            new = NodeHome(path + "/new")
            for home in [old, new] { try home.makeFolders() }
            try old.writeKey(.consensus, seed: [UInt8](repeating: 7, count: 32))
            try old.writeKey(.network, seed: [UInt8](repeating: 8, count: 32))
            try new.writeKey(.network, seed: [UInt8](repeating: 6, count: 32))
            try DurableFile.replace(old.signedVotes, with: [1, 2, 3])
        }

        deinit { try? FileManager.default.removeItem(atPath: path) }

        var file: String { path + "/moving" }

        func export() throws -> PublicKey {
            try old.exportValidator(
                genesisHash: genesis, to: file, password: password, isArchive: true, cost: .least
            ).transfer.publicKey
        }

        func text(_ name: String, in home: NodeHome) -> String? {
            try? String(contentsOfFile: "\(home.path)/\(name)", encoding: .utf8)
        }

        func put(_ text: String, as name: String, in home: NodeHome) throws {
            let url = URL(fileURLWithPath: "\(home.path)/\(name)")
            try DurableFile.createDirectory(url.deletingLastPathComponent().path)
            try Data(text.utf8).write(to: url)
        }

        /// Gives both homes data, and the new one an unused key.
        func fill() throws {
            for name in ["db/1.sst", "db/tree/0", "log/a/1", "snapshots/1"] {
                try put("old", as: "data/" + name, in: old)
            }
            try put("new", as: "data/db/2.sst", in: new)
            try new.writeKey(.consensus, seed: [UInt8](repeating: 9, count: 32))
        }

        func transfer(_ password: [UInt8] = password) throws -> ValidatorTransfer {
            try ValidatorTransfer(file: file) { [password] }
        }
    }

    private func code(_ body: () throws -> Void) -> String {
        do {
            try body()
            return "ok"
        } catch let error as CommandError {
            return error.code
        } catch {
            return "\(error)"
        }
    }

    private func bring(
        _ transfer: ValidatorTransfer, to home: NodeHome, hasSigned: Bool = false,
        isCovered: Bool = true, prefersData: Bool = true, genesis: Digest = genesis
    ) -> String {
        code {
            let checks = NodeHome.ImportChecks(
                hasOtherVotes: { hasSigned }, isCovered: { isCovered },
                hasBlocks: { false }, prefers: { _ in prefersData })
            try home.importValidator(transfer, genesisHash: genesis, checks)
        }
    }

    @Test func `a rotated key and a record of many years move too`() throws {
        let homes = try Homes()
        let record = [UInt8](repeating: 1, count: SealedKey.secretBytesMax + 1)
        try homes.old.writeKey(.nextConsensus, seed: [UInt8](repeating: 9, count: 32))
        try DurableFile.replace(homes.old.signedVotes, with: record)
        _ = try homes.export()
        #expect(bring(try homes.transfer(), to: homes.new) == "ok")
        #expect(try homes.new.readSeed(.nextConsensus) == homes.old.readSeed(.nextConsensus))
        #expect(FileManager.default.contents(atPath: homes.new.signedVotes) == Data(record))
    }

    @Test func `an export that lost its last votes is refused`() throws {
        let homes = try Homes()
        _ = try homes.export()
        let bytes = try #require(FileManager.default.contents(atPath: homes.file))
        try DurableFile.replace(homes.file, with: Array(bytes.dropLast()))
        #expect(code { _ = try homes.transfer() } == "validator.transfer")
    }

    @Test func `an export of format 2 imports`() throws {
        let homes = try Homes()
        let seeds = [UInt8](repeating: 7, count: 32) + [UInt8](repeating: 8, count: 32)
        let front: [UInt8] = [2] + Self.genesis.bytes + seeds
        let sealed = try SealedKey(
            sealing: front + [3, 1, 2, 3], password: Self.password, cost: .least)
        try DurableFile.create(homes.file, with: sealed.bytes)
        #expect(bring(try homes.transfer(), to: homes.new) == "ok")
        #expect(try homes.new.readSeed(.consensus) == homes.old.readSeed(.consensus))
        #expect(FileManager.default.contents(atPath: homes.new.signedVotes) == Data([1, 2, 3]))
    }

    @Test func `key and record arrive together, and the old home starts no more`() throws {
        let homes = try Homes()
        #expect(code { try homes.old.checkPresent() } == "ok")
        let key = try homes.export()
        #expect(code { try homes.old.checkPresent() } == "validator.exported")
        #expect(try homes.transfer().isArchive)
        #expect(homes.old.wasExported && homes.old.exports(to: homes.file))
        #expect(bring(try homes.transfer(), to: homes.new) == "ok")
        #expect(try homes.new.readKey(.consensus).publicKey == key)
        // A seat is heard through the network key that its record names.
        #expect(
            try homes.new.readKey(.network).publicKey == homes.old.readKey(.network).publicKey)
        #expect(FileManager.default.contents(atPath: homes.new.signedVotes) == Data([1, 2, 3]))
        #expect(code { try homes.new.checkPresent() } == "ok")
        // It can be repeated until the key has signed here.
        #expect(bring(try homes.transfer(), to: homes.new) == "ok")
        #expect(
            bring(try homes.transfer(), to: homes.new, isCovered: false) == "validator.key_present")
    }

    @Test func `an export of format 3 imports`() throws {
        let homes = try Homes()
        let seeds = [UInt8](repeating: 7, count: 32) + [UInt8](repeating: 8, count: 32)
        let front: [UInt8] = [3] + Self.genesis.bytes + seeds + Digest(.signedVote, [1, 2]).bytes
        let sealed = try SealedKey(sealing: front + [0], password: Self.password, cost: .least)
        try DurableFile.create(homes.file, with: sealed.bytes + [1, 2])
        #expect(bring(try homes.transfer(), to: homes.new) == "ok")
        #expect(FileManager.default.contents(atPath: homes.new.signedVotes) == Data([1, 2]))
    }

    @Test func `a move that fails at any file operation completes when it is repeated`() throws {
        for step in 0... {
            let (homes, calls) = (try Homes(), Counter())
            try homes.fill()
            func move() throws {
                _ = try homes.export()
                let result = bring(try homes.transfer(), to: homes.new)
                guard result == "ok" else { throw CommandError(result, "") }
            }
            // Like a crash, the failure also stops every later operation.
            let first = FileStep.fault.withValue({ _, _ in calls.next() >= step ? EIO : nil }) {
                code(move)
            }
            let hasKey =
                (try? homes.new.readSeed(.consensus)) == (try homes.old.readSeed(.consensus))
            #expect(
                !hasKey
                    || homes.old.wasExported && homes.text("data/db/1.sst", in: homes.new) != nil)
            #expect(!homes.old.exists(homes.file) || homes.old.exists(homes.old.tombstone))
            try move()
            let files = ["db/1.sst", "log/a/1", "db/2.sst", "db/tree/0", "snapshots/1"]
            #expect(
                files.map { homes.text("data/" + $0, in: homes.new) } == [
                    "old", "old", nil, nil, nil,
                ])
            let kept = FileManager.default.subpaths(atPath: homes.new.data) ?? []
            #expect(kept.contains { $0.hasPrefix("replaced") && $0.hasSuffix("db/2.sst") })
            #expect(try homes.new.readSeed(.consensus) == homes.old.readSeed(.consensus))
            if first == "ok" { return #expect(step > 30) }
        }
    }

    private final class Counter: Sendable {
        private let count = Atomic(0)

        func next() -> Int { count.add(1, ordering: .relaxed).oldValue }
    }

    @Test func `a home keeps data that is ahead of the export's`() throws {
        let homes = try Homes()
        try homes.fill()
        _ = try homes.export()
        #expect(bring(try homes.transfer(), to: homes.new, prefersData: false) == "ok")
        #expect(FileManager.default.subpaths(atPath: homes.new.data) == ["db", "db/2.sst"])
    }

    @Test func `an import is not repeated over a lost record, a new key or a duplicate`() throws {
        let homes = try Homes()
        _ = try homes.export()
        let (transfer, home) = (try homes.transfer(), homes.new)
        #expect(bring(transfer, to: home) == "ok")
        try homes.put("", as: HomeEntry.duplicate.name, in: home)
        #expect(bring(transfer, to: home) == "ok")
        #expect(code { try home.checkNoDuplicate() } == "node.keyInUse")
        try home.writeKey(.nextConsensus, seed: [UInt8](repeating: 9, count: 32))
        #expect(bring(transfer, to: home) == "validator.key_present")
        try home.archive(.nextConsensus)
        try FileManager.default.removeItem(atPath: home.signedVotes)
        #expect(bring(transfer, to: home) == "validator.key_present")
    }

    @Test func `changed data is refused before the home changes`() throws {
        let homes = try Homes()
        try homes.fill()
        _ = try homes.export()
        let bytes = try #require(FileManager.default.contents(atPath: homes.file))
        try DurableFile.replace(homes.file, with: Array(bytes.dropLast()) + [0])
        #expect(bring(try homes.transfer(), to: homes.new) == "validator.transfer")
        #expect(homes.text("data/db/2.sst", in: homes.new) == "new")
    }

    @Test(arguments: ["data/db/../../signer/x", "signer/consensus.json", "data/dbx", "/data/db/x"])
    func `an export cannot write outside the data`(name: String) {
        let bytes = [UInt8(name.utf8.count)] + Array(name.utf8) + [UInt8](repeating: 0, count: 40)
        #expect(throws: DecodeError.invalidValue(type: "DataFile")) {
            try DataFile(decoding: bytes)
        }
    }

    @Test func `a read-only home exports, and a home with a duplicate key does not`() throws {
        let homes = try Homes()
        let home = homes.old.path
        try FileStep.fault.withValue({
            $0 == .open && $1.hasPrefix(home + "/signer/") ? EROFS : nil
        }) {
            _ = try homes.export()
        }
        #expect(bring(try homes.transfer(), to: homes.new) == "ok")
        try homes.put("", as: HomeEntry.duplicate.name, in: homes.old)
        #expect(code { _ = try homes.export() } == "node.keyInUse")
    }

    /// A node keeps the folder of the signer and that of the data, whatever lies in them.
    @Test(arguments: ["signer", "data"])
    func `a key neither leaves nor comes while a node runs`(folder: String) throws {
        let homes = try Homes()
        _ = try homes.export()
        let transfer = try homes.transfer()
        #expect(bring(transfer, to: homes.old) == "ok")
        try FileManager.default.removeItem(atPath: homes.file)
        for home in [homes.old, homes.new] {
            let path = home.path + "/" + folder
            try FileManager.default.createDirectory(
                atPath: path, withIntermediateDirectories: true)
            let running = open(path, O_RDONLY | O_DIRECTORY)
            defer { close(running) }
            #expect(flock(running, LOCK_EX | LOCK_NB) == 0)
            #expect(bring(transfer, to: home) == "node.running")
            if home.path == homes.old.path {
                #expect(code { _ = try homes.export() } == "node.running")
            }
        }
        #expect(code { try homes.old.checkPresent() } == "ok")
        #expect(code { _ = try homes.export() } == "ok")
    }

    /// A node of an earlier release holds the database alone.
    @Test func `a key neither leaves nor comes while the database is in use`() throws {
        let homes = try Homes()
        _ = try homes.export()
        let transfer = try homes.transfer()
        #expect(bring(transfer, to: homes.old) == "ok")
        try FileManager.default.removeItem(atPath: homes.file)
        try FileManager.default.createDirectory(
            atPath: homes.old.data + "/db", withIntermediateDirectories: true)
        let running = open(homes.old.data + "/db/LOCK", O_RDWR | O_CREAT, 0o600)
        #expect(running >= 0)
        var whole = flock()
        whole.l_type = Int16(F_WRLCK)
        whole.l_whence = Int16(SEEK_SET)
        // F_OFD_SETLK (fcntl(2)): a lock that stands against this process as well.
        // Safe because the record lives as long as the call.
        #expect(unsafe fcntl(running, 37, &whole) == 0)
        #expect(code { _ = try homes.export() } == "node.running")
        #expect(bring(transfer, to: homes.old) == "node.running")
        #expect(code { try homes.old.checkPresent() } == "ok")
        close(running)
        #expect(code { _ = try homes.export() } == "ok")
    }

    @Test func `a key comes back to where it left`() throws {
        let homes = try Homes()
        let key = try homes.export()
        #expect(bring(try homes.transfer(), to: homes.old) == "ok")
        #expect(code { try homes.old.checkPresent() } == "ok")
        #expect(try homes.old.readKey(.consensus).publicKey == key)
    }

    @Test func `a key does not come back with less than its record was when it left`() throws {
        let homes = try Homes()
        _ = try homes.export()
        let transfer = try homes.transfer()
        #expect(bring(transfer, to: homes.old, isCovered: false) == "validator.record_older")
        #expect(code { try homes.old.checkPresent() } == "validator.exported")
        #expect(FileManager.default.contents(atPath: homes.old.signedVotes) == Data([1, 2, 3]))
        // The lost record may have been the later one.
        try DurableFile.replace(homes.old.signedVotes, with: [])
        #expect(bring(transfer, to: homes.old) == "validator.record_older")
        try FileManager.default.removeItem(atPath: homes.old.signedVotes)
        #expect(bring(transfer, to: homes.old) == "validator.record_older")
    }

    @Test func `another key of the home is kept if it never signed, and else in the way`() throws {
        let homes = try Homes()
        _ = try homes.export()
        try homes.new.writeKey(.consensus, seed: [UInt8](repeating: 9, count: 32))
        try DurableFile.replace(homes.new.signedVotes, with: [4])
        let own = try homes.new.readKey(.consensus).publicKey
        let transfer = try homes.transfer()
        #expect(bring(transfer, to: homes.new, hasSigned: true) == "validator.other_key")
        #expect(try homes.new.readKey(.consensus).publicKey == own)
        #expect(bring(transfer, to: homes.new) == "ok")
        let kept = "\(homes.new.path)/signer/old-\(own.hex.prefix(16)).json"
        #expect(try String(contentsOfFile: kept, encoding: .utf8).contains(own.hex))
    }

    @Test func `nothing leaves without a record, over a file, or to another chain`() throws {
        let homes = try Homes()
        try Data().write(to: URL(fileURLWithPath: homes.file))
        #expect(code { _ = try homes.export() } == "file.exists")
        try FileManager.default.removeItem(atPath: homes.file)
        try FileManager.default.removeItem(atPath: homes.old.signedVotes)
        #expect(code { _ = try homes.export() } == "validator.record_missing")
        #expect(code { try homes.old.checkPresent() } == "ok")
        try DurableFile.create(homes.old.signedVotes, with: [])
        _ = try homes.export()
        #expect(
            bring(try homes.transfer(), to: homes.new, genesis: .zero) == "validator.other_chain")
        #expect(!homes.new.exists(homes.new.file(of: .consensus)))
    }

    @Test func `a wrong password and a damaged file are told apart`() throws {
        let homes = try Homes()
        _ = try homes.export()
        #expect(code { _ = try homes.transfer([1]) } == "keys.wrong_password")
        var bytes = try Data(contentsOf: URL(fileURLWithPath: homes.file))
        for index in [0, bytes.count / 2, bytes.count - 1] {
            bytes[index] ^= 1
            try bytes.write(to: URL(fileURLWithPath: homes.file))
            #expect(code { _ = try homes.transfer() } == "validator.transfer")
            bytes[index] ^= 1
        }
        #expect(
            code { _ = try ValidatorTransfer(file: "/nowhere") { [] } } == "file.read")
    }

    /// NFS locks only what is open for writing, which no directory is.
    @Test func `a home on a share is kept for one process as well`() throws {
        let homes = try Homes()
        try FileStep.fault.withValue({ $0 == .lock && !$1.hasSuffix("/lock") ? EBADF : nil }) {
            let second = try homes.old.whileStopped { code { try homes.old.whileStopped {} } }
            #expect(second == "node.running")
            #expect(code { try homes.old.whileStopped {} } == "ok")
        }
        #expect(code { try homes.old.whileStopped {} } == "ok")
    }
}
