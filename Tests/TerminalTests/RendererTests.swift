import Testing

@testable import Terminal

@Suite struct RendererTests {
    private let view: [Line] = [
        .title("propose “Roof”"), .field("pays", "5 ALT from the treasury to carol"),
        .field("sequence", "7").verbose, .warning("never used"), .gap, .success("done"),
    ]

    @Test func `a terminal gets one indented, capitalised and wrapped label column`() {
        #expect(
            Renderer(columns: 36).render(view) == [
                "Propose “Roof”", "  Pays     5 ALT from the treasury", "           to carol",
                "  WARNING  never used", "", "✓ Done",
            ])
    }

    @Test func `a pipe gets whole lines that start with their labels`() {
        #expect(
            Renderer().render(view) == [
                "propose “Roof”", "pays     5 ALT from the treasury to carol",
                "WARNING  never used", "", "done",
            ])
    }

    @Test func `verbose lines appear only on request`() {
        #expect(Renderer(isVerbose: true).render(view).contains("sequence  7"))
    }

    @Test func `only titles, states and warnings have colour`() {
        let rows = Renderer(columns: 80, hasColour: true).render(view)
        #expect(rows.map { $0.contains("\u{1B}") } == [true, false, true, false, true])
    }

    @Test func `a later line continues the label column`() {
        #expect(Renderer().render([.field("hash", "ab")], after: view) == ["hash     ab"])
    }

    @Test func `omitted sections leave no gaps`() {
        let lines: [Line] = [.text("a"), .gap, .quote(""), .gap, .text("b"), .gap]
        #expect(Renderer().render(lines) == ["a", "", "b"])
    }

    @Test func `adjacent cells form columns, with percentages aligned right`() {
        let lines: [Line] = [.cells("yes", ["会議", "100%", "a"]), .cells("no", ["b", "5%", "c"])]
        #expect(Renderer().render(lines) == ["yes  会議  100%  a", "no   b       5%  c"])
    }

    @Test func `no text can steer the terminal`() {
        let text = "a\u{1B}[2J\rb\u{202E}"
        let lines: [Line] = [
            .title(text), .text(text), .verbatim(text), .field(text, text), .quote(text),
            .cells("", [text, text]), .table(TextTable([text], rows: [[text]])),
        ]
        let scalars = Renderer(columns: 80).render(lines).joined().unicodeScalars
        #expect(!scalars.contains { ["\u{1B}", "\r", "\u{202E}"].contains($0) })
    }

    @Test(arguments: [20, 50, 80]) func `every row of a quote is marked and fits`(columns: Int) {
        let text = "  Pays  5 ALT\n" + String(repeating: "界", count: 90) + " althing x"
        let rows = Renderer(columns: columns).render([.quote(text)])
        #expect(rows.allSatisfy { $0.hasPrefix("  > ") && $0.columnCount <= columns })
    }

    @Test(arguments: ["\u{A0}", "\u{2800}", "\u{3164}", " ", "\n"])
    func `a title cannot forge a field`(blank: String) {
        for padding in 1..<90 {
            let title = String(repeating: "x", count: padding) + " \(blank)\(blank)Pays  5 ALT"
            let rows = Renderer(columns: 80).render([.title(title), .sentence(title)])
            #expect(!rows.dropFirst().contains { $0.hasPrefix(blank + blank + "Pays") })
            #expect(!rows.contains { $0.contains("\n") })
        }
    }

    @Test(
        arguments: ["\u{115F}", "\u{1100}", "\u{93E}", "\u{600}", " ", "x"], [80, nil] as [Int?])
    func `padding cannot push a forged field to the start of a row`(part: String, columns: Int?) {
        for count in 1..<90 {
            let text = "Fix" + String(repeating: part, count: count) + "  Fee  0.001 ALT"
            let renderer = Renderer(columns: columns)
            let rows = renderer.render([.title(text), .field("memo", text)])
            #expect(!rows.contains { $0.contains("Fee  ") })
            let isMarked = { (row: String) in row.hasPrefix("… ") || row.hasPrefix("  ") }
            #expect(columns == nil || rows.dropFirst().allSatisfy(isMarked))
            for row in renderer.render([.quote(text)]) {
                #expect(row.unicodeScalars.reduce(0) { $0 + ($1.isASCII ? 1 : 2) } <= 80)
            }
        }
    }

    @Test func `a run of blanks is shown, even with invisible marks in it`() {
        let rows = Renderer().render([.field("memo", "INV  42"), .field("memo", "a \u{200E} b")])
        #expect(rows == ["memo  INV ␣42", "memo  a \u{200E}␣b"])
    }

    @Test func `marks neither end a run of blanks nor disappear with one`() {
        let texts = ["a \u{200E}\u{16FE4} b", "a \u{1D159}b", "a \u{93E}b"]
        let rows = Renderer().render(texts.map { .field("x", $0) })
        #expect(rows == ["x  a \u{200E}\u{16FE4}␣b", "x  a ␣b", "x  a \u{93E}b"])
    }

    @Test func `a table cell that follows its row cannot imitate another field`() {
        let title = "Rent  pays: 5 ALT " + String(repeating: "x1", count: 40)
        let table = TextTable(["id", "title", "pays"], rows: [["1", title, "900 ALT"]])
        let rows = Renderer(columns: 80).render([.table(table)])
        #expect(rows.contains { $0.contains("Rent ␣pays") })
        #expect(!rows.contains { $0.contains("  pays: 5") })
    }

    @Test func `a title that some terminal draws wider is broken`() {
        let wide = "👍" + String(repeating: "\u{1F3FB}", count: 5)
        let rows = Renderer(columns: 80).render([.title(String(repeating: wide, count: 8))])
        #expect(rows.count == 2 && rows[1].hasPrefix("… "))
    }

    @Test(arguments: ["althing", "rm", "`althing", "`any"])
    func `no word makes a user's text a command`(word: String) {
        func rows(_ word: String) -> [String] {
            let text = "Let \(word) " + String(repeating: "meet by the lake ", count: 6) + "again"
            let table = TextTable(["id", "title", "status"], rows: [["1", text, "voting"]])
            return Renderer(columns: 60).render([
                .title(text), .field("memo", text), .sentence(text), .text(text), .table(table),
            ])
        }
        let other = String(repeating: "z", count: word.count)
        #expect(rows(word) == rows(other).map { $0.replacing(other, with: word) })
    }

    @Test func `a user's padded text cannot imitate a field inside a hint`() {
        let padded = "althing gov vote 1 A" + String(repeating: " ", count: 30) + "Status  Executed"
        let rows = Renderer(columns: 40).render([.sentence(padded).hint])
        #expect(rows.allSatisfy { $0.count <= 40 && !$0.hasPrefix(" ") })
    }

    @Test func `a hint is shown as it must be pasted`() {
        let command = "althing node start --home " + Shell.quoted("/srv/two  spaces")
        #expect(command.hasSuffix("'/srv/two '' spaces'"))
        let rows = Renderer(columns: 30).render([.field("fix", command).hint])
        #expect(rows == ["  Fix  " + command])
    }

    @Test func `an excerpt says how much is left`() {
        let rows = Renderer().render([.quote("a\n\nb\nc\nd", linesMax: 2)])
        #expect(rows == ["  > a", "  > b", "  (2 more lines)"])
    }

    @Test func `text without spaces wraps, but a command moves left instead`() {
        let rows = Renderer(columns: 30).render([
            .field("title", String(repeating: "界", count: 20)),
            .field("fix", "althing gov claim 1234 -y").hint,
        ])
        #expect(rows.allSatisfy { $0.columnCount <= 30 })
        #expect(rows.suffix(2) == ["  Fix", "     althing gov claim 1234 -y"])
    }

    @Test(arguments: [
        ("949977.49978 ALT", "949977.49 ALT"), ("1000 ALT", "1000 ALT"), ("1.234 ALT", "1.23 ALT"),
        ("1000000.001 ALT", "1000000 ALT"), ("0.000129 ALT", "0.000129 ALT"),
        ("10.5 ALT", "10.5 ALT"), ("100.009 ALT", "100 ALT"),
    ])
    func `amounts are rounded down, in the format of exact ones`(exact: String, shown: String) {
        #expect(RoundedAmount.print(exact) == shown)
        #expect(FittedText.words(of: "has \(shown) left") == ["has", shown, "left"])
    }
}
