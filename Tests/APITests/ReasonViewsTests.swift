import Chain
import Cryptography
import Foundation
import Testing

@testable import API
@testable import APIServer

/// What people and programs are told of a reason.
@Suite struct ReasonViewsTests {
    private static let chain = FakeChain()
    private static let person = FakeChain.alice.address
    private static let dates = DeadlineDates(after: chain.status)

    private func json(_ reason: Reason) -> ReasonJSON {
        ReasonJSON(reason, Self.chain.access().chain, Self.dates)
    }

    private func json(_ rejection: Rejection) -> ReasonJSON { json(rejection.reason) }

    @Test func `sentences have the units of the chain`() {
        let account = Self.person.text(prefix: Self.chain.access().chain.addressPrefix)
        let sentences: [(Rejection, String)] = [
            (
                .insufficientFunds(
                    account: Self.person, asset: .native, balance: Amount(1_500_000),
                    needed: Amount(2_000_000)),
                "The account \(account) has 1.5 ALT; 2 ALT is needed."
            ),
            (
                .insufficientFunds(
                    account: Self.person, asset: AssetID(3), balance: Amount(1), needed: Amount(2)),
                "The account \(account) has 1 of asset 3; 2 is needed."
            ),
            (
                .staking(.commissionTooHigh(found: 350, limit: 200)),
                "The commission would be 3.5 %; at most 2 % is allowed now."
            ),
            (
                .governance(
                    .expectedDiffers(
                        "gov.textPeriod", expected: .integer(60_000),
                        current: .integer(7_200_000))),
                "The parameter gov.textPeriod is 2h by now, and the change expects 1m."
            ),
            (
                .stream(.nothingDue(StreamID(1), next: Timestamp(1_700_000_000_000))),
                "Stream 1 has nothing to claim; more vests after 2023-11-14T22:13:20.000Z."
            ),
            (
                .governance(.notVoting(ProposalID(7), .deposit)),
                "Nobody can vote on proposal 7 now: its vote has not opened yet."
            ),
            (
                .upgrade(.upgradeScheduled(version: Revision.two.version)),
                "The upgrade to version \(Revision.two.name) is scheduled already."
            ),
        ]
        for (rejection, sentence) in sentences {
            #expect(json(rejection).message == sentence)
        }
    }

    @Test(arguments: [
        Rejection.insufficientFunds(
            account: person, asset: .native, balance: Amount(1), needed: Amount(2)),
        .treasury(.treasuryTooSmall(asset: AssetID(7), balance: Amount(5), needed: 6_000_000)),
        .pause(.paused(.transfers, until: Timestamp(1_700_000_000_000))),
        .treasury(.outflowLimit(asset: .native, outflow: 7_000_000, limit: 1)),
        .governance(.noPower(voter: person, snapshot: Height(7))),
        .staking(.invalidField(.moniker)),
    ])
    func `a receipt of version 1 is shown as one of today`(rejection: Rejection) throws {
        let shown = try Revision.allCases.map { revision in
            let stored = StoredReason(rejection, revision)
            return try text(ReasonJSON(stored, Self.chain.access().chain, Self.dates))
        }
        #expect(Set(shown).count == 1)
        #expect(shown.first?.contains(json(rejection).message) == true)
    }

    private func text(_ json: ReasonJSON) throws -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return String(decoding: try encoder.encode(json), as: UTF8.self)
    }

    @Test func `an old text that is no reason stays as it is`() {
        let stored = StoredReason.text(code: "gov.x", message: "99999999999999999999 of asset 0")
        let json = ReasonJSON(stored, Self.chain.access().chain, Self.dates)
        #expect(json.message == "99999999999999999999 of asset 0")
        #expect(json.code == "gov.x")
    }

    @Test func `a reason that nobody here knows is told by its facts`() {
        let reason = Reason(
            "shop.sold_out", ["item": .text("Þing"), "price": .amount(Amount(2_500_000))])
        #expect(json(reason).message == "Rejected: shop.sold_out (item Þing, price 2.5 ALT).")
        #expect(json(Reason("shop.closed")).message == "Rejected: shop.closed.")
    }

    @Test func `facts have a type, a value for programs and a text for people`() throws {
        let rejection = Rejection.governance(
            .expectedDiffers("gov.textPeriod", expected: nil, current: .integer(60_000)))
        let amount = Rejection.insufficientFunds(
            account: Self.person, asset: AssetID(3), balance: Amount(1), needed: Amount(2))
        #expect(
            try text(json(rejection)).contains(
                #""current":{"parameter":"gov.textPeriod","text":"1m","type":"setting","#
                    + #""value":"60000"}"#))
        #expect(
            try text(json(amount)).contains(
                #""needed":{"asset":3,"text":"2 of asset 3","type":"amount","value":"2"}"#))
    }
}
