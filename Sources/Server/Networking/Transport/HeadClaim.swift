/// The height of a node's last block, as the number of a ping.
///
/// A ping's number means nothing but itself, and its answer repeats it. So a node tells its peers
/// where it stands without a message that older programs would not know.
struct HeadClaim: Hashable, Sendable {
    /// In front of the height, where the numbers of other pings, which count up, do not come.
    private static let mark: UInt64 = 0xA17E
    private static let heightBits: UInt64 = 48

    let height: UInt64

    /// Heights above 2^48 − 1 count as that.
    init(height: UInt64) {
        self.height = min(height, 1 << HeadClaim.heightBits - 1)
    }

    /// Nil for a ping that tells nothing.
    init?(ping number: UInt64) {
        guard number >> HeadClaim.heightBits == HeadClaim.mark else { return nil }
        height = number & (1 << HeadClaim.heightBits - 1)
    }

    var number: UInt64 { HeadClaim.mark << HeadClaim.heightBits | height }
}
