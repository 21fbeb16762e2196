import Foundation
import Machine

/// Compiles and links copies of a contract's files in a folder of its own, so that nothing else
/// that lies beside them reaches the image.
struct Builder {
    private static let target = ["-target", "riscv64-none-none-eabi"]
    private static let machine = ["-march=rv64im", "-mabi=lp64", "-mno-strict-align"]
    /// For the compiler itself: `swiftc` would start it three times, and take half as long again.
    private static let swiftOptions = [
        "-enable-experimental-feature", "Embedded", "-swift-version", "6", "-Osize", "-g",
        "-parse-as-library", "-disable-stack-protector", "-function-sections",
        "-module-name", "Contract", "-import-objc-header", "SDK/Host.h",
        "-file-compilation-dir", "/contract",
    ]
    private static let silOptions = ["-gnone", "-suppress-warnings", "-emit-silgen", "-o", "sil"]
    private static let clangOptions = [
        "-Os", "-g", "-ffreestanding", "-ffunction-sections", "-fdata-sections",
        "-ffile-compilation-dir=/contract", "-c", "SDK/Runtime.c", "-o", "runtime.o",
    ]
    private static let linkerOptions = [
        "--gc-sections", "--icf=all", "--discard-locals", "-T", "SDK/contract.ld",
        "contract.o", "runtime.o", "-o", "contract.elf",
    ]

    let toolchain: Toolchain
    /// Hears what a tool says that succeeds.
    let warn: (String) -> Void
    private let folder = FileManager.default.temporaryDirectory.resolvingSymlinksInPath()
        .appendingPathComponent("althing-\(UUID())").path

    func build(_ sources: [String: [UInt8]], sdk: [String: [UInt8]]) throws(KitError) -> (
        image: Image, elf: [UInt8], sil: String
    ) {
        defer { try? FileManager.default.removeItem(atPath: folder) }
        try Files.write(sources, into: folder)
        try Files.write(sdk, into: "\(folder)/SDK")
        // People verify the folders of strangers, so no name of a file may read as an option.
        var files = sources.keys.map { "./\($0)" }
        files += sdk.keys.filter { $0.hasSuffix(".swift") }.map { "SDK/\($0)" }
        var options = ["-frontend"] + Builder.target + Builder.machine.flatMap { ["-Xcc", $0] }
        options += Builder.swiftOptions + ["-file-prefix-map", "\(folder)=/contract"]
        try run(
            ("swift-frontend", options + ["-c", "-o", "contract.o"] + files.sorted()),
            ("swift-frontend", options + Builder.silOptions + files.sorted()),
            ("clang", Builder.target + Builder.machine + Builder.clangOptions),
            else: KitError.compiler)
        try run(("ld.lld", Builder.linkerOptions), else: KitError.linker)
        try run(copy(section: "text"), copy(section: "data"), else: KitError.linker)
        let (text, data) = (try Files.read("\(folder)/text"), try Files.read("\(folder)/data"))
        let elf = try Files.read("\(folder)/contract.elf")
        let sil = String(decoding: try Files.read("\(folder)/sil"), as: UTF8.self)
        let length = (0..<4).map { UInt8(truncatingIfNeeded: text.count >> (8 * $0)) }
        do {
            return (try Image(checking: Array("ALT\u{1}".utf8) + length + text + data), elf, sil)
        } catch {
            throw .image(error)
        }
    }

    private typealias Command = (tool: String, arguments: [String])

    private func copy(section name: String) -> Command {
        ("llvm-objcopy", ["-O", "binary", "--only-section=.\(name)", "contract.elf", name])
    }

    /// Runs the commands side by side, and reports the first one that fails.
    private func run(_ commands: Command..., else failure: (String) -> KitError) throws(KitError) {
        var running: [Toolchain.Running] = []
        for command in commands {
            running.append(try toolchain.start(command.tool, command.arguments, in: folder))
        }
        for result in running.map({ $0.finish() }) {
            let output = result.output.replacing("\(folder)/", with: "")
            guard result.isSuccess else { throw failure(output) }
            if !output.isEmpty { warn(output) }
        }
    }
}
