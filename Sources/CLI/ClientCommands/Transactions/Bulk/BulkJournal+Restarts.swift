import API
import Chain
import CommandSupport
import Cryptography
import Foundation
import Ledger

// The journals of the chains that this one continues (<doc:Proofs#Restarts>). They stay unchanged.
extension BulkJournal {
    /// Adds their batches, except those that a restart provably undid. No old signature is valid
    /// on this chain, so none of them is still pending.
    ///
    /// - Returns: the paths of those journals.
    @discardableResult
    mutating func inherit(through builder: TransactionBuilder) async throws -> [String] {
        // Spares a first payment the download of the genesis.
        let names = (try? FileManager.default.contentsOfDirectory(atPath: directory)) ?? [sender]
        guard
            names.contains(where: { $0.hasPrefix(sender) && !"\(directory)/\($0)".hasPrefix(path) })
        else { return [] }
        var (inherited, paths) = ([Batch](), [String]())
        for ancestor in try await builder.lineage() {
            let old = try loaded(for: ancestor)
            // Going back can reopen a discarded motion.
            let all = old.discarded + old.batches
            if !all.isEmpty {
                try builder.chain.checkRestartIsConfirmed(home: builder.options.client.home)
            }
            var restart = RestartEvidence(ancestor: ancestor, builder: builder)
            var kept: [Batch] = []
            for var batch in all {
                let outcome = try await restart.outcome(of: batch.attempts)
                guard outcome != .undone else { continue }
                batch.isInherited = true
                batch.isUnknown = outcome == .unproven || batch.stage == .signed
                if batch.stage == .signed { batch.stage = .paid }
                kept.append(batch)
            }
            // A list is no longer finished once a part of it is undone.
            if kept.count < all.count {
                for index in kept.indices { kept[index].stage = .paid }
            }
            inherited += kept
            paths.append(old.path)
        }
        batches = inherited + batches
        return paths
    }
}

/// Decides what one restart did to transactions of the chain before it.
private struct RestartEvidence {
    enum Outcome {
        case undone
        /// The restart's state does not rule out that an attempt executed.
        case kept
        case unproven
    }

    let ancestor: Continuation.Ancestor
    let builder: TransactionBuilder
    var responses: [Address: RestartAccountJSON?] = [:]

    mutating func outcome(of attempts: [Transaction]) async throws -> Outcome {
        for attempt in attempts {
            let outcome = try await outcome(of: attempt)
            guard outcome == .undone else { return outcome }
        }
        return .undone
    }

    private mutating func outcome(of attempt: Transaction) async throws -> Outcome {
        let (client, sender) = (builder.client, builder.chain.text(attempt.sender))
        if responses[attempt.sender] == nil {
            let response = try? await client.unverified(
                Routes.restartAccount, ancestor.genesisHash, sender
            ).unmarked(.checkedLocally).value
            responses[attempt.sender] = .some(response)
        }
        if case let response?? = responses[attempt.sender],
            let account = response.record(.account(attempt.sender), in: ancestor),
            let lanes = response.record(.lanes(attempt.sender), in: ancestor)
        {
            let isUndone = Lanes.ruleOut(
                attempt, through: ancestor.height, account: account.value?.bytes,
                lanes: lanes.value?.bytes)
            return isUndone ? .undone : .kept
        }
        // The sequence of lane 0 never falls, so one that is unused now was unused at the restart.
        guard attempt.lane == 0, client.isChecked else { return .unproven }
        let next = try await client.get(Routes.account, sender).sequence.value
        return next <= attempt.sequence ? .undone : .unproven
    }
}
