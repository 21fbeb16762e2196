import Machine
import TestScale
import Testing

@testable import ContractKit

@Suite struct ContractScenarioTests {
    @Test(arguments: StandardContract.allCases)
    func `a standard contract does what its scenario says`(_ contract: StandardContract) throws {
        let path = try #require(Folders.of(contract).scenarioPaths.first)
        let report = try ContractScenario(path: path).run()
        #expect(report.mismatches == [])
        #expect(report.callCount > 10)
    }

    @Test func `the SDK makes its host calls as the ledger reads them`() throws {
        let scenario = try ContractScenario(path: SDKTests.folder.scenarioPaths[0])
        let own = (SDKTests.folder, try SDKTests.probe.get().image)
        #expect(scenario.run(own: own).mismatches == [])
    }

    @Test(arguments: scaled(["my safe"], all: ["vault", "my safe", "pool"]))
    func `a new contract passes its scenario under any name`(_ name: String) throws {
        try Folders.withNew(name) { folder in
            let scenario = try ContractScenario(path: folder.scenarioPaths[0])
            let report = scenario.run(own: (folder, try folder.build()))
            #expect(report.mismatches == [])
            #expect(report.callCount == 7)
            #expect(report.updatedText == scenario.text)
        }
    }

    @Test func `a stop names the line of the source, in init as well`() throws {
        try Folders.withNew { folder in
            try folder.edit("Vault.swift", "last.value + 1", to: "last.value - 1")
            let add = "m.add(\"lock\""
            try folder.edit(
                "Vault.swift", add, to: "m.add(\"init\", \"n\") { height / $0 }\n" + add)
            let text = "bob deploys vault 0\nbob deploys vault 1\nbob vault lock alt 0 --pay 1alt"
            let report = ContractScenario(text: text).run(own: (folder, try folder.build()))
            #expect(
                report.mismatches.map(\.found)
                    == [36, 15].map { "stopped at Vault.swift:\($0): instruction" })
        }
    }

    @Test(arguments: [("\n", "→"), ("\r\n", "->")])
    func `an update changes outcomes and nothing else`(_ end: String, _ arrow: String) {
        func text(_ outcome: String, _ last: String) -> String {
            let lines = [
                "bob deploys vesting", "", " # Bob \(arrow) Carol",
                "bob\tvesting grant carol 0 0 1 true --pay 1alt \(arrow) \(outcome)",
                "bob vesting claim 1\(last)", "",
            ]
            return lines.joined(separator: end)
        }
        let report = ContractScenario(text: text("2", "")).run()
        #expect(report.mismatches.map(\.line) == [4, 5])
        #expect(report.mismatches.map(\.expected) == ["2", "ok"])
        let added = String(repeating: " ", count: 29) + "→ refused: nothing is due"
        #expect(report.updatedText == text("1", added))
        #expect(ContractScenario(text: report.updatedText).run().mismatches == [])
    }

    @Test(arguments: [
        ("→ ok", "a line must start with"), ("alcie vesting claim 1", "a line must start with"),
        ("bob vesting", "PERSON CONTRACT METHOD"), ("bob pool swap 1", "has not been deployed"),
        ("bob vesting clam 1", "it has grant, claim"), ("bob vesting claim", "takes 1 argument"),
        ("bob vesting claim -1", "a whole number"),
        ("bob vesting claim \"1", "closing quote is missing"),
        ("bob vesting claim 1 --pay", "is not an amount"),
        ("bob sends zoe 1alt", "unknown account"),
        ("bob sends carol 1gold", "available: alt"), ("bob sends carol 0.0000001alt", "decimal"),
        ("bob deploys vesting", "is taken"), ("bob deploys market as sends", "is taken"),
        ("bob deploys vault", "is not this contract"), ("later", "one duration"),
        ("later 99999999d", "one duration"),
        ("bob migrates vesting market --pay 1alt", "no payment"),
    ])
    func `a line that cannot be read ends the run and is not updated`(_ line: String, _ why: String)
        throws
    {
        let text = "bob deploys vesting\n\(line)\nbob vesting claim 1"
        let report = ContractScenario(text: text).run()
        try #require(report.mismatches.map(\.line) == [2])
        #expect(report.mismatches[0].isUnreadable)
        #expect(report.mismatches[0].found.contains(why))
        #expect(report.updatedText == text)
    }

    @Test(arguments: [
        "bob vesting claim 1 --pay 0alt", "bob sends carol 2000000alt",
        "bob vesting claim 1" + String(repeating: " --pay 1alt", count: 5),
        "bob creates \(String(repeating: "g", count: 300)) 1",
    ])
    func `the ledger's own refusal is an outcome`(_ line: String) {
        let report = ContractScenario(text: "bob deploys vesting\n\(line)").run()
        #expect(report.mismatches.map { $0.found.prefix(7) } == ["failed:"])
    }
}
