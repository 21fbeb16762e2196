import AlthingClient
import Chain
import Codec
import Cryptography
import Foundation
import Testing

@testable import API
@testable import CommandSupport

/// The scenarios that the JavaScript client passes too.
@Suite struct ClientScenarioTests {
    private static func scenarios<Scenario: Decodable>(_ name: String) throws -> [Scenario] {
        let file = URL(fileURLWithPath: #filePath)
            .appendingPathComponent("../../ClientScenarios/\(name).json").standardized
        let all = try JSONDecoder().decode([Scenario].self, from: Data(contentsOf: file))
        try #require(!all.isEmpty)
        return all
    }

    private static func transaction(from sender: Address, _ actions: [String]) throws -> Transaction
    {
        Transaction(
            chainID: try #require(ChainID("test")), sender: sender, sequence: 5,
            validUntil: Height(100), maxFee: .zero, gasLimit: 0,
            actions: try actions.map { try Action(decoding: #require([UInt8](hex: $0))) })
    }

    private struct Gas: Decodable {
        let name, action: String
        let blockLimit, needs: UInt64
        let affords, gasLimit: UInt64?
        let fails: String?
        let limits: [UInt64]

        func dryRun(_ limit: UInt64) -> String {
            if limit > affords ?? .max { return "fee.cannot_pay" }
            return limit < needs ? "fee.out_of_gas" : fails ?? "ok"
        }
    }

    @Test func `gas is estimated`() throws {
        for scenario in try Self.scenarios("gas") as [Gas] {
            var trial = GasTrial(most: scenario.blockLimit)
            var limits = [trial.limit]
            while trial.retries(after: scenario.dryRun(trial.limit)) { limits.append(trial.limit) }
            let actions = try Self.transaction(from: Self.address(1), [scenario.action]).actions
            let found =
                scenario.dryRun(trial.limit) == "ok"
                ? trial.finalLimit(simulated: scenario.needs, of: actions) : nil
            #expect(limits == scenario.limits, "\(scenario.name)")
            #expect(found == scenario.gasLimit, "\(scenario.name)")
        }
    }

    private static func key(_ byte: UInt8) -> PublicKey {
        PublicKey([UInt8](repeating: byte, count: 32))
    }

    private static func address(_ byte: UInt8) -> Address { Address(key(byte)) }

    private struct Signers: Decodable {
        struct Account: Decodable {
            let firstKey: UInt8?
            let keys: [[UInt8]]?
            let threshold: UInt32?

            var set: SignerSet? {
                let signers = keys?.map { Signer(key: .ed25519(key($0[0])), weight: UInt32($0[1])) }
                return signers.map { SignerSet(keys: $0, threshold: threshold ?? 0) }
            }
        }

        struct Grant: Decodable {
            let key: UInt8
            let lane: UInt16
            let may: [String]

            var json: SessionJSON {
                let session = Session(
                    key: .ed25519(ClientScenarioTests.key(key)),
                    may: Session.Permission.allCases.filter { may.contains($0.name) },
                    until: Timestamp(1), lane: lane, daily: [])
                return SessionJSON(SessionRecord(session), at: Timestamp(0))
            }
        }

        let name: String
        let sender: Account
        let payer: Account?
        let sessions: [Grant]?
        let actions: [String]
        let keys: [UInt8]
        let lane: UInt16
        let signers: [UInt8]?
    }

    @Test func `signers are chosen`() throws {
        for scenario in try Self.scenarios("signers") as [Signers] {
            let sender = Self.address(scenario.sender.firstKey ?? 100)
            var transaction = try Self.transaction(from: sender, scenario.actions)
            transaction.feePayer = scenario.payer.map { Self.address($0.firstKey ?? 101) }
            let keys = scenario.keys.map { AccountKey.ed25519(Self.key($0)) }
            var parties = Parties(sender: scenario.sender.set, payer: scenario.payer?.set)
            let sessions = (scenario.sessions ?? []).map(\.json)
            let session = parties.session(among: sessions, keys, for: transaction)
            parties.session = session?.accountKey
            let chosen = parties.choose(from: keys, for: transaction)
            #expect(chosen?.map { $0.bytes[0] } == scenario.signers, "\(scenario.name)")
            #expect(session?.lane ?? 0 == scenario.lane, "\(scenario.name)")
        }
    }

    private struct Outcome: Decodable {
        struct Changes: Decodable {
            let sender: UInt8?
            let lane: UInt16?
            let sequence, validUntil, expiresAtMs, height: UInt64?
            let memo: String?
            let isOK: Bool?

            func applied(to original: Transaction) -> Transaction {
                var changed = original
                changed.sender = sender.map(address) ?? changed.sender
                changed.lane = lane ?? changed.lane
                changed.sequence = sequence ?? changed.sequence
                changed.validUntil = validUntil.map { Height($0) } ?? changed.validUntil
                changed.expiresAt = expiresAtMs.map { Timestamp($0) } ?? changed.expiresAt
                changed.memo = memo.flatMap { [UInt8](hex: $0) } ?? changed.memo
                return changed
            }
        }

        struct Slot: Decodable { let next, height, timeMs: UInt64 }

        let name: String
        let own: Changes
        let receipt: Changes?
        let slot: Slot?
        let outcome: String?
    }

    @Test func `outcomes are decided`() throws {
        for scenario in try Self.scenarios("outcomes") as [Outcome] {
            let own = scenario.own.applied(to: try Self.transaction(from: Self.address(1), []))
            let inclusion = scenario.receipt.map {
                ProvenOutcome.Inclusion(
                    $0.applied(to: own), isOK: $0.isOK == true, at: Height($0.height ?? 0))
            }
            let slot = scenario.slot.map {
                ProvenOutcome.Slot(next: $0.next, at: Height($0.height), Timestamp($0.timeMs))
            }
            let outcome = ProvenOutcome(of: own, inclusion, slot)
            #expect(outcome?.rawValue == scenario.outcome, "\(scenario.name)")
        }
    }
}
