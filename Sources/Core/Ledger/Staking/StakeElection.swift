import Chain
import Cryptography

/// Somebody who may get a seat, with what the election asks about him.
public struct Contender: Hashable, Sendable {
    /// Why somebody is not eligible, in the order in which gaps are filled with them.
    public enum Standing: UInt8, Comparable, Sendable {
        case eligible = 0
        case jailedForDowntime = 1
        case leaving = 2
        case barred = 3

        public static func < (a: Standing, b: Standing) -> Bool { a.rawValue < b.rawValue }
    }

    public let operatorAddress: Address
    public let consensusKey: PublicKey
    /// The value of all stake behind him.
    public let total: UInt64
    /// The value of his own.
    public let own: UInt64
    public let standing: Standing
    /// Whether he sits in the set before the one that is elected.
    public let isMember: Bool
    /// How much of his weight counts yet (`CountedStake`); nil for all of it.
    public var counted: UInt64?
    public var selfBondMultiple = Genesis.selfBondMultiples.lowerBound

    /// Stake beyond the chain's multiple of the self-bond does not count.
    public var weight: UInt64 { min(total, Contender.totalMax(own: own, times: selfBondMultiple)) }

    /// What counts in the election.
    public var power: UInt64 { counted.map { min($0, weight) } ?? weight }

    /// The most stake that counts behind an operator that risks so much itself.
    public static func totalMax(own: UInt64, times multiple: UInt64) -> UInt64 {
        let (bound, overflow) = own.multipliedReportingOverflow(by: multiple)
        return overflow ? .max : bound
    }
}

/// Who gets the seats, and with how much power (<doc:Staking#Election>).
///
/// Power is weight: a rule that took some from large validators would hand it to small ones, of
/// which anybody can have many. Revision one had such a cap.
///
/// Members keep their seats against joiners of the same weight until they are outweighed; the
/// joiners of one election have less than a third of the new power together, so that a set that
/// agreed with the old one can always be checked against it. Total: some set comes out of any
/// contenders of whom one is a member.
enum StakeElection {
    /// A contender with the weight that the powers are made of.
    private struct Entry {
        let contender: Contender
        let weight: UInt64
    }

    /// The seats of the set that is elected, in no particular order; empty only if there is neither
    /// an eligible contender nor a member.
    static func elect(
        _ contenders: [Contender], minimum: Int, maximum: Int, revision: Revision
    ) -> [Validator] {
        let ranked = rank(scaled(standing(contenders, minimum: minimum)))
        let chosen = choose(
            from: ranked, minimum: minimum, maximum: maximum, revision: revision)
        let powers = powers(chosen.map(\.weight), revision)
        return zip(chosen, powers).map {
            Validator(key: $0.contender.consensusKey, power: $1)
        }
    }

    /// The eligible; with members who are not, if the eligible are too few to go on.
    private static func standing(_ contenders: [Contender], minimum: Int) -> [Entry] {
        var entries: [Entry] = []
        var others: [Entry] = []
        for contender in contenders {
            let weight = contender.power
            if contender.standing == .eligible, weight >= 1 {
                entries.append(Entry(contender: contender, weight: weight))
            } else if contender.isMember {
                others.append(Entry(contender: contender, weight: max(1, weight)))
            }
        }
        guard entries.count < minimum else { return entries }
        others.sort { a, b in
            let left = a.contender.standing
            let right = b.contender.standing
            return left != right ? left < right : comesFirst(a, b)
        }
        return entries + others.prefix(minimum - entries.count)
    }

    /// Shifts the weights so that their sum stays below 2^60.
    private static func scaled(_ entries: [Entry]) -> [Entry] {
        let sum = entries.reduce(UInt128(0)) { $0 + UInt128($1.weight) }
        let shift = max(0, UInt128.bitWidth - sum.leadingZeroBitCount - 59)
        guard shift > 0 else { return entries }
        return entries.map { Entry(contender: $0.contender, weight: max(1, $0.weight >> shift)) }
    }

    private static func rank(_ entries: [Entry]) -> [Entry] {
        entries.sorted(by: comesFirst)
    }

    /// Greater weight first, then the smaller address.
    private static func comesFirst(_ a: Entry, _ b: Entry) -> Bool {
        a.weight != b.weight
            ? a.weight > b.weight
            : a.contender.operatorAddress.bytes
                .lexicographicallyPrecedes(b.contender.operatorAddress.bytes)
    }

    private static func choose(
        from ranked: [Entry], minimum: Int, maximum: Int, revision: Revision
    ) -> [Entry] {
        var current = Array(ranked.filter(\.contender.isMember).prefix(maximum))
        for joiner in ranked where !joiner.contender.isMember {
            let next = Array(rank(current + [joiner]).prefix(maximum))
            guard next.contains(where: { $0.contender == joiner.contender }) else { break }
            let isFirst = current.allSatisfy(\.contender.isMember)
            guard isFirst || current.count < minimum || isChurnBounded(next, revision)
            else { break }
            current = next
        }
        return current
    }

    /// Whether the joiners would have less than a third of the power.
    private static func isChurnBounded(_ entries: [Entry], _ revision: Revision) -> Bool {
        var all: UInt128 = 0
        var new: UInt128 = 0
        for (entry, power) in zip(entries, powers(entries.map(\.weight), revision)) {
            all += UInt128(power)
            if !entry.contender.isMember { new += UInt128(power) }
        }
        return 3 * new < all
    }

    private static func powers(_ weights: [UInt64], _ revision: Revision) -> [UInt64] {
        revision >= .two ? weights : cappedPowers(weights)
    }
}
