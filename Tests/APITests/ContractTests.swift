import Chain
import Foundation
import Testing

@testable import API

/// Programs and nodes of different releases understand each other.
@Suite struct ContractTests {
    private func read<Answer: Decodable>(_ type: Answer.Type, _ text: String) throws -> Answer {
        try JSONDecoder().decode(type, from: Data(text.utf8))
    }

    private func text(_ value: some Encodable) -> String {
        String(decoding: json(value), as: UTF8.self)
    }

    @Test func `an event of a newer node is read and shown whole`() throws {
        let sent = #"[{"amounts":[1,"2",null],"deep":{"yes":true},"type":"dreamt"}]"#
        let events = try read([EventJSON].self, sent)
        guard case .unknown(let fields)? = events.first else {
            Issue.record("\(events)")
            return
        }
        #expect(fields["type"] == .text("dreamt"))
        #expect(text(events) == sent)
    }

    @Test func `an action stands in one object with the name of its form`() throws {
        let sent = #"{"amount":"12","asset":0,"to":"alth1x","type":"transfer"}"#
        let action = try read(ActionJSON.self, sent)
        guard case .account(.transfer(let to, let asset, let amount)) = action else {
            Issue.record("\(action)")
            return
        }
        #expect((to.text, asset, amount) == ("alth1x", .native, Amount(12)))
        #expect(text(action) == sent)
        #expect(text(try read(ActionJSON.self, #"{"type":"unjail"}"#)) == #"{"type":"unjail"}"#)
    }

    @Test func `an account that has signed nothing has an authority that says so`() throws {
        let sent = #"{"type":"unknown"}"#
        #expect(text(AuthorityJSON(nil, nil)) == sent)
        guard case .unsigned = try read(AuthorityJSON.self, sent) else {
            Issue.record("it is read as something else")
            return
        }
    }

    @Test func `an absent nullable field is nil`() throws {
        let reason = try read(ReasonJSON.self, #"{"code":"gov.x","message":"m"}"#)
        #expect(reason.hint == nil)
        #expect(reason.facts == nil)
        let step = #"{"height":1,"reason":"","status":"voting","time":"t","timeMs":5}"#
        #expect(try read(StepJSON.self, step).code == nil)
    }

    @Test func `a status that only a newer node knows is still a text`() throws {
        let name = try read(Name<ProposalStatus>.self, #""pondered""#)
        #expect(name.value == nil)
        #expect(name.text == "pondered")
        #expect(try read(Name<ProposalStatus>.self, #""voting""#) == ProposalStatus.voting)
    }
}
