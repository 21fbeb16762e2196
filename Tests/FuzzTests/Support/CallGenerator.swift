import API
import Chain
import Codec
import Cryptography
import Foundation
import HTTPTypes
import Ledger

@testable import LedgerFixtures

/// Draws requests from a route's description, so that a new route is covered automatically.
struct CallGenerator {
    private static let oddTexts = [
        "", "0", "-1", "256", "65536", "4294967296", "9223372036854775807", "9223372036854775808",
        "18446744073709551615", "18446744073709551616", "1.4294967295",
        "18446744073709551615.4294967295",
        "0.0.1.18446744073709551615", "1e99", ".", ",", "%", "%00", "%ff", "%E2%80%AE", "latest",
        String(repeating: "f", count: 64), String(repeating: "9", count: 300),
    ]

    let history: StoredHistory
    let generator: Generator
    /// Whether values may be malformed or of the wrong kind.
    let isHostile: Bool

    private var dice: Dice { generator.dice }
    private var chain: AuditedChain { history.chain }
    private var block: Block { dice.pick(chain.log ?? []).block }
    private var address: String { generator.recipient().text(prefix: chain.genesis.prefix) }

    init(_ history: StoredHistory, _ book: AddressBook, seed: UInt64, isHostile: Bool) {
        (self.history, self.isHostile) = (history, isHostile)
        generator = Generator(chain: history.chain, dice: Dice(seed: seed), addressBook: book)
    }

    func call(to route: RouteDescription) -> InProcessAPI.Call {
        let path = route.path.split(separator: "/").map {
            "/" + ($0.hasPrefix(":") ? value(of: String($0.dropFirst()), in: route) : String($0))
        }
        let query = route.query.filter { _ in dice.oneIn(3) }.map {
            "\($0.name)=\(value(of: $0.name, in: route))"
        }
        var call = InProcessAPI.Call(target: path.joined() + "?" + query.joined(separator: "&"))
        if route.method != .get {
            (call.method, call.body) = (route.method == .put ? .put : .post, body(for: route))
        }
        call.headers[.contentLength] = String(call.body.count)
        guard isHostile, dice.oneIn(4) else { return call }
        call.body = mutated(call.body)
        let names = ["Last-Event-ID", "If-None-Match", "Origin", "Content-Type", "Content-Length"]
        if let name = HTTPField.Name(dice.pick(names)), dice.oneIn(3) {
            call.headers[name] = dice.pick(Self.oddTexts + ["text/plain", "*"])
        }
        return call
    }

    private func value(of name: String, in route: RouteDescription) -> String {
        guard isHostile, dice.oneIn(4) else { return plausible(name, in: route.path) }
        return dice.oneIn(4)
            ? plausible(dice.pick(["address", "hash", "cursor", "key"]), in: "")
            : dice.pick(Self.oddTexts)
    }

