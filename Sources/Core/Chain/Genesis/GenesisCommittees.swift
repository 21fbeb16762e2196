import Cryptography

extension Genesis {
    public static let committeesMax = 64

    public func committeeProblems() -> [GenesisProblem] {
        guard !committees.isEmpty else { return [] }
        guard committees.count <= Self.committeesMax else {
            return [GenesisProblem("committees", "has more than \(Self.committeesMax) entries")]
        }
        var problems: [GenesisProblem] = []
        if !revision.hasCommittees {
            problems.add("committees", "needs version \(Revision.four.name)")
        }
        // In the encoding, a genesis without accounts continues another chain.
        if accounts.isEmpty {
            problems.add("committees", "needs a genesis with at least one account")
        }
        let keyless = reservedAccounts.union(committees.map(\.committee))
        let keyed = Set(authorities.map(\.address) + validators.map(\.operatorAddress))
        let guardians = Set(authorities.flatMap { $0.custody.guardians?.accounts ?? [] })
        var addresses = Duplicates<Address>()
        for (index, entry) in committees.enumerated() {
            let (path, address) = ("committees[\(index)]", entry.committee)
            if !Committee.isValid(name: entry.name) {
                problems.add(
                    "\(path).name",
                    "must have 1 to \(Committee.nameBytesMax) lowercase letters, digits or "
                        + "hyphens, and start with a letter")
            } else if let first = addresses.insert(address, at: index) {
                problems.add("\(path).name", "duplicates that of committees[\(first)]")
            }
            if !entry.roster.isWellFormed {
                problems.add(
                    path,
                    "needs 1 to \(Roster.membersMax) distinct members, and a threshold from 1 to "
                        + "their number")
            }
            for (seat, member) in entry.roster.members.enumerated() where keyless.contains(member) {
                problems.add("\(path).members[\(seat)]", "is an account that cannot sign")
            }
            if entry.term > Committee.termMax {
                problems.add("\(path).term", "must be at most ten years")
            }
            if keyed.contains(address) || guardians.contains(address) {
                problems.add(path, "cannot have keys, operate a validator or be a guardian")
            }
        }
        return problems
    }
}
