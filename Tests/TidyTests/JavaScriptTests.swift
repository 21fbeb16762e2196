import Foundation
import Testing

/// The JavaScript client is a library: self-contained, without global state, with one entry point.
@Suite struct JavaScriptTests {
    private static let library = "Sources/Client/WebApp/www/js/client"
    /// Each has the library's entry point as `client/index.js`.
    private static let users = ["Sources/Client/WebApp/www/js", "Tools/sdk/src"]

    /// What a file does wrong, also in its type annotations.
    private static func violations(in path: String, _ text: String) -> [String] {
        // It forwards to the library's entry point.
        guard path != "Tools/sdk/src/client/index.js" else { return [] }
        let home = ([library] + users).first { path.hasPrefix($0 + "/") } ?? ""
        let imports = text.matches(of: /(?:from|import)[ (]+'(\.[^']*)'/).map { match in
            URL(fileURLWithPath: "/\(path)/../\(match.1)").standardized.path.dropFirst()
        }
        let forbidden = imports.filter {
            !$0.hasPrefix(home + "/")
                || $0.hasPrefix(home + "/client/") && $0 != home + "/client/index.js"
        }
        let globals =
            text.matches(of: /\n(?:export )?(?:let|var) \w+/)
            + text.matches(of: /\b(?:document|window|location|localStorage|indexedDB)\??\.\w+/)
        return forbidden.map { "\(path) imports \($0)" }
            + (home == library ? globals.map { "\(path) has \($0.0)" } : [])
    }

    @Test(arguments: [library] + users) func `the imports respect the library`(path: String) throws
    {
        let directory = SourceText.packageFolder.appendingPathComponent(path)
        let files = try FileManager.default.subpathsOfDirectory(atPath: directory.path)
            .filter { $0.hasSuffix(".js") || $0.hasSuffix(".ts") }
        try #require(files.count > 10)
        for file in files {
            let text = try String(
                contentsOf: directory.appendingPathComponent(file), encoding: .utf8)
            #expect(Self.violations(in: "\(path)/\(file)", text) == [])
        }
    }

    @Test(arguments: [
        ("Tools/sdk/src/a.js", "import { a } from './client/bytes.js';"),
        ("Tools/sdk/src/a.js", "import { a } from '../../../\(library)/index.js';"),
        ("Sources/Client/WebApp/www/js/screens/a.js", "await import('../client/wire.js');"),
        ("\(library)/a.js", "import { a } from '../app.js';"),
        ("\(library)/a.js", "\nexport let chain;"),
        ("\(library)/a.js", "localStorage.getItem('chain')"),
    ])
    func `a planted violation is found`(path: String, text: String) {
        #expect(Self.violations(in: path, text).count == 1)
    }
}