    private func plausible(_ name: String, in path: String) -> String {
        let height = block.header.height.value
        switch name {
        case "address" where path.hasPrefix("/v1/contracts"), "contract":
            return dice.pick([history.pool, generator.contract().address]).text(
                prefix: chain.genesis.prefix)
        case "address" where path.hasPrefix("/v1/committees"):
            return generator.committee().address.text(prefix: chain.genesis.prefix)
        case "id" where path.hasPrefix("/v1/motions"): return "\(generator.motionID())"
        case "status" where path.hasSuffix("/motions"): return dice.pick(MotionStatus.allCases).name
        case "address", "account", "voter", "recipient", "member", "executor": return address
        case "id" where path.hasPrefix("/v1/validators"): return dice.pick([address, "0"])
        case "id" where path.hasPrefix("/v1/blocks"):
            return dice.pick([block.hash.hex, "\(height)"])
        case "id" where path.hasPrefix("/v1/streams"): return "\(generator.stream().id)"
        case "id" where path.hasPrefix("/v1/gov"):
            return "\(dice.below(Int(GovernanceQueries.lastProposal(over: chain.state).value)) + 1)"
        case "id" where path.hasPrefix("/v1/epochs"):
            return "\(dice.pick([block.header.epoch, chain.instance.epoch]))"
        case "hash", "root", "genesis": return (block.body.transactions.first?.id ?? .zero).hex
        case "code":
            return
                (Queries.contract(generator.contract().address, over: chain.state)?.record.code
                ?? .zero).hex
        case "version": return ProtocolVersion.hash(of: dice.pick(ProtocolVersion.names)).hex
        case "key": return dice.pick(Community.keys).bytes.hex
        case "name": return dice.pick(ParameterID.allCases).name
        case "q": return dice.pick([address, "name", "\(height)", block.hash.hex])
        case "asset": return dice.pick(["alt", "\(generator.asset())"])
        case "at", "height", "from", "to", "since": return dice.pick(["1", "\(height)"])
        case "sinceMs", "untilMs": return "\(block.header.timestamp.value)"
        case "cursor" where path == Routes.treasuryReport.description.path:
            return "0.1.\(height).\(dice.number(0)).\(dice.number(0, 1))"
        case "cursor":
            return dice.pick([
                "\(height)", "\(height).1", address, "0.1.\(height).\(dice.number(0))",
                "\(height).\(address).0",
            ])
        case "limit", "maxEntries": return dice.pick(["1", "100"])
        case "status": return dice.pick(ProposalStatus.allCases).name
        case "kind": return dice.pick(HistoryKind.allCases).rawValue
        case "type": return dice.pick(EventJSON.types.sorted())
        case "topics": return dice.pick(StreamTopic.allCases).rawValue
        case "wait": return "final"
        default: return dice.pick(["0", "1", "1", "2"])
        }
    }

    private func body(for route: RouteDescription) -> [UInt8] {
        let move = generator.action(dice.pick(ActionType.ofAccounts))
        let stored = dice.oneIn(4) ? block.body.transactions.first : nil
        let signed = stored ?? generator.transaction(move.action, from: move.sender)
        switch route.path {
        case Routes.build.description.path:
            let actions = signed?.transaction.actions.map {
                ActionJSON($0, ChainDescription(chain.genesis))
            }
            let field = dice.pick([
                "maxFee", "sequence", "validUntil", "expiresAtMs", "rightsVersion",
            ])
            let more = dice.pick([
                "", #","feePayer":"\#(address)""#, #","\#(field)":"\#(dice.number())""#,
            ])
            return Array(#"{"sender":"\#(address)"\#(more),"actions":"#.utf8) + json(actions)
                + "}".utf8
        case Routes.contractQuery.description.path:
            let methods = Queries.contract(history.pool, over: chain.state)
                .flatMap { Queries.image($0.record.code, over: chain.state) }.flatMap(
                    Queries.interface)?.methods
            let payment: AnyJSON = ["asset": 0, "amount": .text("\(generator.amount().value)")]
            let query: AnyJSON = [
                "method": .text(dice.usually(methods ?? [])?.name ?? ""), "caller": .text(address),
                "arguments": .list((0..<dice.below(3)).map { _ in .text("\(dice.number(0, 1))") }),
                "payments": dice.oneIn(2) ? [] : [payment],
            ]
            return json(query)
        case Routes.motionDraftDryRun.description.path:
            let (content, author) = generator.motion(ActionType(move.action))
            return json(MotionDraftJSON(content, executor: author, ChainDescription(chain.genesis)))
        case Routes.submitBatch.description.path: return [1] + (signed?.encoded() ?? [])
        default: return signed?.encoded() ?? []
        }
    }

    /// Replaces a run of digits, which keeps JSON well-formed, or changes arbitrary bytes.
    private func mutated(_ body: [UInt8]) -> [UInt8] {
        var body = body
        let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
        let start = dice.below(body.count + 1)
        if dice.oneIn(2), let first = body[start...].firstIndex(where: digits.contains) {
            body.replaceSubrange(
                body[first...].prefix(while: digits.contains).indices,
                with: dice.pick(Self.oddTexts).utf8)
        } else {
            for index in body.indices[start...].prefix(dice.pick([1, 8])) {
                body[index] = dice.pick([0, 1, 128, 255, 255])
            }
        }
        return body
    }
}
