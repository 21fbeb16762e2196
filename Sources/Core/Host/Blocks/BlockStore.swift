import Chain
import Codec
import Cryptography

/// Blocks, certificates and receipts, as bytes: the durable truth from which the state can be made
/// again.
///
/// A block is stored when it arrives, before any vote for it. Which one a height has is written
/// with the commit of its state, so that what writes adds to a list, and the caller that has the
/// list writes it.
public struct BlockStore<Disk: Tables> {
    public let tables: Disk

    public init(_ tables: Disk) {
        self.tables = tables
    }

    // MARK: Blocks

    private static func headerKey(_ hash: Digest) -> [UInt8] { [UInt8(ascii: "h")] + hash.bytes }
    private static func bodyKey(_ hash: Digest) -> [UInt8] { [UInt8(ascii: "b")] + hash.bytes }

    /// Writes a block that is not decided.
    public func put(
        hash: Digest, height: Height, header: [UInt8], body: [UInt8], in writes: inout [RowWrite]
    ) {
        putFinal(hash: hash, header: header, body: body, in: &writes)
        writes.append(.put(.index, Self.undecidedKey(height) + hash.bytes, []))
    }

    /// Writes a block that the same list makes final.
    public func putFinal(hash: Digest, header: [UInt8], body: [UInt8], in writes: inout [RowWrite])
    {
        writes.append(.put(.blocks, Self.headerKey(hash), header))
        writes.append(.put(.blocks, Self.bodyKey(hash), body))
    }

    public func hasBlock(_ hash: Digest) -> Bool {
        header(hash) != nil
    }

    public func header(_ hash: Digest) -> [UInt8]? {
        tables.value(.blocks, Self.headerKey(hash))
    }

    public func body(_ hash: Digest) -> [UInt8]? {
        tables.value(.blocks, Self.bodyKey(hash))
    }

    // MARK: The chain

    private static func finalKey(_ height: Height) -> [UInt8] {
        [UInt8(ascii: "c")] + bigEndian(height.value)
    }

    private static func transactionKey(_ id: Digest) -> [UInt8] {
        var key = ByteWriter()
        writeTransactionKey(id, into: &key)
        return key.bytes
    }

    private static func writeTransactionKey(_ id: Digest, into writer: inout ByteWriter) {
        writer.write(UInt8(ascii: "t"), id)
    }

    private static func countKey(_ height: Height) -> [UInt8] {
        [UInt8(ascii: "n")] + bigEndian(height.value)
    }

    private static func undecidedKey(_ height: Height) -> [UInt8] {
        [UInt8(ascii: "u")] + bigEndian(height.value)
    }

    /// Notes that `hash` is the final block of `height`, and its receipts, and deletes the blocks
    /// up to `height` that no one decided for.
    ///
    /// - Parameter lowest: no undecided block is below this height. Each commit deletes such rows
    ///   up to its own height, and a search from the genesis on would walk over all that were ever
    ///   deleted.
    /// - Precondition: the list makes no height from `lowest` on final; the search does not see it.
    public func finalize(
        height: Height, hash: Digest, receipts: [UInt8], undecidedFrom lowest: Height = .genesis,
        in writes: inout [RowWrite]
    ) {
        writes.append(.put(.index, Self.finalKey(height), hash.bytes))
        writes.append(.put(.receipts, bigEndian(height.value), receipts))
        let undecided = tables.rows(
            .index, from: Self.undecidedKey(min(lowest, height)),
            to: Self.undecidedKey(height.advanced(by: 1)), limit: .max)
        for row in undecided {
            writes.append(.delete(.index, row.key))
            let other = Digest(Array(row.key.suffix(32)))
            // A final block can have been stored once more after its height was decided.
            guard other != hash, self.hash(at: Height(bigEndian(row.key[1..<9]))) != other else {
                continue
            }
            writes.append(.delete(.blocks, Self.headerKey(other)))
            writes.append(.delete(.blocks, Self.bodyKey(other)))
        }
    }

