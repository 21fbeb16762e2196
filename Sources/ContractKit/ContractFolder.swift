// ContractKit takes a contract from its source to an image, and tries images on a ledger in memory.
//
// It knows no node and no terminal. `SDK`, `Template` and `Standard` are not compiled with it: they
// are sources for the machine. An image depends on the files of its folder and on the toolchain,
// and on nothing else, so that anybody can check a deployed contract against its source.

import Foundation
import Machine

/// A folder with a contract's sources, its scenarios and its copy of the SDK.
public struct ContractFolder: Sendable {
    public let path: String

    public init(path: String) {
        self.path = path
    }

    /// Scenarios deploy the contract by this name.
    public var name: String { URL(fileURLWithPath: path).standardizedFileURL.lastPathComponent }
    public var imagePath: String { file("\(name).image") }
    public var elfPath: String { file("\(name).elf") }
    public var scenarioPaths: [String] { Files.names(in: path, ending: ".scenario").map(file) }

    /// Writes the template and the SDK into a folder that is new or empty.
    @discardableResult
    public static func create(at path: String) throws(KitError) -> ContractFolder {
        let folder = ContractFolder(path: path)
        let isEmpty = (try? FileManager.default.contentsOfDirectory(atPath: path))?.isEmpty
        guard isEmpty ?? !FileManager.default.fileExists(atPath: path) else {
            throw .exists(path: path)
        }
        var sdk = EmbeddedFiles.inFolder("SDK")
        // A new contract has no digest to reproduce yet, so it takes its author's toolchain.
        if let toolchain = try? Toolchain() {
            sdk["TOOLCHAIN"] = Array("\(toolchain.version)\n".utf8)
        }
        try Files.write(sdk, into: folder.file("SDK"))
        try Files.write(folder.template, into: path)
        return folder
    }

    /// Builds the contract, and writes the image and the ELF file beside its sources.
    @discardableResult
    public func build(anyToolchain: Bool = false) throws(KitError) -> Image {
        let (image, elf) = try compile(anyToolchain: anyToolchain)
        try Files.write(["\(name).image": image.bytes, "\(name).elf": elf], into: path)
        return image
    }

    /// Builds the contract and leaves its folder as it is.
    public func compile(anyToolchain: Bool = false) throws(KitError) -> (image: Image, elf: [UInt8])
    {
        let sources = try Files.read(in: path, ending: ".swift")
        guard !sources.isEmpty else { throw .noSources(path: path) }
        // The standard contracts have no copy of their own, and take the program's SDK.
        let own = try Files.read(in: file("SDK"))
        let sdk = own.isEmpty ? EmbeddedFiles.inFolder("SDK") : own
        let toolchain = try Toolchain()
        let expected = String(
            decoding: sdk["TOOLCHAIN"] ?? Array("no toolchain".utf8), as: UTF8.self
        )
        .trimmingCharacters(in: .whitespacesAndNewlines)
        guard anyToolchain || expected == toolchain.version else {
            throw .otherToolchain(expected: expected, found: toolchain.version)
        }
        let built = try Builder(toolchain: toolchain).build(sources, sdk: sdk)
        try DescriptionCheck.run(on: built.image)
        return built
    }

    /// Names the line, as `Vault.swift:14`, that an address of the last build comes from.
    ///
    /// Of the functions that the compiler inlined there, the author's innermost one counts, and the
    /// SDK's only where the author has none.
    public func sourceLine(of address: UInt32) -> String? {
        let arguments = [
            "--obj=\(elfPath)", "--functions=none", "--output-style=GNU", "\(address)",
        ]
        guard let result = try? Toolchain().run("llvm-symbolizer", arguments), result.isSuccess
        else { return nil }
        let lines = result.output.split(separator: "\n").compactMap { line in
            line.firstMatch(of: #/^/contract/(?:\./)?([^<]+:[1-9][0-9]*)/#).map { String($0.1) }
        }
        return lines.first { !$0.hasPrefix("SDK/") } ?? lines.first
    }

    private var template: [String: [UInt8]] {
        var files = EmbeddedFiles.inFolder("Template")
        guard name != "vault", let scenario = files["vault.scenario"] else { return files }
        let text = String(decoding: scenario, as: UTF8.self)
        files["vault.scenario"] = Array(
            text.replacing("deploys vault", with: "deploys \"\(name)\" as vault").utf8)
        return files
    }

    private func file(_ name: String) -> String {
        path.hasSuffix("/") ? path + name : "\(path)/\(name)"
    }
}
