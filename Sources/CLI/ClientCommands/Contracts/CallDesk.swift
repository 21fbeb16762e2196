import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Foundation
import Ledger
import Terminal
import Texts

/// What a person gives to a method.
struct CallOptions: ParsableArguments {
    @Argument(
        help: """
            The method's arguments, in order. A number can be digits (base units), an amount \
            (5alt), a duration (2h) or a time (+30d, 2027-01-31). An asset is its symbol, or \
            native.
            """)
    var arguments: [String] = []

    @Option(help: "Tokens to send with the call, like 5alt; repeat for each asset.")
    var pay: [String] = []
}

/// Turns what people type into the terms of calls, and results into words.
struct CallDesk {
    let client: Client
    let chain: ChainInfo
    let home: String?

    /// A contract and the code that it has now.
    func contract(_ text: String) async throws -> (address: Address, code: ContractCode) {
        guard let address = try? chain.address(text, home: home) else {
            throw CommandError(
                "contract.address", "`\(text)` is not a contract address",
                hint: "`\(NextCommand.text(["contract", "list"]))` lists the contracts",
                exit: .usage)
        }
        let digest = try await client.get(Routes.contract, chain.text(address)).code
        return (address, try await ContractCode(digest, client))
    }

    /// An account, or nil for `none`.
    func account(orNone text: String) throws -> Address? {
        text == "none" ? nil : try chain.address(text, home: home)
    }

    /// The terms without a limit of the deposit, and the arguments as the API takes them.
    func terms(
        _ options: CallOptions, for method: ContractInterface.Method
    ) async throws -> (terms: CallTerms, texts: [String]) {
        var texts = options.arguments
        if texts.count == method.arguments.count {
            for (index, field) in method.arguments.enumerated() {
                texts[index] = try await plain(texts[index], field)
            }
        }
        var terms = CallTerms(depositMax: Amount(.max))
        do {
            terms.arguments = try ContractText.encode(texts, for: method, prefix: chain.prefix)
        } catch {
            throw CommandError("contract.arguments", error.message, exit: .usage)
        }
        for text in options.pay {
            // Digits alone are base units in the arguments beside it.
            guard text.contains(where: \.isLetter) else {
                throw CommandError(
                    "amount.unit", "--pay `\(text)` has no unit",
                    hint: "use an amount such as 10\(chain.symbol)", exit: .usage)
            }
            terms.payments.append(try await amount(text, "--pay"))
        }
        terms.payments.sort { $0.asset < $1.asset }
        guard terms.payments.count <= Limits.Contract.paymentsMax else {
            throw ValidationError("--pay can be used at most \(Limits.Contract.paymentsMax) times")
        }
        return (terms, texts)
    }

    func amount(_ text: String, _ name: String) async throws -> AssetBalance {
        try await AssetBook(client, chain, reading: [text]).parse(text, name)
    }

    func asset(_ text: String, _ name: String) async throws -> AssetID {
        if text == "native" { return .native }
        if let number = UInt64(text) { return try await client.get(Routes.asset, number).asset }
        return try await AssetBook(client, chain, reading: [text]).entry(text.lowercased(), name).id
    }

    private func plain(_ text: String, _ field: ContractInterface.Field) async throws -> String {
        switch field.type {
        case .u8, .bool, .text, .bytes: text
        case .address: chain.text(try chain.address(text, home: home))
        case .asset: "\(try await asset(text.trimmingInvisible, field.label))"
        case .u64: try await number(text.trimmingInvisible, field.label)
        }
    }

    private func number(_ text: String, _ label: String) async throws -> String {
        let isDate = text.prefixMatch(of: /\d{4}-\d\d-/) != nil
        if isDate || text == "now" || text.hasPrefix("+") {
            let time = try MomentText.parse(text, now: try await chain.now(client), label)
            Console.note("\(printable(label)): \(time) is \(WhenText.time(time))")
            return "\(time)"
        }
        // Without a unit it is no amount: `1.5` would be one of the native asset.
        guard text.first?.isNumber == true, text.contains(where: \.isLetter) else { return text }
        if let span = try? DurationText.parse(text) { return "\(span)" }
        return "\(try await amount(text, label).amount)"
    }

    /// What a contract gave back; nil for nothing.
    ///
    /// - Parameter hasSymbols: whether assets are told by their symbols; scripts read numbers.
    func words(
        _ result: [UInt8], of method: ContractInterface.Method, hasSymbols: Bool
    ) async -> String? {
        guard !result.isEmpty else { return nil }
        let assets = ContractText.assets(in: result, as: method.result, prefix: chain.prefix)
        // The call has happened, so the command tells its result even if the node says no more.
        let book = hasSymbols ? try? await AssetBook(chain).adding(assets, client) : nil
        return ContractText.words(result, as: method.result, prefix: chain.prefix) {
            book?[$0].map { printable($0.symbol) }
        } ?? "bytes \(result.hex)"
    }
}

extension CallDesk {
    init(_ options: ClientOptions) async throws {
        let (client, chain) = try await options.connect()
        self.init(client: client, chain: chain, home: options.home)
    }

    init(_ builder: TransactionBuilder) {
        self.init(client: builder.client, chain: builder.chain, home: builder.options.client.home)
    }
}
