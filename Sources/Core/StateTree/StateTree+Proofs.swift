import Cryptography

extension StateTree {
    /// Proves the value that the reader's state has at `key`, or its absence.
    public static func prove(_ key: [UInt8], in reader: some StateReader) -> StateProof {
        let keyHash = keyHash(key)
        return reader.tree(proving: keyHash).prove(keyHash: keyHash)
    }

    func prove(keyHash: Digest) -> StateProof {
        var (trie, prefix, siblings) = (hashes, KeyPrefix.whole, [Digest]())
        while !trie.isBucket {
            var next = keyHash.index(bits: prefix.bits + 2) & 3
            if trie.hash.isBranch {
                let other = next & 2 ^ 2
                siblings.append(SubtreeHash(trie[other].hash, trie[other + 1].hash).digest)
                let (own, sibling) = (trie[next].hash, trie[next ^ 1].hash)
                if SubtreeHash(own, sibling).isBranch {
                    siblings.append(sibling.digest)
                } else if own.isEmpty {
                    next ^= 1
                }
            } else {
                // The path has ended. What remains is to find the only leaf below, if any.
                next = (0..<4).first { !trie[$0].hash.isEmpty } ?? 0
            }
            (trie, prefix) = (trie[next], prefix.quarter(next))
        }
        let found = trie.hash.isEmpty ? [] : bucket(at: prefix)
        var (range, depth) = (found.indices, prefix.bits)
        while range.count > 1 {
            let (left, right) = found.halves(of: range, depth: depth)
            let (own, other) = keyHash.bit(at: depth) ? (right, left) : (left, right)
            (range, depth) = (own, depth + 1)
            siblings.append(SubtreeHash(found, other, depth: depth).digest)
        }
        let leaf = range.first.map { found[$0] }
        let proof = StateProof(siblings: siblings, end: leaf.map { .leaf($0) } ?? .empty)
        let valueHash = leaf?.key == keyHash ? leaf?.value : nil
        guard proof.verify(root: hashes.hash.digest, keyHash: keyHash, valueHash: valueHash) else {
            leaves.failDamaged(under: prefix)
        }
        return proof
    }
}
