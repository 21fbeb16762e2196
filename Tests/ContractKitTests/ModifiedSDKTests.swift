import Foundation
import Testing

@testable import ContractKit

@Suite struct ModifiedSDKTests {
    @Test func `changed, added and removed SDK files are reported`() throws {
        let path = FileManager.default.temporaryDirectory.path + "/sdk-\(UUID())"
        defer { try? FileManager.default.removeItem(atPath: path) }
        let folder = try ContractFolder.create(at: path)
        #expect(folder.modifiedSDKFiles == [])
        try Files.write(["SDK.swift": [], "Extra.swift": [], "TOOLCHAIN": []], into: path + "/SDK")
        try FileManager.default.removeItem(atPath: path + "/SDK/Host.h")
        #expect(folder.modifiedSDKFiles == ["SDK/Extra.swift", "SDK/Host.h", "SDK/SDK.swift"])
    }
}
