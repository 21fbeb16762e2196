import Machine

/// Why the kit could not make, build or read a contract's folder.
public enum KitError: Error, Hashable {
    case exists(path: String)
    case file(path: String, reason: String)
    case noSources(path: String)
    case toolMissing(name: String)
    case otherToolchain(expected: String, found: String)
    case compiler(output: String)
    case linker(output: String)
    case image(ImageError)
    case description(problem: String)
    case source(problems: [String])
    case resultSize(method: String, described: Int, found: Int)

    public var message: String {
        switch self {
        case .exists(let path): "\(path) already exists"
        case .file(let path, let reason): "cannot use \(path): \(reason)"
        case .noSources(let path): "\(path) is not a directory with Swift files"
        case .toolMissing(let name): "cannot run \(name)"
        case .otherToolchain(let expected, let found):
            "the contract requires \(expected), but found \(found)"
        case .compiler(let output): "the contract does not compile:\n\(output)"
        case .linker(let output): "the contract does not link:\n\(output)"
        case .image(.size(let found)): "the image has \(found) bytes, more than \(Image.bytesMax)"
        case .image(let error): "the image has an invalid \(error.name) at byte \(error.offset)"
        case .description(let problem):
            "the contract's interface description is invalid: \(problem)"
        case .source(let problems):
            (problems.count > 1 ? "the contract has \(problems.count) errors:\n" : "")
                + problems.joined(separator: "\n")
        case .resultSize(let method, let described, let found):
            "the result of \(method) has \(found) bytes, but its declared type has \(described)"
        }
    }

    public var advice: String {
        switch self {
        case .exists: "choose another name"
        case .file: "check the path and its permissions"
        case .noSources: "pass a contract directory, or create one with `althing contract new NAME`"
        case .toolMissing: "install the toolchain from https://swift.org/install and add it to PATH"
        case .otherToolchain:
            "install that toolchain, or pass --any-toolchain, which produces a different digest"
        case .compiler:
            "fix the source; contracts are Embedded Swift, built with the swift.org toolchain"
        case .linker:
            "a contract needs one @main, and cannot use floating point, Dictionary, Set, String "
                + "or print"
        case .image(.size), .image(.data): "make the contract smaller, or split it in two"
        case .image:
            "contracts can only use RV64IM instructions, without atomics or other extensions"
        case .description: "check `methods` and the `type` of each result"
        case .source: "correct the source; a deployed contract also needs its data migrated"
        case .resultSize: "list every field in `type`, and order the fields from wide to narrow"
        }
    }
}
