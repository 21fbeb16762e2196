import Foundation
import Machine
import TestScale
import Testing

@testable import ContractKit

@Suite(.slow, .serialized) struct SourceCheckTests {
    /// Adds a file to the template, and returns the first quoted name of each warning.
    private func findings(in source: String, isRefused: Bool) throws -> [String] {
        var warnings: [String] = []
        try Folders.withNew { folder in
            try Files.write(["More.swift": Array(source.utf8)], into: folder.path)
            var lenient = folder
            lenient.isStrict = false
            try lenient.build { warnings.append($0) }
            #expect(folder.currentImage == nil)
            #expect(((try? folder.build()) == nil) == isRefused)
        }
        return warnings.map { $0.firstMatch(of: /`(.+?)`/).map { String($0.1) } ?? $0 }.sorted()
    }

    @Test func `padded keys are refused however they are declared`() throws {
        let source = """
            enum Side: Stored { case buy, sell }
            struct Plain: Stored { var round: UInt8, who: Address }
            struct Inferred: Stored { var side = Side.buy, id: Amount }
            struct Tail: Stored { var id: UInt64, flag: Bool }
            struct Nested: Stored { var tail: Tail, id: UInt64 }
            struct Tuple: Stored { var both: (a: UInt8, b: UInt32) }
            struct Pair<A: Stored, B: Stored>: Stored { var a: A, b: B }
            extension Vault { fileprivate struct Key: Stored { var flag: Bool, name: Text } }
            let a = Table<Plain, Bool>(2), b: Table<Inferred, Bool> = .init(3)
            let c = Table<Tail, Plain>(4), d = Table<Nested, Bool>(5), e = Table<Tuple, Bool>(6)
            let f = Table<Pair<UInt8, UInt64>, Bool>(7), g = Table<Pair<Asset, Bool>, Bool>(8)
            func local() { _ = Table<Vault.Key, Bool>(9) }
            """
        #expect(
            try findings(in: source, isRefused: true) == [
                "Inferred", "Nested", "Pair<UInt8, UInt64>", "Plain", "Tuple", "Vault.Key",
            ])
    }

    @Test func `duplicate table numbers are refused`() throws {
        let source = """
            enum Slot: UInt8 { case first = 30, second }
            let seven: UInt8 = 7
            let a = Table<Address, Amount>(1)
            let b = Global<Amount>(seven, 1)
            var c: Global<Amount> { Global(0x07) }
            let d = Global<Bool>(Slot.first.rawValue), e = Global<Bool>(Slot.first.rawValue)
            let f = Global<Bool>(Slot.second.rawValue)
            struct Store { let x = Global<Bool>(9), y = Global<Bool>(9) }
            """
        let mixed =
            "warning: cannot compare enum cases with other table numbers; use one enum for all"
        #expect(try findings(in: source, isRefused: true) == ["Store.x", "a", "b", "d", mixed])
    }

    @Test func `a global may share its number with a table`() throws {
        let source = "let a = Table<Address, Amount>(77), b = Global<Amount>(77)"
        #expect(try findings(in: source, isRefused: false) == ["a"])
    }

    @Test func `a type description must match its struct`() throws {
        let source = """
            struct Swapped: Value {
                var debt: Amount, collateral: Amount
                static var type: StaticString { "collateral: u64, debt: u64" }
            }
            struct Mistyped { var token: Asset }
            extension Mistyped: Value { static let type: StaticString = "token: u64" }
            struct Short: Value { var a, b: UInt8; static var type: StaticString { "a: u8" } }
            struct Typo: Value { var a: UInt8; static var type: StaticString { "a: uint8" } }
            struct Renamed: Value {
                var sum: Amount
                static var type: StaticString { "total: u64" }
            }
            """
        #expect(
            try findings(in: source, isRefused: true) == [
                "Mistyped.type", "Short.type", "Swapped.type", "Typo.type",
            ])
    }

    @Test func `a key that cannot be checked is refused`() throws {
        let source = """
            struct Key: Stored { var id: UInt64? }
            let a = Table<Key, Bool>(7)
            """
        #expect(try findings(in: source, isRefused: true) == ["Key"])
    }

    @Test func `a computed table number warns, and a function may reopen a table`() throws {
        let source = """
            let first: UInt8 = 7
            let a = Table<UInt64, Bool>(first + 1)
            func migrate() { _ = Table<UInt64, Bool>(1) }
            """
        #expect(try findings(in: source, isRefused: false) == ["a"])
    }
}
