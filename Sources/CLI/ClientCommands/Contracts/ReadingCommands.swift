import API
import ArgumentParser
import Chain
import CommandSupport
import ContractKit
import Cryptography
import Foundation
import Terminal

// What anybody can learn of a contract without a transaction.
extension ContractCommand {
    struct Query: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "query",
            abstract: "Run a contract method as a free, read-only query.",
            discussion: """
                Example:
                  althing contract query $pool quote native 10alt
                """)

        @OptionGroup var words: ContractRequest.Call
        @Option(help: "The caller's account; nothing is signed.") var from: String?
        @OptionGroup var options: ClientOptions

        func validate() throws {
            guard words.call.pay.isEmpty || from != nil else {
                throw ValidationError("--pay needs --from: an account that has the tokens")
            }
        }

        func run() async throws {
            let desk = try await CallDesk(options)
            let (address, code) = try await desk.contract(words.contract)
            let method = try code.method(words.method)
            let (terms, texts) = try await desk.terms(words.call, for: method)
            let caller = try from.map { try desk.chain.address($0, home: options.home) }
            let answer = try await desk.client.query(
                desk.chain.text(address),
                ContractQueryJSON(
                    method: method.name, arguments: texts, payments: terms.payments,
                    caller: caller.map { AddressJSON(desk.chain.text($0)) }))
            let names = NameBook(desk.chain, home: options.home)
            if let failure = answer.failure {
                throw names.relabel(CommandError(failure.code, failure.message, hint: failure.hint))
            }
            let result =
                await desk.words(
                    answer.result?.bytes ?? [], of: method,
                    hasSymbols: options.format == .table && !options.quiet) ?? "ok"
            options.output.show(answer, id: result) { [.text(names.relabel(result))] }
        }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list", abstract: "List contracts.",
            discussion: """
                Example:
                  althing contract list
                """)

        @Option(help: "Filter by code: a standard contract's name or a digest.")
        var code: String?
        @Option(help: "The maximum number of results.") var limit = 50
        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let standard = code.flatMap(StandardContract.init)
            let codes: [String?] =
                standard.map { [Digest(.code, $0.image).hex] + $0.earlierCodes } ?? [code]
            var contracts: [Answered<ContractJSON>] = []
            for code in codes where contracts.isEmpty || contracts.count < limit {
                contracts += try await client.list(
                    Routes.contracts, query: code.map { [("code", $0)] } ?? [],
                    limit: limit - contracts.count)
            }
            let names = await options.names(in: contracts.map(\.value), client, chain)
            options.output.show(
                list: contracts,
                id: { printable($0.address) }, header: ["contract", "code", "creator", "admin"]
            ) { contract in
                [
                    printable(contract.address),
                    StandardContract.name(of: contract.code) ?? contract.code.hex.prefix(12)
                        + "…",
                    names.short(contract.creator.text),
                    contract.keeper.map { names.short($0.text) } ?? "none",
                ]
            }
        }
    }

    struct Inspect: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "inspect",
            abstract: "Show a contract or its code, or find the source line of a trap.",
            discussion: """
                Examples:
                  althing contract inspect $pool
                  althing contract inspect lending
                  althing contract inspect vault 0x10524
                """)

        @Argument(help: "A contract's address, or code as `deploy` takes it.") var name: String
        @Argument(help: "The address of the trap, like 0x10524.") var place: String?
        @OptionGroup var build: BuildOptions
        @OptionGroup var options: ClientOptions

        func run() async throws {
            if let place { return try showLine(at: place) }
            // An address is longer than any name, and has letters that a digest has not.
            guard name.count > 50, Digest(hex: name) == nil, !name.contains("/") else {
                return try await ContractCode(named: name, build, options).show(options.output)
            }
            let desk = try await CallDesk(options)
            let (address, code) = try await desk.contract(name)
            let found = try await desk.client.get(Routes.contract, desk.chain.text(address))
            let names = await options.names(in: found.value, desk.client, desk.chain)
            let keeper = found.keeper.map { names.short($0.text) + ", who can upgrade the code" }
            let lines = [
                Line.field("address", printable(found.address)),
                .field("creator", "\(names.short(found.creator.text)), at height \(found.height)"),
                .field("admin", keeper ?? "none; the code never changes"),
                .field(
                    "storage",
                    "\(found.storedBytes.value) bytes, deposit "
                        + desk.chain.text(found.deposit)),
            ]
            let pause =
                found.pausedUntil.map { [Line.field("paused", "until \(WhenText.time($0))")] } ?? []
            options.output.show(found, id: code.digest.hex) { lines + pause + code.lines }
        }

        private func showLine(at place: String) throws {
            guard let address = UInt32(place.trimmingPrefix("0x"), radix: 16) else {
                throw ValidationError("expected a code address such as 0x10524")
            }
            let beside = URL(fileURLWithPath: name).deletingLastPathComponent().path
            let folder = ContractFolder(path: name.hasSuffix(".image") ? beside : name)
            guard let line = folder.sourceLine(of: address) else {
                throw CommandError(
                    "contract.no_line", "no source line is known for \(place)",
                    hint: "pass the directory in which the contract was built", exit: .notFound)
            }
            options.output.show(JSON.object(["line": .string(line)]), id: line) { [.text(line)] }
        }
    }

    struct Table: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "table",
            abstract: "List the keys and values of one of a contract's tables.",
            discussion: """
                Example:
                  althing contract table $vault 1
                """)

        @Argument(help: "The contract's address.") var contract: String
        @Argument(help: "The table's number, 0 to 255.") var table: UInt8
        @Option(help: "The maximum number of results.") var limit = 50
        @OptionGroup var options: ClientOptions

        func run() async throws {
            let desk = try await CallDesk(options)
            let address = desk.chain.text(try await desk.contract(contract).address)
            let list = try await desk.client.list(
                Routes.contractTable, address, table, limit: limit)
            options.output.show(
                list: list, id: \.key.formText, header: ["key", "deposit", "value"]
            ) {
                [$0.key.formText, desk.chain.text($0.deposit), $0.value.value.formText]
            }
        }
    }
}
