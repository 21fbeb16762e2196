import API
import Chain
import Cryptography
import Terminal

/// A transaction as a person and as a script reads it.
package struct TransactionView {
    package let chain: ChainInfo
    package var names: NameBook?
    package var book: AssetBook?
    package var interfaces: [Digest: ContractInterface] = [:]

    package init(
        chain: ChainInfo, names: NameBook? = nil, book: AssetBook? = nil,
        interfaces: [Digest: ContractInterface] = [:]
    ) {
        self.chain = chain
        self.names = names
        self.book = book
        self.interfaces = interfaces
    }

    package static let submitted = "Submitted. Get the result with `tx wait HASH`."

    /// The fields that scripts rely on.
    private static let resultFields = [
        "hash", "height", "index", "code", "gasUsed", "fee", "events",
    ]

    /// One line for all that succeeded, unless `--verbose` asks for each.
    func showResults(
        _ results: [(sender: String, answer: Answered<TransactionJSON>)], _ options: ClientOptions
    ) {
        let heights = results.compactMap(\.answer.height)
        guard results.count > 1, options.showsNames, !options.verbose,
            results.allSatisfy({ $0.answer.status == "ok" }),
            let first = heights.min(), let last = heights.max()
        else {
            for (sender, answer) in results {
                showResult(answer, options, of: results.count > 1 ? sender : nil)
            }
            return
        }
        let blocks = first == last ? "block \(first)" : "blocks \(first) to \(last)"
        let fees = chain.text(results.compactMap(\.answer.fee).clampedSum)
        Console.write(
            [.success("\(results.count) transactions succeeded in \(blocks), fees \(fees)")])
    }

    /// - Parameter sender: where several have sent the same.
    package func showResult(
        _ result: Answered<TransactionJSON>, _ options: ClientOptions, of sender: String? = nil
    ) {
        guard !options.quiet else { return }
        var fields = TransactionView.resultFields.compactMap { name in
            result.json[name].map { JSON.Member(name, $0) }
        }
        if let id = result.value.openedMotion {
            fields.append(JSON.Member("motion", JSON(sent: id)))
        }
        options.output.show(JSON.object(fields)) {
            let rest =
                " in block \(result.height?.description ?? "-"), fee \(fee(of: result.value))"
                + (sender.map { ", from \($0)" } ?? "")
            let isSuccess = result.status == "ok"
            return [isSuccess ? .success("succeeded" + rest) : .failure(result.status + rest)]
        }
    }

    package func lines(_ transaction: TransactionJSON) -> [Line] {
        let text = ActionText(chain: chain, names: names, book: book, interfaces: interfaces)
        let isFailed = transaction.status == "failed"
        let index = transaction.index.map { ", index \($0.value)" } ?? ""
        let gas = transaction.gasUsed.map { "\($0.value)" } ?? "-"
        let sender = transaction.sender.text
        var lines: [Line] = [
            .field("hash", "\(transaction.hash)"),
            .field("status", printable(transaction.status)),
        ]
        if isFailed { lines.append(.warning(reason(of: transaction), label: "reason")) }
        lines += [
            .field("height", (transaction.height?.description ?? "-") + index),
            .field("sender", names?.long(sender) ?? printable(sender)),
            .field("sequence", "\(transaction.sequence.value)").verbose,
            .field("fee", "\(fee(of: transaction)) of at most \(chain.text(transaction.maxFee))"),
            .field("gas", "\(gas) of \(transaction.gasLimit.value)").verbose,
        ]
        // Its bytes, where they are no text.
        let memo = transaction.memoText ?? transaction.memo
        if !memo.isEmpty { lines.append(.field("memo", printable(memo))) }
        lines += transaction.actions.map { .field("action", text.action($0)) }
        return lines + transaction.events.map { .field("event", text.fields(of: $0)) }
    }

    /// A block alone settles it.
    private func fee(of transaction: TransactionJSON) -> String {
        transaction.fee.map { chain.text($0) } ?? "?"
    }

    private func reason(of transaction: TransactionJSON) -> String {
        let error = transaction.error.map(printable) ?? "-"
        return "\(transaction.code.map(printable) ?? "-"): \(names?.relabel(error) ?? error)"
    }

    /// - Throws: exit code 1 with the chain's code if the transaction failed there.
    package static func checkSuccess(_ transaction: TransactionJSON) throws {
        guard transaction.status == "failed" else { return }
        throw CommandError(
            transaction.code ?? "tx.failed",
            transaction.error.map(printable) ?? "the transaction failed on chain",
            hint: (transaction.hint.map { printable($0) + " " } ?? "")
                + "Its fee was charged, and none of its actions took effect.")
    }
}

extension Transaction {
    /// The addresses of the group accounts that it creates.
    package var createdAccounts: [Address] {
        addresses { if case .account(.create) = $0 { true } else { false } }
    }

    package var createdCommittees: [Address] {
        addresses { if case .committee(.create) = $0 { true } else { false } }
    }

    package var createdContracts: [Address] {
        addresses { if case .contract(.create) = $0 { true } else { false } }
    }

    private func addresses(createdBy isWanted: (Action) -> Bool) -> [Address] {
        actions.enumerated().compactMap { index, action in
            guard isWanted(action) else { return nil }
            return Address(
                creator: sender, lane: lane, sequence: sequence, actionIndex: UInt16(index))
        }
    }
}