    /// Notes how many transactions final blocks have, and where they are.
    ///
    /// - Parameter rows: of the index; those of the transactions are added in order.
    public func list(
        _ blocks: [(height: Height, ids: [Digest])], in writes: inout [RowWrite],
        _ rows: inout RowList
    ) {
        var places: [(id: Digest, height: Height, index: Int)] = []
        for (height, ids) in blocks where !ids.isEmpty {
            writes.append(.put(.index, Self.countKey(height), bigEndian(UInt64(ids.count))))
            for (index, id) in ids.enumerated() { places.append((id, height, index)) }
        }
        for next in places.map({ $0.id.words.w0.bigEndian }).sortedIndices() {
            let (id, height, index) = places[next]
            rows.append(
                key: { Self.writeTransactionKey(id, into: &$0) },
                value: { $0.write(height.value.byteSwapped, UInt64(index).byteSwapped) })
        }
    }

    /// The final block of a height.
    public func hash(at height: Height) -> Digest? {
        tables.value(.index, Self.finalKey(height)).map { Digest($0) }
    }

    /// The highest final block.
    public var last: (height: Height, hash: Digest)? {
        let row = tables.lastRow(
            .index, from: Self.finalKey(.genesis), to: [UInt8(ascii: "c") + 1])
        return row.map { (Height(bigEndian($0.key.suffix(8))), Digest($0.value)) }
    }

    /// The blocks that are stored and not decided, by height: what a restart executes again.
    public func undecided() -> [(height: Height, hash: Digest)] {
        tables.rows(.index, from: [UInt8(ascii: "u")], to: [UInt8(ascii: "u") + 1], limit: .max)
            .map { (Height(bigEndian($0.key[1..<9])), Digest(Array($0.key.suffix(32)))) }
    }

    /// The encoded receipts of a height.
    public func receipts(at height: Height) -> [UInt8]? {
        tables.value(.receipts, bigEndian(height.value))
    }

    /// How many transactions a final block has, for lists that read no bodies; nil for a block
    /// that is empty, or that a program without these rows has stored.
    public func transactionCount(at height: Height) -> Int? {
        tables.value(.index, Self.countKey(height)).map { Int(bigEndian($0[...])) }
    }

    /// Where a transaction is: the height and its place in the block.
    public func transaction(_ id: Digest) -> (height: Height, index: Int)? {
        guard let value = tables.value(.index, Self.transactionKey(id)) else { return nil }
        return (Height(bigEndian(value[0..<8])), Int(bigEndian(value[8..<16])))
    }

    // MARK: Where the blocks begin

    /// The height of the first block that is kept, or of the next one if none is.
    public var lowest: Height {
        tables.value(.meta, MetaKey.lowest.bytes).map { Height(bigEndian($0[...])) } ?? Height(1)
    }

    func putLowest(_ height: Height, in writes: inout [RowWrite]) {
        writes.append(.put(.meta, MetaKey.lowest.bytes, bigEndian(height.value)))
    }

    /// Writes the block that a snapshot's state is after, of which only the header is known.
    func putBase(_ header: Header, _ finalization: Certificate, in writes: inout [RowWrite]) {
        writes.append(.put(.blocks, Self.headerKey(header.hash), header.encoded()))
        writes.append(.put(.index, Self.finalKey(header.height), header.hash.bytes))
        putFinalization(finalization.encoded(), height: header.height, in: &writes)
        putLowest(header.height.advanced(by: 1), in: &writes)
    }

