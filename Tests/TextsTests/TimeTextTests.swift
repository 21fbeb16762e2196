import Chain
import Testing
import Texts

@Suite struct TimeTextTests {
    @Test(
        arguments: [
            ("1970-01-01T00:00:00.000Z", 0), ("2000-02-29T00:00:00.000Z", 951_782_400_000),
            ("2000-02-29T23:59:59.999Z", 951_868_799_999),
            ("2000-03-01T00:00:00.000Z", 951_868_800_000),
            ("2024-02-29T00:00:00.000Z", 1_709_164_800_000),
            ("2023-11-14T22:13:21.050Z", 1_700_000_001_050),
            ("2026-11-21T10:00:00.000Z", 1_795_255_200_000),
            ("2100-02-28T23:59:59.999Z", 4_107_542_399_999),
            ("2100-03-01T00:00:00.000Z", 4_107_542_400_000),
            ("9999-12-31T23:59:59.999Z", 253_402_300_799_999),
        ] as [(String, UInt64)])
    func `a time is printed and read`(_ text: String, _ milliseconds: UInt64) {
        #expect(TimeText.parse(text)?.milliseconds == milliseconds)
        #expect(TimeText.print(.init(milliseconds)) == text)
    }

    @Test func `beyond the last time that the form has room for, that one is printed`() {
        #expect(TimeText.print(Timestamp(.max)) == "9999-12-31T23:59:59.999Z")
    }

    @Test(arguments: [
        "2026-02-29T00:00:00Z", "2100-02-29T00:00:00Z", "2026-13-01T00:00:00Z",
        "2026-11-21T24:00:00Z", "2026-11-21T10:00:00", "2026-11-21_10:00:00Z",
        "2026-11-21T10:00:00.Z", "2026-11-21T10:00:00.0000000000Z", "1969-12-31T23:59:59Z", "",
        "2026-11-21T10:00:0aZ",
    ])
    func `what is no time is refused`(_ text: String) {
        #expect(TimeText.parse(text) == nil)
    }

    @Test func `fewer digits of a fraction are its first ones`() {
        #expect(TimeText.parse("1970-01-01T00:00:00.5Z")?.milliseconds == 500)
        #expect(TimeText.parse("1970-01-01T00:00:01Z")?.milliseconds == 1_000)
    }
}
