import Foundation
import Machine
import TestScale
import Testing

@testable import ContractKit

@Suite(.serialized) struct StandardImageTests {
    static let isSameToolchain =
        (try? Array("\(Toolchain().version)\n".utf8)) == EmbeddedFiles.inFolder("SDK")["TOOLCHAIN"]

    @Test(
        .enabled(if: isSameToolchain, "needs the Swift version in ContractKit/SDK/TOOLCHAIN"),
        arguments: scaled([.pool], all: StandardContract.allCases))
    func `the program carries the image that the source gives`(_ contract: StandardContract) throws
    {
        let folder = Folders.of(contract)
        let isSame = try folder.compile().image.bytes == contract.image
        #expect(isSame, "run `althing contract build \(folder.path)`")
    }

    @Test(arguments: StandardContract.allCases)
    func `a standard image is valid and small`(_ contract: StandardContract) throws {
        try DescriptionCheck.run(on: Image(checking: contract.image))
        #expect(contract.image.count <= 12 * 1_024)
    }

    @Test func `lending and coin have the same rules for collateral`() throws {
        let ofCoin = try Files.read(Folders.of(.coin).path + "/Loan.swift")
        #expect(try Files.read(Folders.of(.lending).path + "/Loan.swift") == ofCoin)
    }

    @Test(arguments: ["SDK", "Template"])
    func `the program carries every file of a folder`(_ name: String) throws {
        let isSame = try Files.read(in: "\(Folders.kit)/\(name)") == EmbeddedFiles.inFolder(name)
        #expect(isSame, "see Sources/Client/ContractFiles/ContractFiles.c")
    }
}
