import Codec
import Cryptography

extension SignerSet {
    public init(_ key: AccountKey) {
        self.init(keys: [Signer(key: key)], threshold: 1)
    }

    public init(_ key: PublicKey) {
        self.init(.ed25519(key))
    }

    /// From `Authority.threshold`.
    public init(_ keys: [WeightedKey], threshold: UInt32) {
        let signers = keys.map { Signer(key: .ed25519($0.key), weight: $0.weight) }
        self.init(keys: signers, threshold: threshold)
    }

    /// What a guardian's vote remembers of the signers that it is for.
    public var hash: Digest { Digest(.signers, encoding: self) }

    /// Whether the keys ascend, each has a weight, and together they reach a threshold above 0. No
    /// point stands twice: as a plain key and as a passkey, one secret would count for two.
    public var isWellFormed: Bool {
        let points = keys.compactMap(\.key.point)
        return keys.count <= Authority.keysMax && keys.allSatisfy { $0.weight > 0 }
            && keys.map(\.key).isAscending && points.sorted().isAscending
            && isReached(by: keys.map(\.key))
    }

    /// Whether the account would be lost with the domain of its passkeys.
    public var needsPasskey: Bool {
        !isReached(by: keys.map(\.key).filter { $0.kind != .passkey })
    }

    public func contains(_ key: AccountKey) -> Bool { keys.contains { $0.key == key } }

    public func isReached(by signers: [AccountKey]) -> Bool {
        let weight = keys.reduce(UInt64(0)) {
            signers.contains($1.key) ? $0 + UInt64($1.weight) : $0
        }
        return threshold > 0 && weight >= threshold
    }

    /// The keys that a transaction carries, out of those that have signed: each once, in the order
    /// of the sets, and none that could be left out. So no stranger can give it another id.
    ///
    /// - Returns: nil if they miss a threshold.
    public static func choose(from signers: [AccountKey], for sets: [SignerSet]) -> [AccountKey]? {
        var chosen: [AccountKey] = []
        // For each chosen key what it weighs in each set: the door runs this for strangers.
        var weights: [[(set: Int, weight: Int64)]] = []
        var surplus = sets.map { -Int64($0.threshold) }
        for (index, set) in sets.enumerated() {
            for signer in set.keys where signers.contains(signer.key) {
                let place = chosen.firstIndex(of: signer.key) ?? chosen.count
                if place == chosen.count {
                    chosen.append(signer.key)
                    weights.append([])
                }
                weights[place].append((index, Int64(signer.weight)))
                surplus[index] += Int64(signer.weight)
            }
        }
        guard zip(sets, surplus).allSatisfy({ $0.threshold > 0 && $1 >= 0 }) else { return nil }
        for place in chosen.indices.reversed()
        where weights[place].allSatisfy({ $0.weight <= surplus[$0.set] }) {
            for (set, weight) in weights[place] { surplus[set] -= weight }
            chosen.remove(at: place)
        }
        return chosen
    }
}

extension Array where Element: Comparable {
    /// Whether each element is above the one before it, so that none stands twice.
    var isAscending: Bool { zip(self, dropFirst()).allSatisfy { $0 < $1 } }
}
