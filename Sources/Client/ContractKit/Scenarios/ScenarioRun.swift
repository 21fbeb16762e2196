import Chain
import Cryptography
import Foundation
import Ledger
import Machine
import Texts

/// Turns the lines of one scenario into transactions, and their receipts into outcomes.
struct ScenarioRun {
    typealias Outcome = (text: String, isSuccess: Bool)

    private enum Verb: String { case deploys, migrates, creates, sends }

    /// One transaction, with what the run needs to read its receipt.
    private struct Step {
        let actions: [Action]
        var result: [ContractInterface.Field] = []
        /// The contract that gets new code, by its name.
        var change: (name: String, code: ScenarioCode)?
    }

    private(set) var callCount = 0
    /// Of the latest call; nil if it failed.
    private(set) var receipt: (gas: UInt64, events: [String])?
    private let own: (folder: ContractFolder, image: Image)?
    private let anyToolchain: Bool
    private var chain = ScenarioChain()
    private var names = ScenarioNames()
    private var contracts: [String: ScenarioCode] = [:]

    init(own: (folder: ContractFolder, image: Image)?, anyToolchain: Bool = false) {
        self.own = own
        self.anyToolchain = anyToolchain
    }

    mutating func perform(_ words: [String]) throws(UnreadableLine) -> Outcome {
        if words == ["events"] {
            let events = receipt?.events ?? []
            return (events.isEmpty ? "none" : events.joined(separator: "; "), true)
        }
        if words.first == "later" {
            // The ledger adds periods to its time, so the clock stays far below 64 bits.
            guard words.count == 2, let span = try? DurationText.parse(words[1]),
                span < 1 << 48 - chain.time
            else { throw UnreadableLine("`later` takes one duration, such as 90s, 2h or 30d") }
            chain.time += span
            return ("ok", true)
        }
        guard let person = ScenarioChain.people.firstIndex(of: words.first ?? "") else {
            let people = ScenarioChain.people.joined(separator: ", ")
            throw UnreadableLine("a line must start with `later` or one of \(people)")
        }
        guard words.count >= 3 else { throw UnreadableLine("expected PERSON CONTRACT METHOD") }
        let key = ScenarioChain.keys[person]
        let step = try step(words[1], words[2], words[3...], by: Address(key))
        callCount += 1
        switch chain.perform(step.actions, by: person) {
        case .success(let found):
            let outcome = take(found.events, of: step)
            receipt = (found.gasUsed, found.events.compactMap(names.contractEvent))
            return (outcome, true)
        case .failure(let rejection):
            receipt = nil
            return (text(of: rejection, in: step), false)
        }
    }

    private func step(
        _ verb: String, _ object: String, _ rest: ArraySlice<String>, by sender: Address
    ) throws(UnreadableLine) -> Step {
        switch Verb(rawValue: verb) {
        case .deploys: return try deployment(of: object, rest, keeper: sender)
        case .migrates: return try migration(of: object, rest)
        case .creates:
            let asset = Asset(symbol: object, decimals: 6)
            let supply = try ScenarioNames.amount(rest.joined(separator: " "), of: asset)
            return Step(actions: [.token(.create(name: object, asset, minter: nil, supply: supply))]
            )
        case .sends:
            let (to, tokens) = (
                try names.address(object), try names.tokens(rest.joined(separator: " "))
            )
            return Step(actions: [.transfer(to: to, asset: tokens.asset, amount: tokens.amount)])
        case nil:
            guard let interface = contracts[verb]?.interface else {
                throw UnreadableLine("`\(verb)` has not been deployed")
            }
            guard let method = interface[object] else {
                let known = interface.methods.map(\.name).joined(separator: ", ")
                throw UnreadableLine("\(verb) has no method `\(object)`; it has \(known)")
            }
            let terms = try names.terms(rest, for: method)
            let call = ContractAction.call(
                try names.address(verb), code: nil, method: object, terms)
            return Step(actions: [.contract(call)], result: method.result)
        }
    }

    private func deployment(of word: String, _ words: ArraySlice<String>, keeper: Address)
        throws(UnreadableLine) -> Step
    {
        let alias = words.first == "as" ? words.dropFirst().first : nil
        let stem = (word.split(separator: "/").last ?? "").replacing(".image", with: "")
        let (name, code) = (alias ?? String(stem), try code(named: word))
        guard names.accounts[name] == nil, Verb(rawValue: name) == nil else {
            throw UnreadableLine("the name `\(name)` is taken; write `deploys \(word) as NAME`")
        }
        let method = code[hook: ContractInterface.initName]
        let terms = try names.terms(words.dropFirst(alias == nil ? 0 : 2), for: method)
        let create = ContractAction.create(code: code.digest, keeper: keeper, terms)
        return Step(
            actions: [.contract(.store(image: code.image)), .contract(create)],
            result: method.result, change: (name, code))
    }

    private func migration(of name: String, _ words: ArraySlice<String>) throws(UnreadableLine)
        -> Step
    {
        let code = try code(named: words.first ?? "")
        let method = code[hook: ContractInterface.migrateName]
        let terms = try names.terms(words.dropFirst(), for: method)
        guard terms.payments.isEmpty else { throw UnreadableLine("a migration takes no payment") }
        let migrate = ContractAction.migrate(
            try names.address(name), code: code.digest, arguments: terms.arguments,
            depositMax: terms.depositMax)
        return Step(
            actions: [.contract(.store(image: code.image)), .contract(migrate)],
            result: method.result, change: (name, code))
    }

    private func code(named name: String) throws(UnreadableLine) -> ScenarioCode {
        try ScenarioCode(named: name, own: own, anyToolchain: anyToolchain)
    }

    /// Learns the new names, and tells the result and what was paid by contracts or minted.
    ///
    /// The outcome leaves out fees and deposits, so that new prices change no scenario.
    private mutating func take(_ events: [Event], of step: Step) -> String {
        if let (name, code) = step.change {
            contracts[name] = code
            for case .contract(.created(let address, _, _)) in events {
                names.accounts[name] = address
            }
        }
        var parts = ["ok"]
        for event in events {
            if case .token(.created(let id, let asset, _)) = event {
                names.assets[id] = asset
            } else if case .contract(.called(_, _, _, let result)) = event {
                parts[0] = names.result(result, as: step.result)
            } else if case .token(.minted(let id, let amount, let to)) = event {
                parts.append(names.gain(amount, id, of: to))
            } else if case .transferred(let from, let to, let id, let amount) = event,
                contracts[names.name(of: from)] != nil
            {
                parts.append(names.gain(amount, id, of: to))
            }
        }
        return parts.joined(separator: ", ")
    }

    private func text(of rejection: Rejection, in step: Step) -> String {
        if case .contract(.refused(_, let text)) = rejection {
            return "refused: \(text)".trimmingCharacters(in: .whitespaces)
        }
        // A release may reword its sentences, but it keeps its codes.
        guard case .contract(.stopped(let address, let cause, let place)) = rejection else {
            return "failed: \(rejection.code)"
        }
        // A contract that stops in `init` has no name yet, and one in `migrate` runs its new code.
        let name = names.name(of: address)
        let code =
            name == step.change?.name ? step.change?.code : contracts[name] ?? step.change?.code
        let line = code?.folder?.sourceLine(of: place)
        return "stopped at \(line ?? "0x" + String(place, radix: 16)): \(cause)"
    }
}
