import Testing
import Texts

@Suite struct TimeOffsetTests {
    @Test(arguments: [
        "2027-01-01T01:00:00.5+01:00", "2026-12-31T18:30:00.500999-05:30",
        "2027-01-01 00:00:00.500000000+00:00", "2027-01-01t00:00:00.50z",
    ])
    func `common RFC 3339 forms name the same instant`(text: String) {
        #expect(TimeText.parse(text).map(TimeText.print) == "2027-01-01T00:00:00.500Z")
    }

    @Test(arguments: [
        "+01:00", "2027-01-01T00:00:00", "2027-01-01T00:00:00+24:00", "2027-01-01T00:00:00*01:00",
        "2027-01-01T00:00:00.+01:00", "1970-01-01T00:00:00+00:01", "9999-12-31T23:59:59-00:01",
    ])
    func `a missing or impossible offset is refused`(text: String) {
        #expect(TimeText.parse(text) == nil)
    }
}
