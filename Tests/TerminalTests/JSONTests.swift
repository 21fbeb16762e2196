import Terminal
import Testing

@Suite struct JSONTests {
    @Test(arguments: [
        "null", "true", "[]", "{}", "[1,2]", #"{"a":[{"b":"c"}],"d":-1.5e3}"#,
        #""a\"\\\n\u0001é""#,
    ])
    func `the compact form is read and written unchanged`(_ text: String) throws {
        #expect(try JSON(parsing: text).compact == text)
    }

    @Test func `the pretty form has two spaces for each level`() throws {
        let text = "{\n  \"a\": [\n    1,\n    2\n  ],\n  \"b\": {}\n}"
        #expect(try JSON(parsing: #"{"a":[1,2],"b":{}}"#).pretty == text)
    }

    @Test(arguments: [
        (#""\u00e9""#, "é"), (#""\ud83d\ude00""#, "😀"), (#""\/\b\f""#, "/\u{8}\u{C}"),
    ])
    func `an escape is its character`(_ text: String, _ value: String) throws {
        #expect(try JSON(parsing: text).text == value)
    }

    @Test(arguments: [
        "01", "1.", "1e", "-", "+1", "tru", "[1,]", "{\"a\":1,}", "{a:1}", "'a'", "\"a",
        "\"\u{1}\"", #""\x""#, #""\ud83d""#, #""\ude00""#, #""\u12g4""#, "[1 2]", "nan",
    ])
    func `a malformed text is refused`(_ text: String) {
        #expect(throws: JSONError.self) { try JSON(parsing: text) }
    }

    @Test func `bytes that are not UTF-8 are refused`() {
        #expect(throws: JSONError.self) { try JSON(parsing: [0x22, 0xFF, 0x22]) }
    }

    @Test func `the last of 32 levels is allowed`() throws {
        let text = String(repeating: "[", count: 32) + String(repeating: "]", count: 32)
        #expect(try JSON(parsing: text).compact == text)
        #expect(throws: JSONError.self) { try JSON(parsing: "[" + text + "]") }
    }
}

@Suite struct NearestTests {
    @Test(
        arguments: [
            ("transfer", nil), ("vot", "vote"), ("Vote", "vote"), ("depsit", "deposit"),
            ("statsu", "status"), ("x", nil), ("quorum", "governance.quorum"), ("rum", nil),
        ] as [(String, String?)])
    func `only a near word is suggested`(_ word: String, _ expected: String?) {
        let words = ["vote", "status", "deposit", "governance.quorum"]
        #expect(nearest(to: word, in: words) == expected)
    }
}
