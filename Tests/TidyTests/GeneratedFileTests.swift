import Foundation
import Testing

@testable import generate

@Suite struct GeneratedFileTests {
    @Test func `no generated file is stale`() throws {
        let stale = try Generate.staleFiles(in: SourceText.packageFolder).map(\.path)
        #expect(stale == [], "run Tools/generate/run")
    }

    @Test func `an edited file and a new web module are found`() throws {
        let files = FileManager.default
        let root = files.temporaryDirectory.appendingPathComponent(UUID().uuidString)
        defer { try? files.removeItem(at: root) }
        func write(_ text: String, to path: String) throws {
            let file = root.appendingPathComponent(path)
            try files.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try text.write(to: file, atomically: true, encoding: .utf8)
        }
        // This file is both generated and embedded.
        try write("", to: "Sources/Client/WebApp/www/js/client/definitions.js")
        let generated = try Generate.staleFiles(in: root)
        for (path, text) in generated { try write(text, to: path) }
        #expect(try Generate.staleFiles(in: root).isEmpty)

        try write(generated[0].text + "\n", to: generated[0].path)
        try write("", to: "Sources/Client/WebApp/www/js/new.js")
        #expect(
            try Generate.staleFiles(in: root).map(\.path) == [
                generated[0].path, "Sources/Client/WebApp/PageFiles.c",
            ])
    }
}
