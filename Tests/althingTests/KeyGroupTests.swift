import Chain
import Cryptography
import KeyTool
import Terminal
import TestScale
import Testing

@testable import CommandSupport

/// What `--from @validators` means, and what comes of it if some of them cannot.
@Suite(.live) struct KeyGroupTests {
    private func keystore(_ names: [String]) throws -> (Keystore, ScratchFolder) {
        let folder = try ScratchFolder()
        let keystore = Keystore(home: folder.path)
        for (index, name) in names.enumerated() {
            let seed = [UInt8](repeating: UInt8(index + 1), count: 32)
            try keystore.create(name, key: SigningKey(seed: seed), password: nil)
        }
        return (keystore, folder)
    }

    @Test func `validators are who operates one, whatever the keys are called`() throws {
        let (keystore, folder) = try keystore(["olga", "ivan", "validator9"])
        defer { withExtendedLifetime(folder) {} }
        let groups = KeyGroups(operators: [try keystore.address(named: "olga")])
        #expect(try groups.names(of: "@validators", in: keystore) == ["olga"])
        #expect(try groups.names(of: "@accounts", in: keystore) == ["ivan", "validator9"])
        #expect(
            try groups.names(in: "ivan,@validators,ivan,olga", in: keystore) == ["ivan", "olga"])
    }

    @Test func `where no key operates a validator, their names count`() throws {
        let (keystore, folder) = try keystore(["olga", "validator1", "validator2"])
        defer { withExtendedLifetime(folder) {} }
        let groups = KeyGroups.unknown
        #expect(try groups.names(of: "@validators", in: keystore) == ["validator1", "validator2"])
        #expect(try groups.names(of: "@accounts", in: keystore) == ["olga"])
        let unknown = #expect(throws: CommandError.self) {
            _ = try groups.names(in: "@friends", in: keystore)
        }
        #expect(unknown?.code == "group.unknown")
    }

    @Test func `a group without its sign is suggested, unless a key has that name`() throws {
        let (keystore, folder) = try keystore(["accounts", "validator1"])
        defer { withExtendedLifetime(folder) {} }
        let error = #expect(throws: CommandError.self) {
            _ = try KeyGroups.unknown.names(in: "validators", in: keystore)
        }
        #expect(error?.hint == "did you mean `@validators`?")
        #expect(try KeyGroups.unknown.names(in: "accounts", in: keystore) == ["accounts"])
    }

    @Test(arguments: ["", ","])
    func `a list without a name is refused`(list: String) throws {
        let (keystore, folder) = try keystore(["olga"])
        defer { withExtendedLifetime(folder) {} }
        let error = #expect(throws: CommandError.self) {
            _ = try KeyGroups.unknown.names(in: list, in: keystore)
        }
        #expect(error?.code == "from.missing")
    }

    private func fail(_ message: String, _ exit: CommandError.Exit = .failed) throws {
        throw CommandError("fee.cannot_pay", message, hint: "Nothing was sent.", exit: exit)
    }

    @Test func `who cannot pay keeps back none of the others, and is named at the end`()
        async throws
    {
        var failures = GroupFailures(of: 3)
        var done = 0
        try await failures.collect(of: "ivan") { try fail("it has 0 ALT") }
        try await failures.collect(of: "olga") { done += 1 }
        try await failures.collect(of: "paul") { try fail("it has 1 ALT") }
        #expect(done == 1)
        let error = #expect(throws: CommandError.self) { try failures.check() }
        #expect(error?.code == "fee.cannot_pay")
        #expect(error?.exit == .failed)
        #expect(
            error?.message
                == "the command failed for 2 of 3 accounts:\n  ivan: it has 0 ALT\n  "
                + "paul: it has 1 ALT")
        #expect(error?.hint == nil)
    }

    @Test func `what is wrong for all is said once, and alone it is an error at once`() async throws
    {
        var failures = GroupFailures(of: 2)
        for name in ["ivan", "olga"] {
            try await failures.collect(of: name) { try fail("the vote is over") }
        }
        #expect(failures.error.message == "the vote is over")
        #expect(failures.error.hint == "Nothing was sent.")
        var alone = GroupFailures(of: 1)
        await #expect(throws: CommandError.self) {
            try await alone.collect(of: "ivan") { try fail("it has 0 ALT") }
        }
        // No node answers: that is the same for everybody.
        await #expect(throws: CommandError.self) {
            try await failures.collect(of: "ivan") { try fail("no node", .notReached) }
        }
        try await failures.collect(of: "ivan", isUnderway: true) { try fail("no key", .usage) }
    }
}
