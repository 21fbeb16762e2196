import API
import Chain
import Foundation
import HomeDirectory
import KeyTool
import Terminal

/// What a home remembers of its last transaction, so that the next one of the same account needs no
/// question but its dry run.
///
/// Nothing of it has to be believed. The chain has used up the sequence, so that the next one is
/// right unless the dry run says that it is too low; it also says whether another one waits with
/// it, and whether the price is too low by now. Where it is another chain, nobody can use a
/// signature for this one.
package struct LastTransaction: Codable {
    /// The node says something else: it has to be asked.
    struct Outdated: Error {}

    /// Whether what the home knows may be the cause of an error before anything was sent.
    static func explains(_ error: any Error) -> Bool {
        error is Outdated || (error as? CommandError)?.exit == .usage
    }

    /// How long the least price may be out of date: votes take longer.
    private static let ageMax = 3_600_000 as UInt64
    /// How many blocks may have come since; a transaction is valid for more.
    private static let blocksMax: UInt64 = 8_000

    /// The address of the API that took it.
    let node: String
    /// When it was final.
    let timeMs: Timestamp
    let sender: AddressJSON
    let sequence: Digits<UInt64>
    /// A height that the chain has reached.
    let height: Height
    /// The node's answer about its chain, and when it was asked.
    let chain: ChainJSON
    let askedMs: Timestamp
    /// Whom the account has paid last, for the warning about look-alikes; nil if nobody has asked.
    var recipients: [AddressJSON]?

    var nextSequence: UInt64 { sequence.value.advanced(clampingBy: 1) }

    /// How many blocks a busy chain has made since.
    func blocks(_ chain: ChainInfo, now: Timestamp = .now) -> UInt64 {
        now.lowered(by: timeMs.value).value / max(1, chain.parameters.blockInterval)
    }

    private static func file(_ home: String?) -> String {
        HomeEntry.lastTransaction.path(in: Home.path(home))
    }

    /// Remembers one that is final.
    ///
    /// - Parameter chain: the node's answer about it, and when it was asked.
    static func keep(
        _ result: TransactionJSON, _ chain: ChainJSON, asked: Timestamp, recipients: [AddressJSON]?,
        _ options: ClientOptions
    ) {
        guard let node = try? options.address().withoutPassword, let height = result.height else {
            return
        }
        let last = LastTransaction(
            node: node, timeMs: .now, sender: result.sender, sequence: result.sequence,
            height: height, chain: chain, askedMs: asked, recipients: recipients)
        // Without it the next one asks more.
        try? HomeEntry.lastTransaction.replace(
            in: Home.path(options.home), with: json(last), sync: false)
    }

    static func forget(home: String?) {
        try? FileManager.default.removeItem(atPath: file(home))
    }
}

extension LastTransaction {
    /// What is known before a command sends; nil if it is about another account or says too little
    /// of the present, or if the command does not send its transaction to the node, which checks
    /// the signature.
    init?(before options: WriteOptions) throws {
        let home = options.client.home
        let now = Timestamp.now
        // The cached decimals and fee floor may never have been verified.
        guard try !options.client.client().isChecked else { return nil }
        guard options.sends, options.signingKeys == nil, options.feePayer == nil,
            options.committee == nil,
            let text = try? GivenText.read(file: LastTransaction.file(home)),
            let last = try? JSONDecoder().decode(LastTransaction.self, from: Data(text.utf8)),
            last.node == (try options.client.address().withoutPassword),
            let sender = try? Keystore.open(home: home).address(named: try options.from()),
            let chain = try? ChainInfo(last.chain), chain.text(sender) == last.sender.text,
            last.timeMs <= now, last.blocks(chain, now: now) <= LastTransaction.blocksMax,
            last.askedMs <= now, now <= last.askedMs.advanced(by: LastTransaction.ageMax)
        else { return nil }
        self = last
    }
}
