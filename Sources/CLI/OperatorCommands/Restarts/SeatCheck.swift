import Chain
import Cryptography
import GenesisTool
import Host
import Ledger
import StateTree
import Storage
import Terminal

/// Compares a home's keys and signing record with its validator's seat on a restarted chain. Going
/// back undoes key rotations on the chain, but not in the home.
struct SeatCheck {
    private let home: NodeHome
    private let chain: Genesis
    /// The consensus keys that the chain expects, in the order of their use.
    private var needed: [PublicKey] = []
    private var missing: [PublicKey] = []
    private var hasOtherNetworkKey = false
    private var isSignerUnavailable = false
    private var hasRecordGap = false

    /// - Parameter state: the first state of `chain`.
    init(_ home: NodeHome, on chain: Genesis, state: some StateReader) throws {
        (self.home, self.chain) = (home, chain)
        // An exported validator votes elsewhere.
        guard home.usesRemoteSigner || (try? home.checkPresent()) != nil else { return }
        let signer = try? home.signerStatus(on: chain.chainID)
        isSignerUnavailable = home.usesRemoteSigner && signer == nil
        guard !isSignerUnavailable else { return }
        let keys = signer?.keys ?? home.localPublicKeys
        let networkKey = signer?.networkKey ?? (try? home.readKey(.network).publicKey)
        let known = (keys + home.archivedKeys).lazy
            .compactMap { Queries.validator(key: $0, over: state) }.first
        if let record = known
            ?? networkKey.flatMap({ Queries.validator(networkKey: $0, over: state) })
        {
            let seat = Queries.seats(of: chain.firstEpoch, over: state)
                .first { $0.record.operatorAddress == record.operatorAddress }?.key
            needed = [seat].compactMap(\.self).filter { $0 != record.consensusKey }
            needed.append(record.consensusKey)
            missing = needed.filter { !keys.contains($0) }
            hasOtherNetworkKey = record.networkKey != networkKey
        }
        if signer == nil, !keys.isEmpty || isArchived {
            hasRecordGap = try SignerRecord.silences(in: home.signedVotes, chain)
        }
    }

    /// Whether the home can get all its missing keys back from its own archive.
    private var isArchived: Bool {
        !home.usesRemoteSigner && !missing.isEmpty && missing.allSatisfy(home.archivedKeys.contains)
    }

    var isRepairable: Bool { isArchived || hasRecordGap }

    /// What keeps the validator from voting.
    var problems: [String] {
        let resume = ["validator", "resume", "--node-home", home.path, "--genesis", home.genesis]
        let repeating =
            "If it has never voted on the new chain, on any host, run `\(Shell.command(resume))` "
            + "after the switch"
        var found: [String] = []
        if let key = missing.first {
            let replace = "run `genesis replace-key`, and ask for a corrected restart"
            found.append(
                "the new chain needs the consensus key \(key), which "
                    + (isArchived
                        ? "is archived in \(home.archivedFile(of: key)). \(repeating). If it may "
                            + "be stolen, \(replace)"
                        : "this validator lacks. Restore it from a backup, or \(replace)"))
        }
        if hasRecordGap {
            found.append(
                "the signing record is missing or was lost after the restart's block, so this key "
                    + "will not vote at first. \(repeating)")
        }
        if hasOtherNetworkKey {
            found.append(
                "the new chain has another network key for this validator, so peers will reject "
                    + "its votes. Restore network.json from a backup, or run `genesis "
                    + "replace-key` and ask for a corrected restart")
        }
        if isSignerUnavailable {
            found.append("the signer is unavailable, so its keys were not compared with the seat")
        }
        return found
    }

    /// Lets the seat's key vote from the first view. The operator vouches that it never has.
    func repair() throws {
        if isArchived { try home.useKeys(needed) }
        guard hasRecordGap else { return }
        try ResumePoint(startOf: chain).write(to: home.signedVotes)
    }
}
