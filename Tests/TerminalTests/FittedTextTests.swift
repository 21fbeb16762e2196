import Testing

@testable import Terminal

/// What people read on a terminal, and what they paste from it.
@Suite struct FittedTextTests {
    @Test func `a line that fits or has no limit stays as it is`() {
        #expect(
            FittedText.lines("next      wait a moment", width: 23) == ["next      wait a moment"])
        let long = String(repeating: "word ", count: 90)
        #expect(FittedText.lines(long, width: nil) == [long])
    }

    @Test func `each line of a multi-line text wraps separately`() {
        #expect(
            FittedText.lines("review\n\n  one two three", width: 12) == [
                "review", "", "  one two", "  three",
            ])
    }

    @Test func `a long line continues between words`() {
        #expect(
            FittedText.lines("hint: give another name", width: 14) == [
                "hint: give", "another name",
            ])
    }

    @Test func `numbers stay with their units, and dates with their times`() {
        #expect(FittedText.words(of: "pays 12.5 ALT now") == ["pays", "12.5 ALT", "now"])
        #expect(
            FittedText.words(of: "at 2026-11-21 16:40:12 UTC, in 2m")
                == ["at", "2026-11-21 16:40:12 UTC,", "in", "2m"])
    }

    @Test func `a hint's command is never broken`() {
        let line = "8 ALT to alice, by: althing gov claim 1 --from alice"
        let lines = FittedText.lines(line, width: 30, isHint: true)
        #expect(lines.last == "althing gov claim 1 --from alice")
        #expect(
            FittedText.words(of: "see `althing gov params` or ask", isHint: true)
                == ["see", "`althing gov params`", "or", "ask"])
    }

    @Test func `a name in a hint is no command`() {
        let line = #"to repay "the althing of `us and them" in full: althing gov claim 1"#
        #expect(
            FittedText.lines(line, width: 20, isHint: true) == [
                #"to repay "the"#, "althing of `us and", #"them" in full:"#, "althing gov claim 1",
            ])
    }

    @Test func `a word wider than the terminal stands whole on a line of its own`() {
        let word = String(repeating: "q", count: 40)
        #expect(FittedText.lines("to \(word) x", width: 20) == ["to", word, "x"])
    }

    private func table() -> TextTable {
        var table = TextTable(["moniker", "power", "what", "operator"])
        table.add(["olga", "100 ALT", "leaving from ivan", "alth1qqqqqqqqqq"])
        table.add(["a", "5 ALT", "", "alth1zzzzzzzzzz"])
        return table
    }

    @Test(arguments: 15...60) func `a table fits and breaks no word`(_ width: Int) {
        let lines = table().lines(width: width)
        #expect(lines.allSatisfy { $0.count <= max(width, 19) })
        for word in ["olga", "100 ALT", "leaving", "ivan", "alth1qqqqqqqqqq", "alth1zzzzzzzzzz"] {
            #expect(lines.contains { $0.contains(word) }, "\(word) at \(width)")
        }
    }

    @Test func `columns that do not fit follow their row with labels`() {
        #expect(
            table().lines(width: 47) == [
                "MONIKER  POWER    WHAT",
                "olga     100 ALT  leaving from ivan",
                "  operator: alth1qqqqqqqqqq",
                "a        5 ALT",
                "  operator: alth1zzzzzzzzzz",
            ])
    }

    @Test func `a long cell goes below the others rather than into a narrow column`() {
        var table = TextTable(["track", "what"])
        table.add(["parameter change", "Pay one or several accounts out of the treasury."])
        #expect(
            table.lines(width: 28) == [
                "TRACK", "parameter change", "  what: Pay one or several",
                "    accounts out of the",
                "    treasury.",
            ])
    }

    @Test func `a long title wraps without squeezing a short one`() {
        var table = TextTable(["id", "title", "status", "track", "submitted"])
        let rest = ["voting until 2027-01-10 15:46:00 UTC", "text", "2027-01-03"]
        table.add(["2", "Repair the roof of the boathouse before the winter storms"] + rest)
        table.add(["1", "Adopt the bylaws"] + rest)
        let lines = table.lines(width: 80)
        #expect(lines.allSatisfy { $0.count <= 80 })
        #expect(lines.contains { $0.hasPrefix("1   Adopt the bylaws") })
    }

    @Test func `in a file a table is as wide as most terminals`() {
        #expect(Console.tableWidth(columns: nil) == 80)
        #expect(Console.tableWidth(columns: "132") == 132)
        for nonsense in ["", "wide", "0", "-5"] {
            #expect(Console.tableWidth(columns: nonsense) == 80)
        }
    }

    @Test func `a table is as wide as its widest cells`() {
        var table = TextTable(["name", "n"])
        table.add(["a", "12"])
        table.add(["abcdef", "1"])
        #expect(table.lines == ["NAME    N", "a       12", "abcdef  1"])
    }

    @Test func `wide characters count as the terminal shows them`() {
        var table = TextTable()
        table.add(["会議", "1"])
        table.add(["abcd", "2"])
        #expect(table.lines == ["会議  1", "abcd  2"])
    }
}

@Suite struct ShellTests {
    @Test(
        arguments: [
            ("alice", "alice"), ("@validators", "@validators"), ("~/v1", "~/v1"),
            ("/home/a b", "'/home/a b'"), ("A logo?", "'A logo?'"), ("it's", "'it'\\''s'"),
            ("", "''"), ("$HOME", "'$HOME'"), ("a;b", "'a;b'"), ("é", "'é'"),
        ])
    func `a word is quoted where a shell would read it otherwise`(
        _ word: String, _ quoted: String
    ) {
        #expect(Shell.quoted(word) == quoted)
    }

    @Test func `the program is called by its name where a shell finds it`() {
        func program(_ call: String, _ found: String) -> String {
            Shell.program(calledAs: call, path: "/bin:/usr/bin", isProgram: { $0 == found })
        }
        #expect(program("althing", "") == "althing")
        #expect(program("/opt/a b/althing", "") == "'/opt/a b/althing'")
        #expect(program(".build/release/althing", "/usr/bin/althing") == "althing")
        #expect(program("/tmp/tests.xctest", "") == "althing")
    }
}
