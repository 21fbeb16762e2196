import Chain
import Cryptography
import Foundation
import Ledger
import Machine

/// Code that a scenario deploys or migrates to.
struct ScenarioCode {
    let image: [UInt8]
    let interface: ContractInterface
    /// Nil if there are no sources.
    let folder: ContractFolder?

    var digest: Digest { Digest(.code, image) }

    /// The SDK answers `init` and `migrate` also where the author wrote none.
    subscript(hook name: String) -> ContractInterface.Method {
        interface[name] ?? ContractInterface.Method(name: name)
    }

    /// - Parameter name: the scenario's own directory, a standard contract, or a path.
    init(named name: String, own: (folder: ContractFolder, image: Image)?, anyToolchain: Bool)
        throws(UnreadableLine)
    {
        if let own, name == own.folder.name {
            (image, folder) = (own.image.bytes, own.folder)
        } else if let standard = StandardContract(rawValue: name) {
            (image, folder) = (standard.image, nil)
        } else {
            (image, folder) = try Self.load(name, in: own?.folder.path ?? ".", anyToolchain)
        }
        guard let interface = Queries.interface(of: image) else {
            throw UnreadableLine("\(name) does not describe its methods")
        }
        self.interface = interface
    }

    private static func load(_ name: String, in directory: String, _ anyToolchain: Bool)
        throws(UnreadableLine) -> ([UInt8], ContractFolder?)
    {
        let path = name.hasPrefix("/") ? name : "\(directory)/\(name)"
        var isDirectory: ObjCBool = false
        guard !name.isEmpty,
            FileManager.default.fileExists(atPath: path, isDirectory: &isDirectory),
            isDirectory.boolValue || name.hasSuffix(".image")
        else {
            throw UnreadableLine(
                "`\(name)` is not this contract, a standard contract, or the path of a directory "
                    + "or image, such as ../other or v1.image")
        }
        do throws(KitError) {
            guard isDirectory.boolValue else { return (try validImage(at: path), nil) }
            let folder = ContractFolder(path: path)
            if let image = folder.currentImage { return (image.bytes, folder) }
            return (try folder.build(anyToolchain: anyToolchain).bytes, folder)
        } catch {
            throw UnreadableLine("cannot load \(name): \(error.message)")
        }
    }

    private static func validImage(at path: String) throws(KitError) -> [UInt8] {
        let bytes = try Files.read(path)
        do {
            return try Image(checking: bytes).bytes
        } catch {
            throw .image(error)
        }
    }
}
