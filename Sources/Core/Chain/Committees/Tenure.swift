import Codec

extension VoteOrder: Comparable {
    public static func < (a: VoteOrder, b: VoteOrder) -> Bool {
        (a.openedHeight, a.proposal) < (b.openedHeight, b.proposal)
    }
}
