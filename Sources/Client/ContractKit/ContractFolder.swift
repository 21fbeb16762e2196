// ContractKit takes a contract from its source to an image, and tries images on a ledger in memory.
//
// It knows no node and no terminal. `SDK`, `Template` and `Standard` are not compiled with it: they
// are sources for the machine. An image depends on the files of its folder and on the toolchain,
// and on nothing else, so that anybody can check a deployed contract against its source.

import Cryptography
import Foundation
import Machine

/// A folder with a contract's sources, its scenarios and its copy of the SDK.
public struct ContractFolder: Sendable {
    private typealias Inputs = (sources: [String: [UInt8]], sdk: [String: [UInt8]])

    private static let stampName = ".built"

    /// The only file that the SDK of release 0.2 lacks. It sorts last, so that it changes no
    /// image that does not use it.
    private static let eventsFile = "TypedEvents.swift"

    public let path: String
    /// False turns source check errors into warnings, to reproduce code that is already deployed.
    public var isStrict = true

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
    ///
    /// - Parameter warn: hears the compiler's warnings.
    @discardableResult
    public func build(
        anyToolchain: Bool = false, warn: @escaping (String) -> Void = { _ in }
    ) throws(KitError) -> Image {
        let inputs = try inputs()
        let (image, elf) = try compile(inputs, anyToolchain: anyToolchain, warn: warn)
        let stamp = stamp(of: inputs, image: image.bytes, elf: elf)
        try Files.write(
            ["\(name).image": image.bytes, "\(name).elf": elf, Self.stampName: stamp], into: path)
        return image
    }

    /// The image of the last build in this very folder, if no file of that build has changed since.
    ///
    /// It spares an author the compiler. What is deployed or verified is always compiled anew.
    public var currentImage: Image? {
        guard let inputs = try? inputs(), let image = try? Files.read(imagePath),
            let elf = try? Files.read(elfPath),
            (try? Files.read(file(Self.stampName))) == stamp(of: inputs, image: image, elf: elf)
        else { return nil }
        return try? Image(checking: image)
    }

    /// The files that were changed, added or removed in this directory's copy of the SDK.
    public var modifiedSDKFiles: [String] {
        guard let own = try? inputs().sdk else { return [] }
        var shipped = EmbeddedFiles.inFolder("SDK")
        if own[Self.eventsFile] == nil { shipped[Self.eventsFile] = nil }
        return Set(own.keys).union(shipped.keys).sorted()
            .filter { $0 != "TOOLCHAIN" && own[$0] != shipped[$0] }.map { "SDK/\($0)" }
    }

    /// Builds the contract and leaves its folder as it is.
    public func compile(anyToolchain: Bool = false) throws(KitError) -> (image: Image, elf: [UInt8])
    {
        try compile(inputs(), anyToolchain: anyToolchain, warn: { _ in })
    }

    /// The image that release 0.2 built from a directory without its own copy of the SDK.
    public func imageWithEarlierSDK(anyToolchain: Bool) -> Image? {
        guard (try? Files.read(in: file("SDK")))?.isEmpty == true, var inputs = try? inputs()
        else { return nil }
        inputs.sdk[Self.eventsFile] = nil
        return try? compile(inputs, anyToolchain: anyToolchain, warn: { _ in }).image
    }

    private func inputs() throws(KitError) -> Inputs {
        let sources = try Files.read(in: path, ending: ".swift")
        guard !sources.isEmpty else { throw .noSources(path: path) }
        // The standard contracts have no copy of their own, and take the program's SDK.
        let own = try Files.read(in: file("SDK"))
        return (sources, own.isEmpty ? EmbeddedFiles.inFolder("SDK") : own)
    }

    /// The folder's place is part of it, so that the stamp of a stranger's folder says nothing.
    private func stamp(of inputs: Inputs, image: [UInt8], elf: [UInt8]) -> [UInt8] {
        var parts = [Array(URL(fileURLWithPath: path).standardizedFileURL.path.utf8), image, elf]
        // A lenient build, or one by release 0.2, must not spare a strict build its checks.
        if isStrict { parts.append(Array("strict".utf8)) }
        for files in [inputs.sources, inputs.sdk] {
            parts += files.sorted { $0.key < $1.key }.flatMap { [Array($0.key.utf8), $0.value] }
        }
        let digests = parts.flatMap { Digest(.code, $0).bytes }
        return Array("\(Digest(.code, digests).hex)\n".utf8)
    }

    private func compile(
        _ inputs: Inputs, anyToolchain: Bool, warn: @escaping (String) -> Void
    ) throws(KitError) -> (image: Image, elf: [UInt8]) {
        let (sources, sdk) = inputs
        let toolchain = try Toolchain()
        let expected = String(
            decoding: sdk["TOOLCHAIN"] ?? Array("no toolchain".utf8), as: UTF8.self
        )
        .trimmingCharacters(in: .whitespacesAndNewlines)
        guard anyToolchain || expected == toolchain.version else {
            throw .otherToolchain(expected: expected, found: toolchain.version)
        }
        let built = try Builder(toolchain: toolchain, warn: warn).build(sources, sdk: sdk)
        try DescriptionCheck.run(on: built.image)
        let check = SourceCheck(sil: built.sil)
        guard check.errors.isEmpty || !isStrict else { throw .source(problems: check.errors) }
        for problem in check.errors + check.warnings { warn("warning: " + problem) }
        return (built.image, built.elf)
    }

    /// Names the line, as `Vault.swift:14`, that an address of the last build comes from.
    ///
    /// Of the functions that the compiler inlined there, the author's innermost one counts, and the
    /// SDK's only where the author has none.
    public func sourceLine(of address: UInt32) -> String? {
        let arguments = [
            "--obj=\(elfPath)", "--functions=none", "--output-style=GNU", "\(address)",
        ]
        guard let result = try? Toolchain().start("llvm-symbolizer", arguments).finish(),
            result.isSuccess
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
