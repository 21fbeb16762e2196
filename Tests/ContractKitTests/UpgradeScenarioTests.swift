import Cryptography
import Machine
import Testing

@testable import ContractKit

@Suite(.serialized) struct UpgradeScenarioTests {
    @Test func `a scenario loads older code and shows what an upgrade breaks`() throws {
        try Folders.withNew { folder in
            try ContractFolder.create(at: folder.path + "/../old")
            try folder.edit("Vault.swift", "until: UInt64\n", to: "until: UInt64, isNew = true\n")
            try folder.edit("Vault.swift", "until: u64", to: "until: u64, isNew: bool")
            try folder.edit(
                "Vault.swift", "return id",
                to: #"emit("id", id); emit("note", Text("Þing\u{202E}")); return id"#)
            let text = """
                alice deploys ../old
                bob deploys ../old/old.image as second
                alice old lock native 0 --pay 5alt → 1
                events → none
                alice migrates old vault
                alice old unlock 1 → refused: a stored value is of another type
                alice old lock native 0 --pay 5alt → 2
                events → old.id(2); old.note("Þing\u{FFFD}")
                bob deploys missing.image
                """
            let report = ContractScenario(text: text).run(own: (folder, try folder.build()))
            #expect(report.mismatches.map(\.line) == [9], "\(report.mismatches)")
            #expect(report.trace.map(\.line) == [1, 2, 3, 5, 7])
            #expect(report.trace.allSatisfy { $0.gas > 0 })
        }
    }

    @Test(
        .enabled(
            if: StandardImageTests.isSameToolchain,
            "needs the Swift version in ContractKit/SDK/TOOLCHAIN"))
    func `the pool of release 0_2 is still reproducible`() throws {
        let image = try #require(Folders.of(.pool).imageWithEarlierSDK(anyToolchain: false))
        #expect(StandardContract.pool.earlierCodes == [Digest(.code, image.bytes).hex])
    }
}