    /// Deletes a final block with all that is kept of it.
    func remove(_ block: Block, in writes: inout [RowWrite]) {
        let height = block.header.height
        if let (receipts, events) = outcome(of: block) {
            AccountIndex(self).remove(block, receipts, events, in: &writes)
        }
        writes += block.body.transactions.map { .delete(.index, Self.transactionKey($0.id)) }
        writes += [
            .delete(.blocks, Self.headerKey(block.hash)),
            .delete(.blocks, Self.bodyKey(block.hash)),
            .delete(.index, Self.finalKey(height)), .delete(.receipts, bigEndian(height.value)),
            .delete(.certificates, Self.finalizationKey(height)),
        ]
        if !block.body.transactions.isEmpty {
            writes.append(.delete(.index, Self.countKey(height)))
        }
    }

    /// The key ranges in which pruning has deleted every row.
    public var prunedRanges: [(column: Column, lower: [UInt8], upper: [UInt8])] {
        [
            (.receipts, bigEndian(Height.genesis.value), bigEndian(lowest.value)),
            (.certificates, Self.finalizationKey(.genesis), Self.finalizationKey(lowest)),
        ]
    }

    // MARK: Finalizations

    private static func finalizationKey(_ height: Height) -> [UInt8] {
        [UInt8(ascii: "f")] + bigEndian(height.value)
    }

    /// The finalization of a height's own block. A block that is final through a descendant has
    /// none; the next one above it proves it.
    public func putFinalization(
        _ certificate: [UInt8], height: Height, in writes: inout [RowWrite]
    ) {
        writes.append(.put(.certificates, Self.finalizationKey(height), certificate))
    }

    public func finalization(at height: Height) -> [UInt8]? {
        tables.value(.certificates, Self.finalizationKey(height))
    }

    /// The first finalization at `height` or above it.
    public func finalization(from height: Height) -> (height: Height, certificate: [UInt8])? {
        let rows = tables.rows(
            .certificates, from: Self.finalizationKey(height), to: [UInt8(ascii: "f") + 1],
            limit: 1)
        return rows.first.map { (Height(bigEndian($0.key.suffix(8))), $0.value) }
    }

    /// The newest finalization.
    public var lastFinalization: (height: Height, certificate: [UInt8])? {
        let row = tables.lastRow(
            .certificates, from: Self.finalizationKey(.genesis), to: [UInt8(ascii: "f") + 1])
        return row.map { (Height(bigEndian($0.key.suffix(8))), $0.value) }
    }

    // MARK: Certificates of an instance

    private static func certificateKey(_ instance: Digest, _ view: View) -> [UInt8] {
        [UInt8(ascii: "v")] + instance.bytes + bigEndian(view.value)
    }

    public func putCertificate(
        _ certificate: [UInt8], instance: Digest, view: View, kind: VoteKind,
        in writes: inout [RowWrite]
    ) {
        let key = Self.certificateKey(instance, view) + [kind.rawValue]
        writes.append(.put(.certificates, key, certificate))
    }

    public func certificate(instance: Digest, view: View, kind: VoteKind) -> [UInt8]? {
        tables.value(.certificates, Self.certificateKey(instance, view) + [kind.rawValue])
    }

    /// The certificates of an instance from `view` on, in the order of view and kind, at most
    /// `limit`.
    public func certificates(instance: Digest, from view: View, limit: Int) -> [[UInt8]] {
        tables.rows(
            .certificates, from: Self.certificateKey(instance, view),
            to: Self.certificateKey(instance, View(.max)) + [.max], limit: limit
        ).map(\.value)
    }

    public func deleteCertificate(
        instance: Digest, view: View, kind: VoteKind, in writes: inout [RowWrite]
    ) {
        let key = Self.certificateKey(instance, view) + [kind.rawValue]
        writes.append(.delete(.certificates, key))
    }

    /// Deletes the certificates of an instance below `view`.
    public func deleteCertificates(
        instance: Digest, below view: View, in writes: inout [RowWrite]
    ) {
        writes.append(
            .deleteAll(
                .certificates, from: Self.certificateKey(instance, .zero),
                to: Self.certificateKey(instance, view)))
    }
}

extension BlockStore: Sendable where Disk: Sendable {}
