import Foundation
import Testing

/// Each open weakness of the security page has an ID, and a comment names that ID above the test
/// that carries out its remedy.
@Suite struct SecurityPageTests {
    private static let marker = "Remedy for "

    private static func text(_ path: String) throws -> String {
        let url = SourceText.packageFolder.appendingPathComponent(path)
        return try String(contentsOf: url, encoding: .utf8)
    }

    private static func ids(in line: String) -> [String] {
        line.matches(of: /ALT-\d+/).map { String($0.output) }
    }

    /// The first cell of each table row under "Known weaknesses".
    private static func listed() throws -> [String] {
        try text(".github/SECURITY.md").components(separatedBy: "\n")
            .drop { $0 != "## Known weaknesses" }
            .filter { $0.hasPrefix("| ") && !$0.hasPrefix("| ID |") }
            .map { row in String(row.dropFirst(2).prefix { $0 != " " }) }
    }

    private static func tested() throws -> Set<String> {
        var found: Set<String> = []
        let folder = SourceText.packageFolder.appendingPathComponent("Tests")
        let names = FileManager.default.enumerator(atPath: folder.path)
        while let name = names?.nextObject() as? String {
            guard [".swift", ".py", ".mjs"].contains(where: { name.hasSuffix($0) }) else {
                continue
            }
            let source = try text("Tests/\(name)")
            guard source.has(marker) else { continue }
            for line in source.components(separatedBy: "\n") where line.has(marker) {
                found.formUnion(ids(in: line))
            }
        }
        return found
    }

    @Test func `every open weakness has its own ID`() throws {
        let listed = try Self.listed()
        #expect(!listed.isEmpty)
        #expect(listed.filter { Self.ids(in: $0) != [$0] } == [])
        #expect(Set(listed).count == listed.count)
    }

    @Test func `every open weakness has a test of its remedy, and no other ID has one`() throws {
        let (listed, tested) = (try Set(Self.listed()), try Self.tested())
        #expect(listed.subtracting(tested).sorted() == [], "add `\(Self.marker)ID.` above a test")
        #expect(tested.subtracting(listed).sorted() == [], "remove the comment of a fixed weakness")
    }
}
