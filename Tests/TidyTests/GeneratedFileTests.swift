import Foundation
import Testing

@testable import generate

@Suite struct GeneratedFileTests {
    private static let schemas = SourceText.packageFolder.appending(path: "Sources/Schema")

    @Test func `no generated file is stale`() throws {
        let stale = try Generate.staleFiles(in: SourceText.packageFolder).map(\.path)
        #expect(stale == [], "run Tools/generate/run")
    }

    @Test func `an edit, a leftover, a new module and a changed schema are found`() throws {
        let files = FileManager.default
        let root = files.temporaryDirectory.appending(path: UUID().uuidString)
        defer { try? files.removeItem(at: root) }
        try files.createDirectory(
            at: root.appending(path: "Sources/Client/WebApp/www"), withIntermediateDirectories: true
        )
        try files.copyItem(at: Self.schemas, to: root.appending(path: "Sources/Schema"))
        try Generate.update(root) { _ in }
        #expect(try Generate.staleFiles(in: root).isEmpty)

        let chain = "Sources/Core/Chain/Generated/"
        for (path, text) in [
            (chain + "ActionType.swift", ""), (chain + "Leftover.swift", ""),
            ("Sources/Client/WebApp/www/new.js", ""),
            ("Sources/Schema/New.schema", "limit A.b = 1"),
        ] {
            try text.write(to: root.appending(path: path), atomically: true, encoding: .utf8)
        }
        #expect(
            try Generate.staleFiles(in: root).map(\.path)
                == ["Sources/Client/WebApp/PageFiles.c"]
                + ["ActionType", "Leftover", "NewSchema"].map { "\(chain)\($0).swift" })
        try Generate.update(root) { _ in }
        #expect(try Generate.staleFiles(in: root).isEmpty)
    }

    @Test(arguments: [
        ("4 lock | since 6 | gas 1 | isRepeatible", "unknown attribute `isRepeatible`"),
        ("4 lock | gas 1", "lock needs `since`"),
        ("4 lock | since 6", "lock needs `gas`"),
        ("3 lock | since 6 | gas 1", "the tag 3 is used twice"),
        ("128 lock | since 6 | gas 1", "the tag 128 is above 127"),
        ("4 lock as transfer | since 6 | gas 1", "the name `transfer` is used twice"),
        ("4 lock(note: text) | since 6 | gas 1", "`note` needs a known limit"),
        ("4 lock(note: text <= Limits.none) | since 6 | gas 1", "`note` needs a known limit"),
        ("4 lock(asset: AssetId) | since 6 | gas 1", "unknown type `AssetId`"),
        ("4 lock(asset AssetID) | since 6 | gas 1", "Assets.schema:5: expected a field"),
        ("4 lock(all: [Action] <= 4) | since 6 | gas 1", "contains itself"),
        ("4 lock(note: text?) | since 6 | gas 1", "`note` needs a structure"),
        ("4 lock(type: u8) | since 6 | gas 1", "two JSON fields `type`"),
        ("4 lock(kind: ChainKind) | since 6 | gas 1", "must count up from 0"),
        ("4 lock | since 6 | gas 1 | in proposal", "no proposal can contain it"),
        ("4 lock | since 6 | gas 1 | isRepeatable no", "`isRepeatable` takes no value"),
        ("4 lock | since 6 | gas 1 | js", "needs no `js`"),
        ("lock | since 6 | gas 1", "Assets.schema:5: expected a case"),
    ])
    func `a mistake in an action is named`(line: String, message: String) throws {
        var schema = try Schema(directory: Self.schemas)
        schema.declarations.removeAll { $0.file == "Assets" }
        let text = try String(
            contentsOf: Self.schemas.appending(path: "Assets.schema"), encoding: .utf8)
        let planted = text.replacing(/enum TokenAction.*\n/) { "\($0.output)    \(line)\n" }
        let error = #expect(throws: SchemaError.self) {
            try schema.read(planted, file: "Assets")
            try schema.check()
        }
        #expect(error?.description.contains(message) == true, "\(String(describing: error))")
    }
}
