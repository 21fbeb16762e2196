import API
import Chain
import CommandSupport
import Cryptography
import KeyTool
import Terminal

extension TransactionBuilder {
    /// Sends actions whose effects only a dry run knows: the signer reads what they ask for, and
    /// every token that they would move.
    @discardableResult
    func send(
        telling actions: [Action], interfaces: [Digest: ContractInterface] = [:]
    ) async throws -> [TransactionJSON] {
        let told = actions.map { ActionJSON($0, chain.description) }
        let book = try await AssetBook(chain).adding(in: told, interfaces, client)
        let names = names
        let text = ActionText(chain: chain, names: names, book: book, interfaces: interfaces)
        let lines = told.map(text.action)
        return try await send(
            actions, summary: lines.first ?? "", effects: lines.dropFirst().map(Line.title),
            details: { trial in
                var lines = try await Self.movements(trial.events, book, names, client)
                for case .contractEmitted(_, let name, let data, let decoded) in trial.events {
                    let fields =
                        decoded?.map { ActionText.eventField(JSON(sent: $0)) } ?? [data.formText]
                    lines.append(
                        .field("emits", "\(printable(name))(\(fields.joined(separator: ", ")))"))
                }
                return lines
            })
    }

    static func movements(
        _ events: [EventJSON], _ known: AssetBook, _ names: NameBook, _ client: Client
    ) async throws -> [Line] {
        var entries = known.entries
        for case .tokenCreated(let id, let symbol, let decimals, _) in events {
            entries.append(AssetBook.Entry(id: id, symbol: symbol, decimals: decimals))
        }
        let book = try await AssetBook(known.chain, entries).adding(in: events, client)
        func name(_ account: AddressJSON) -> String {
            for case .contractCalled(account, _, _, _) in events { return "the contract" }
            return names.short(account.text)
        }
        return events.compactMap { event in
            if case .transferred(let from, let to, let asset, let sum) = event {
                Line.field(
                    "moves", "\(book.text(sum, of: asset)) from \(name(from)) to \(name(to))")
            } else if case .tokenMinted(let asset, let sum, let owner) = event {
                Line.field("mints", "\(book.text(sum, of: asset)) for \(name(owner))")
            } else if case .tokenBurned(let asset, let sum, let owner) = event {
                Line.field("burns", "\(book.text(sum, of: asset)) of \(name(owner))")
            } else {
                nil
            }
        }
    }

    /// An account; the one that signs for `me`, and nil for `none`.
    func account(orMe text: String) throws -> Address? {
        guard text == "me", senders.count == 1, let sender = senders.first else {
            return try CallDesk(self).account(orNone: text)
        }
        return try account(of: sender)
    }
}
