import Foundation
import Testing

/// The directories of `Sources` are layers, and imports point only downwards.
@Suite struct LayerTests {
    private static let layers = [
        "System", "Core", "Client", "Server", "Simulator", "CLI", "althing",
    ]

    private static func names(in path: String) throws -> [String] {
        try FileManager.default.contentsOfDirectory(
            atPath: SourceText.packageFolder.appendingPathComponent(path).path
        )
        .filter { !$0.hasPrefix(".") && $0 != "README.md" }
    }

    /// Each module's directory and layer.
    private static func modules() throws -> [String: (path: String, layer: Int)] {
        let cli = try #require(layers.firstIndex(of: "CLI"))
        var modules = ["KeyTool": ("Tools/keys", cli), "GenesisTool": ("Tools/genesis", cli)]
        for (index, layer) in layers.enumerated() {
            let path = "Sources/" + layer
            if Imports.allowed[path] != nil {
                modules[layer] = (path, index)
            } else {
                for name in try names(in: path) { modules[name] = ("\(path)/\(name)", index) }
            }
        }
        return modules
    }

    private static func upwardImports(in allowed: [String: Set<String>]) throws -> [String] {
        let modules = try modules()
        return modules.flatMap { name, module -> [String] in
            allowed[module.path, default: []].filter { modules[$0]?.layer ?? 0 > module.layer }
                .map { "\(name) imports \($0)" }
        }
    }

    @Test func `no target may import a higher layer`() throws {
        let others = ["Manual", "Schema"]
        #expect(try Self.names(in: "Sources").sorted() == (Self.layers + others).sorted())
        #expect(try Self.upwardImports(in: Imports.allowed) == [])
    }

    @Test func `a planted upward import is found`() throws {
        let planted: [String: Set<String>] = ["Sources/Client/API": ["Chain", "Storage"]]
        #expect(try Self.upwardImports(in: planted) == ["API imports Storage"])
    }

    @Test func `every source file has a list of permitted imports`() throws {
        let unlisted = try SourceText.ofPackage.get().map(\.path).filter { path in
            !path.hasPrefix("Tests/")
                && !Imports.allowed.keys.contains { Rules.isFile(path, in: $0) }
        }
        #expect(unlisted == [])
    }

    @Test func `each layer's README names its targets`() throws {
        for (name, module) in try Self.modules() {
            let readme = SourceText.packageFolder.appendingPathComponent(
                "Sources/\(Self.layers[module.layer])/README.md")
            #expect(
                try String(contentsOf: readme, encoding: .utf8).contains("`\(name)`"), "\(name)")
        }
    }
}
