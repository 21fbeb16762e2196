import Chain
import Cryptography
import KeyTool
import Terminal

/// One payment, with the recipient and the amount as the user typed them.
package struct Transfer {
    package let to: String
    package let amount: String
    package let options: WriteOptions

    package init(to: String, amount: String, options: WriteOptions) {
        self.to = to
        self.amount = amount
        self.options = options
    }

    package func send() async throws {
        guard amount.trimmingInvisible.lowercased() != "all" else {
            try await sendAll(TransactionBuilder(options))
            return
        }
        // Only a name that the keystore does not know is worth a request for the committees.
        let mayBeCommittee = [to, options.sender, options.committee].contains { text in
            guard let name = text?.trimmingInvisible, Committee.isValid(name: name) else {
                return false
            }
            return (try? Keystore.open(home: options.client.home).account(name)) == nil
        }
        try await send(TransactionBuilder(options, loadsCommittees: mayBeCommittee))
    }

    private func send(_ builder: TransactionBuilder) async throws {
        let book = try await builder.assets(in: [amount])
        if to.first?.isNumber == true, (try? book.parse(to, "")) != nil,
            (try? book.parse(amount, "")) == nil
        {
            throw CommandError(
                "amount.order", "put the recipient before the amount",
                hint: NextCommand.text(["send", amount, to], from: [try options.actor()]),
                exit: .usage)
        }
        let balance = try book.parse(amount, "the amount")
        let shown = book.text(balance.amount, of: balance.asset)
        let recipient = try builder.address(named: to)
        try await builder.send(
            [.transfer(to: recipient, asset: balance.asset, amount: balance.amount)],
            summary: "send \(shown)", effects: payee(recipient, builder))
    }

    private func sendAll(_ builder: TransactionBuilder) async throws {
        let recipient = try builder.address(named: to)
        let whole = builder.planner.acting.map {
            "the committee's current balance, \(builder.chain.text($0.balance))"
        }
        try await builder.send(
            { maxFee, balance in
                guard let rest = balance.subtracting(maxFee), rest > .zero else {
                    throw CommandError(
                        "bank.insufficient_funds",
                        "the account has \(builder.chain.text(balance))"
                            + (maxFee == .zero
                                ? "" : ", but the maximum fee is \(builder.chain.text(maxFee))"),
                        hint: "nothing was sent", exit: .failed)
                }
                return [.transfer(to: recipient, asset: .native, amount: rest)]
            },
            summary: "send \(whole ?? "the whole balance, less the fee")",
            effects: payee(recipient, builder))
    }

    private func payee(_ recipient: Address, _ builder: TransactionBuilder) -> [Line] {
        [.field("to", builder.names.long(builder.chain.text(recipient)))]
    }
}
