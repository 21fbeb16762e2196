import API
import Chain
import CommandSupport
import Cryptography
import Terminal

/// How new members and a new threshold differ from a committee's present ones.
struct RosterChange {
    let sitting: CommitteeJSON
    let members: [AddressJSON]
    let threshold: UInt8

    /// - Parameter width: of the labels.
    func lines(_ names: NameBook) -> [Line] {
        let old = sitting.members.map(\.account)
        let (before, after) = (
            "\(sitting.threshold) of \(old.count)", "\(threshold) of \(members.count)"
        )
        let rows =
            members.filter { !old.contains($0) }.map { ("joins", names.long($0.text)) }
            + old.filter { !members.contains($0) }.map { ("leaves", names.long($0.text)) }
            + [("threshold", before == after ? "stays \(after)" : "\(before) → \(after)")]
        return rows.map { .field($0, $1) }
    }
}

extension RosterChange {
    init(_ sitting: CommitteeJSON, to roster: Roster, _ chain: ChainInfo) {
        self.init(
            sitting: sitting, members: roster.members.map { AddressJSON(chain.text($0)) },
            threshold: roster.threshold)
    }
}

extension CommitteeJSON {
    /// Its term end is a date, so compare it with the calendar.
    /// From version 6, appointed and elected members do not differ.
    func structure(_ chain: ChainInfo) throws -> CommitteeStructure {
        CommitteeStructure(
            Roster(try members.map { try chain.address($0.account) }, threshold: threshold),
            termEnd: termEndMs, seats: seats,
            isAppointed: appointed == true && !chain.revision.overseesCommittees)
    }
}
