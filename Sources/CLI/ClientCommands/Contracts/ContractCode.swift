import API
import ArgumentParser
import Chain
import CommandSupport
import ContractKit
import Cryptography
import Foundation
import Ledger
import Machine
import Terminal
import Texts

/// The flags of every command that may compile a contract.
struct BuildOptions: ParsableArguments {
    @Flag(help: "Allow a different toolchain than the contract specifies; the digest may differ.")
    var anyToolchain = false

    func build(_ folder: ContractFolder) throws -> Image {
        try CommandError.ofKit {
            try folder.build(anyToolchain: anyToolchain) { warnings in
                for line in warnings.split(separator: "\n") {
                    Console.note(printable(String(line)))
                }
            }
        }
    }
}

/// An image with what it says of itself.
struct ContractCode {
    static let help: ArgumentHelp = """
        A standard contract's name, a contract directory, an image file, or the digest of \
        stored code.
        """

    let image: [UInt8]
    let digest: Digest
    let interface: ContractInterface?

    init(_ image: [UInt8]) {
        self.image = image
        digest = Digest(.code, image)
        interface = Queries.interface(of: image)
    }

    /// Asks a node for stored code. The digest proves the answer.
    init(_ digest: Digest, _ client: Client) async throws {
        self.init(
            try await client.unverified(Routes.code, digest).unmarked(.checkedLocally).image.bytes)
        guard self.digest == digest else {
            throw CommandError(
                "node.answer", "the code from the node does not match the digest \(digest)",
                exit: .notReached)
        }
    }

    /// The code that a person names; a folder is built.
    init(
        named name: String, _ options: BuildOptions, _ client: ClientOptions, isStrict: Bool = true
    ) async throws {
        var isFolder: ObjCBool = false
        let exists = FileManager.default.fileExists(atPath: name, isDirectory: &isFolder)
        if let standard = StandardContract(rawValue: name) {
            guard !exists else {
                throw CommandError(
                    "contract.ambiguous", "`\(name)` is both a standard contract and a local path",
                    hint: "use ./\(name) for your own contract, or change directory to use the "
                        + "standard one", exit: .usage)
            }
            self.init(standard.image)
        } else if isFolder.boolValue {
            var folder = ContractFolder(path: name)
            folder.isStrict = isStrict
            self.init(try options.build(folder).bytes)
        } else if exists {
            let bytes = try GivenText.bytes(file: name, atMost: Image.bytesMax)
            do {
                _ = try Image(checking: bytes)
            } catch {
                throw CommandError(
                    "contract.image",
                    "\(name) is not a valid contract: \(KitError.image(error).message)",
                    hint: "pass the contract's directory or its .image file", exit: .usage)
            }
            self.init(bytes)
        } else if let digest = Digest(hex: name) {
            try await self.init(digest, client.client())
        } else {
            let names = StandardContract.allCases.map(\.rawValue).joined(separator: ", ")
            throw CommandError(
                "contract.no_source", "no directory, file or standard contract is named `\(name)`",
                hint: "standard contracts: \(names)", exit: .notFound)
        }
    }

    /// A method that anybody may call.
    func method(_ name: String) throws -> ContractInterface.Method {
        guard let interface else {
            // Without a description the caller has to know the bytes.
            return .init(name: name, arguments: [.init(label: "arguments", type: .bytes)])
        }
        if let method = interface[name] { return method }
        let names = interface.methods.map(\.name).filter {
            $0 != ContractInterface.initName && $0 != ContractInterface.migrateName
        }
        throw CommandError(
            "contract.unknown_method", "the contract has no method `\(name)`",
            hint: "available methods: \(names.isEmpty ? "none" : names.joined(separator: ", "))",
            exit: .usage)
    }

    /// `init` or `migrate`, which take nothing where the author wrote none.
    func hook(_ name: String) -> ContractInterface.Method { interface?[name] ?? .init(name: name) }

    var lines: [Line] {
        let standard = StandardContract.name(of: digest).map { ", the standard contract \($0)" }
        return [
            .field("code", "\(digest)"), .field("size", "\(image.count) bytes\(standard ?? "")"),
        ]
            + (interface?.methods ?? []).map {
                Line.field("method", "\(ContractText.signature(of: $0))")
            }
    }

    func show(_ output: OutputOptions) {
        let json = JSON.object([
            "code": .string(digest.hex), "bytes": .number(image.count),
            "methods": interface.map { JSON(sent: $0.methods.map { MethodJSON($0) }) },
        ])
        output.show(json, id: digest.hex) { lines }
    }
}

extension Client {
    /// The descriptions of the code that actions run, as far as the chain has it.
    func interfaces(for actions: [ActionJSON]) async -> [Digest: ContractInterface] {
        var found: [Digest: ContractInterface] = [:]
        for (code, _, _) in actions.ofContracts.compactMap(\.run) where found[code] == nil {
            found[code] = try? await ContractCode(code, self).interface
        }
        return found
    }
}

extension CommandError {
    /// Tells what the kit refuses as all other errors are told.
    static func ofKit<Value>(_ body: () throws -> Value) throws -> Value {
        do {
            return try body()
        } catch let error as KitError {
            // The compiler's report has many lines, which must stay as they are.
            let lines = error.message.split(separator: "\n").map(String.init)
            lines.dropFirst().forEach { Console.note(printable($0)) }
            let first = lines.first?.trimmingCharacters(in: [":"]) ?? ""
            throw CommandError("contract.folder", first, hint: error.advice)
        }
    }
}
