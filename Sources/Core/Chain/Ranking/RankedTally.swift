import Codec

/// The running count of a ranked vote.
public struct RankedTally: CanonicalCodable, Hashable, Sendable {
    /// For each option, the track of its spending at the opening.
    public let spendTracks: [Track?]
    /// The options, then `none`.
    public var matrix: PairwiseMatrix
    /// The index of the option that would win now; nil if none qualifies.
    public var leader: UInt8?
    /// Whether a reopened vote chose another option, which starts a new petition to cancel.
    public var hasChangedWinner = false
    public var finalists: Finalists?

    public init(spendTracks: [Track?]) {
        self.spendTracks = spendTracks
        matrix = PairwiseMatrix(size: spendTracks.count + 1)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        let count = Int(try reader.readUInt8())
        guard ProposalOption.counts.contains(count) else {
            throw .invalidValue(type: "RankedTally")
        }
        var tracks: [Track?] = []
        for _ in 0..<count { tracks.append(try reader.readOptional()) }
        spendTracks = tracks
        matrix = try PairwiseMatrix(size: count + 1, from: &reader)
        leader = try reader.readOptional()
        let flags = try reader.readUInt8()
        guard flags < 4 else { throw .unknownTag(type: "RankedTally.flags", tag: UInt64(flags)) }
        hasChangedWinner = flags & 1 != 0
        if flags & 2 != 0 { finalists = try Finalists(from: &reader) }
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(UInt8(optionCount))
        for track in spendTracks { writer.writeOptional(track) }
        matrix.encode(into: &writer)
        writer.write(leader, UInt8(hasChangedWinner ? 1 : 0) | (finalists == nil ? 0 : 2))
        if let finalists { writer.write(finalists) }
    }

    public var optionCount: Int { spendTracks.count }

    /// The power that ranks an option above `none`.
    public func support(for option: Int) -> UInt64 { matrix[option, over: optionCount] }

    public func opposition(to option: Int) -> UInt64 { matrix[optionCount, over: option] }
}
