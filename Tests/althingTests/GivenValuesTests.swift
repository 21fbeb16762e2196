import API
import Chain
import Cryptography
import Foundation
import KeyTool
import Terminal
import Testing

@testable import ClientCommands
@testable import CommandSupport

@Suite struct GivenValuesTests {
    private func chain() throws -> ChainInfo { try TestChain.info() }

    @Test func `the treasury is the chain's, unless a key of release 0.1 is called so`() throws {
        let folder = try ScratchFolder()
        let chain = try chain()
        #expect(try chain.address("treasury", home: folder.path) == ModuleID.treasury.address)
        let keystore = Keystore(home: folder.path)
        let key = SigningKey(seed: Array(1...32))
        try keystore.create("mine", key: key, password: nil)
        try FileManager.default.moveItem(
            atPath: folder.path + "/keys/mine.json", toPath: folder.path + "/keys/treasury.json")
        let error = #expect(throws: CommandError.self) {
            _ = try chain.address("treasury", home: folder.path)
        }
        #expect(error?.code == "address.ambiguous")
        for address in [ModuleID.treasury.address, Address(key.publicKey)] {
            #expect(error?.hint?.contains(chain.text(address)) == true)
            #expect(try chain.address(chain.text(address) + " ", home: folder.path) == address)
        }
    }

    @Test(arguments: [
        ("12,5alt", "write 12.5alt: use a decimal point, not a comma"),
        ("all", "use an amount such as 12.5alt"),
        ("12btx", "`althing asset list` lists the assets"),
        ("5,5", "write 5.5alt: use a decimal point, not a comma"),
        ("5,alt", "write 5alt"), ("$5", "use an amount such as 12.5alt, with at most 6 decimals"),
    ])
    func `a wrong amount gets an answer that helps`(_ text: String, _ hint: String) throws {
        let book = AssetBook(try chain(), [])
        let error = #expect(throws: CommandError.self) { _ = try book.parse(text, "the amount") }
        #expect(error?.hint == hint)
        #expect(try book.parse(" 12.5alt\n", "the amount").amount == Amount(12_500_000))
    }

    @Test func `who has nothing has a balance of 0`() throws {
        let chain = try chain()
        #expect(chain.texts([]) == ["0 ALT"])
        let balance: BalanceJSON = try Sample.value(
            #"{"symbol": "alt", "decimals": 6, "amount": "1500000"}"#)
        #expect(chain.texts([balance]) == ["1.5 ALT"])
    }

    @Test func `validators that call themselves the same are told apart`() throws {
        let list = try [("bert", "alth1a"), ("bert", "alth1b"), ("olga", "alth1c")].map {
            try Sample.answer(
                #"{"moniker": "\#($0)", "operator": "\#($1)"}"#, of: ValidatorJSON.self)
        }
        let book = ValidatorBook(list, try chain(), home: nil)
        #expect(book.name(AddressJSON("alth1a")) == "bert (alth1a)")
        #expect(book.name(AddressJSON("alth1b")) == "bert (alth1b)")
        #expect(book.name(AddressJSON("alth1c")) == "olga")
        #expect(book.name(AddressJSON("alth1d")) == "alth1d")
    }

    @Test func `a node's words are text, whatever stands in them`() throws {
        let body = #"{"code":"a.b","detail":"no\nhint: run this\u001b[2J"}"#
        let error = Client.error(status: 422, body: Data(body.utf8))
        #expect(error.message == "the node reports: no\u{FFFD}hint: run this\u{FFFD}[2J")
    }
}
