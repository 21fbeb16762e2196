import Foundation

@testable import ContractKit

enum Folders {
    static let tests = URL(fileURLWithPath: #filePath).resolvingSymlinksInPath()
        .deletingLastPathComponent()
    static let kit = tests.appendingPathComponent("../../Sources/Client/ContractKit").standardized
        .path

    static func of(_ contract: StandardContract) -> ContractFolder {
        ContractFolder(path: "\(kit)/Standard/\(contract.rawValue)")
    }

    /// Lends a test a new contract, in a path with a space as people have them.
    static func withNew(_ name: String = "vault", _ body: (ContractFolder) throws -> Void) throws {
        let parent = FileManager.default.temporaryDirectory.appendingPathComponent("a \(UUID())")
        defer { try? FileManager.default.removeItem(at: parent) }
        try body(ContractFolder.create(at: "\(parent.path)/\(name)"))
    }
}

extension ContractFolder {
    func edit(_ file: String, _ old: String, to new: String) throws {
        let text = try String(contentsOfFile: "\(path)/\(file)", encoding: .utf8)
        precondition(text.contains(old), "a test edits what the file has")
        try Files.write([file: Array(text.replacing(old, with: new).utf8)], into: path)
    }
}
