import Chain
import CommandSupport
import Terminal

/// What happens to a network, and what must come of it: a text with one step on each line.
///
///     # Half of the validators do not hear the other half.
///     validators 4
///     partition 1,2 | 3,4
///     expect no block for 8s
///     heal
///     expect 5 blocks within 20s
///
/// The faults are the commands of `althing devnet`. <doc:RunADevnet#Run-a-fault-scenario> has all
/// steps.
struct ScenarioText {
    struct Step {
        let line: Int
        let text: String
        let kind: Kind
    }

    enum Kind: Equatable {
        case fault(DevnetFault)
        case wait(milliseconds: UInt64)
        /// Validators that hear more than two thirds of the power get so many blocks more.
        case blocks(UInt64, within: UInt64)
        case noBlock(UInt64)
    }

    static let validatorsMax = 32
    private static let stepsMax = 1_000
    private static let blocksMax: UInt64 = 10_000

    private(set) var validators = 4
    private(set) var steps: [Step] = []

    init(_ text: String) throws(LineError) {
        let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        for (index, line) in lines.enumerated() {
            let words = line.prefix { $0 != "#" }.split(whereSeparator: \.isWhitespace)
                .map(String.init)
            guard let first = words.first else { continue }
            do throws(CommandError) {
                guard steps.count < ScenarioText.stepsMax else {
                    throw ScenarioText.problem("there are more than \(ScenarioText.stepsMax) steps")
                }
                if first == "validators" {
                    validators = try count(Array(words.dropFirst()))
                } else {
                    let kind = try kind(first, Array(words.dropFirst()))
                    steps.append(
                        Step(line: index + 1, text: words.joined(separator: " "), kind: kind))
                }
            } catch {
                let hint = error.hint.map { "; \($0)" } ?? ""
                throw LineError(line: index + 1, problem: error.message + hint)
            }
        }
        guard steps.contains(where: \.expects) else {
            throw LineError(
                line: max(1, lines.count), problem: "the scenario has no `expect` step")
        }
    }

    private static func problem(_ text: String, hint: String? = nil) -> CommandError {
        CommandError("scenario.invalid", text, hint: hint, exit: .usage)
    }

    private func count(_ words: [String]) throws(CommandError) -> Int {
        guard steps.isEmpty else {
            throw ScenarioText.problem("`validators` must come before all steps")
        }
        guard words.count == 1, let count = Int(words[0]),
            (1...ScenarioText.validatorsMax).contains(count)
        else { throw ScenarioText.problem("specify 1 to \(ScenarioText.validatorsMax) validators") }
        return count
    }

    private func kind(_ first: String, _ words: [String]) throws(CommandError) -> Kind {
        switch first {
        case "wait":
            guard words.count == 1 else {
                throw ScenarioText.problem("expected a step such as `wait 5s`")
            }
            return .wait(milliseconds: try ScenarioText.time(words[0]))
        case "expect": return try ScenarioText.expectation(words)
        case _ where DevnetFault.names.contains(first):
            return .fault(try DevnetFault(first, words, of: validators))
        default:
            throw ScenarioText.problem(
                "unknown step `\(printable(first))`",
                hint: didYouMean(first, in: DevnetFault.names + ["wait", "expect", "validators"]))
        }
    }

    private static func expectation(_ words: [String]) throws(CommandError) -> Kind {
        if words.count == 4, words[0...2] == ["no", "block", "for"] {
            return .noBlock(try time(words[3]))
        }
        guard words.count == 4, ["block", "blocks"].contains(words[1]), words[2] == "within",
            let count = UInt64(words[0]), (1...blocksMax).contains(count)
        else {
            throw problem("write `expect 5 blocks within 20s` or `expect no block for 8s`")
        }
        return .blocks(count, within: try time(words[3]))
    }

    private static func time(_ text: String) throws(CommandError) -> UInt64 {
        let time = try DurationHint.parse(text, "the time")
        guard (1...Milliseconds.day).contains(time) else {
            throw problem("a step can last at most a day", hint: "`warp` moves the clocks")
        }
        return time
    }
}

extension ScenarioText.Step {
    fileprivate var expects: Bool {
        switch kind {
        case .blocks, .noBlock: true
        case .fault, .wait: false
        }
    }
}
