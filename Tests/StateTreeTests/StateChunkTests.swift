import Codec
import Cryptography
import Testing

@testable import StateTree

@Suite struct StateChunkTests {
    private static func state(count: Int) -> MemoryState {
        var state = MemoryState()
        let writes = (0..<count).map { (index: Int) -> StateWrite in
            let high = UInt8(index >> 8)
            let low = UInt8(index & 0xFF)
            return StateWrite(key: [1, 0, high, low], value: [UInt8(index % 7)])
        }
        state.apply(StateTree.apply(writes, version: 5, over: state))
        return state
    }

    private static func entries(of state: MemoryState, at prefix: KeyPrefix) -> [StateEntry] {
        state.entries.filter { prefix.contains(StateTree.keyHash($0.key)) }
            .sorted { StateTree.keyHash($0.key) < StateTree.keyHash($1.key) }
    }

    private static func bytes(_ entries: [StateEntry]) -> [UInt8] {
        var writer = ByteWriter()
        for entry in entries { entry.append(to: &writer) }
        return writer.bytes
    }

    @Test(arguments: [[0], [1, 1], [1, 2, 2], [2, 3, 3, 1], Array(1...63) + [63]] as [[UInt8]])
    func `lengths that cover every key once are a tiling`(lengths: [UInt8]) throws {
        let prefixes = try #require(KeyPrefix.tiling(lengths))
        for number in 0..<UInt64(64) {
            let hash = Digest(.stateKey, encoding: number)
            #expect(prefixes.count { $0.contains(hash) } == 1)
        }
    }

    @Test(
        arguments: [[], [1], [0, 0], [1, 1, 1], [2, 1, 2], [255], Array(1...64) + [64]] as [[UInt8]]
    )
    func `lengths with a gap, an overlap or too many bits are none`(lengths: [UInt8]) {
        #expect(KeyPrefix.tiling(lengths) == nil)
    }

    @Test(
        arguments: [(0, [0]), (1, [0]), (2, [0]), (40, [1, 1]), (700, [1, 3, 5, 5, 4, 2])]
            as [(Int, [UInt8])])
    func `the chunks of a state give the trie that its updates gave`(
        count: Int, lengths: [UInt8]
    ) throws {
        let state = Self.state(count: count)
        var tree = HashTree()
        for prefix in try #require(KeyPrefix.tiling(lengths)) {
            let chunk = StateChunk(
                bytes: Self.bytes(Self.entries(of: state, at: prefix)),
                proof: oracleProof(of: prefix, in: state.entries), at: prefix, under: state.root)
            tree.apply(try #require(chunk).leaves.map { ($0.key, $0.value) })
        }
        #expect(tree.root == oracleRoot(of: state.entries))
        #expect(tree.hashes.encoded() == state.tree.hashes.encoded())
    }

    @Test func `a chunk with anything missing, added, moved or changed is refused`() throws {
        let state = Self.state(count: 60)
        let prefixes = try #require(KeyPrefix.tiling([2, 2, 1]))
        let (entries, proof) = (
            Self.entries(of: state, at: prefixes[1]),
            oracleProof(of: prefixes[1], in: state.entries)
        )
        func holds(_ bytes: [UInt8], _ proof: [UInt8], at place: Int = 1) -> Bool {
            StateChunk(bytes: bytes, proof: proof, at: prefixes[place], under: state.root)
                != nil
        }
        let bytes = Self.bytes(entries)
        #expect(holds(bytes, proof))
        #expect(!holds(bytes, proof, at: 0))
        #expect(!holds(Self.bytes(entries.reversed()), proof))
        #expect(!holds(Self.bytes(entries + entries.suffix(1)), proof))
        #expect(!holds(Self.bytes(entries + Self.entries(of: state, at: prefixes[2])), proof))
        #expect(!holds(bytes, proof + Digest.zero.bytes))
        for index in bytes.indices {
            var changed = bytes
            changed[index] ^= 1
            #expect(!holds(changed, proof))
            #expect(!holds(Array(bytes[..<index]), proof))
        }
        for index in proof.indices {
            var changed = proof
            changed[index] ^= 1
            #expect(!holds(bytes, changed))
        }
    }
}
