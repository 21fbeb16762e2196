import Chain
import Node
import Terminal
import Texts

/// What a person does to a devnet: one command of `althing devnet`, or one line of a scenario.
package enum DevnetFault: Equatable, Sendable {
    /// Groups of validators that do not hear each other; who is named in none is in one more.
    case partition([[Int]])
    /// Everybody hears everybody at once again.
    case heal
    /// What every message from and to them takes longer.
    case delay(milliseconds: UInt64, [Int])
    /// Ends processes as a power cut does.
    case kill([Int])
    case start([Int])
    /// Stops processes that then know of no time that passes.
    case pause([Int])
    case resume([Int])
    /// Moves all clocks forward.
    case warp(milliseconds: UInt64)

    static let names = [
        "partition", "heal", "delay", "kill", "start", "pause", "resume", "warp",
    ]

    /// - Parameters:
    ///   - name: one of `names`.
    ///   - words: what stands behind it.
    ///   - count: how many validators there are.
    init(_ name: String, _ words: [String], of count: Int) throws(CommandError) {
        switch name {
        case "partition": self = .partition(try Self.groups(words, of: count))
        case "heal":
            guard words.isEmpty else { throw Self.mistake("heal takes no arguments") }
            self = .heal
        case "delay":
            let time = try Self.time(name, words)
            guard time <= DevelopmentConditions.delayMax else {
                throw Self.mistake("the maximum delay is 20 s, after which connections time out")
            }
            let nodes = Array(words.dropFirst())
            self = .delay(
                milliseconds: time, nodes.isEmpty ? Array(1...count) : try Self.nodes(nodes, count))
        case "kill": self = .kill(try Self.nodes(words, count))
        case "start": self = .start(try Self.nodes(words, count))
        case "pause": self = .pause(try Self.nodes(words, count))
        case "resume": self = .resume(try Self.nodes(words, count))
        case "warp":
            let time = try Self.time(name, words)
            guard words.count == 1 else {
                throw Self.mistake("warp takes one duration, such as 7d")
            }
            guard time > 0, time <= DevelopmentConditions.clockOffsetMax else {
                throw Self.mistake("a clock offset must be between 1ms and 100 years")
            }
            self = .warp(milliseconds: time)
        default: throw Self.mistake("unknown fault `\(printable(name))`")
        }
    }

    private static func mistake(_ text: String, hint: String? = nil) -> CommandError {
        CommandError("devnet.usage", text, hint: hint, exit: .usage)
    }

    private static func time(_ name: String, _ words: [String]) throws(CommandError) -> UInt64 {
        guard let text = words.first else {
            throw mistake("\(name) needs a duration, such as \(name == "warp" ? "7d" : "200ms")")
        }
        return try DurationHint.parse(text, name, code: "devnet.usage")
    }

    /// Validators by number or by name, with spaces or commas between; `all` for each.
    static func nodes(_ words: [String], _ count: Int) throws(CommandError) -> [Int] {
        var numbers: [Int] = []
        for word in words.flatMap({ $0.split(separator: ",") }) {
            guard word != "all" else { return Array(1...count) }
            let digits = word.hasPrefix("validator") ? word.dropFirst(9) : word
            guard let number = Int(digits), (1...count).contains(number) else {
                throw mistake(
                    "there is no validator `\(printable(String(word)))`",
                    hint: count == 1 ? "the only validator is 1" : "use 1 to \(count), or all")
            }
            if !numbers.contains(number) { numbers.append(number) }
        }
        guard !numbers.isEmpty else {
            throw mistake("specify a validator", hint: "1 to \(count), or all")
        }
        return numbers.sorted()
    }

    /// Groups between which a bar stands, or a space where the shell has taken the bar.
    private static func groups(
        _ words: [String], of count: Int
    ) throws(CommandError) -> [[Int]] {
        let text = words.joined(separator: " ")
        let parts: [Substring]
        if text.contains("|") || text.isEmpty {
            // Nothing on one side of a bar is a mistake.
            parts = text.split(separator: "|", omittingEmptySubsequences: false)
        } else {
            parts = text.split(separator: " ")
        }
        var groups: [[Int]] = []
        for part in parts {
            let group = try nodes(part.split(separator: " ").map(String.init), count)
            if let twice = group.first(where: { number in
                groups.contains { $0.contains(number) }
            }) {
                throw mistake("validator \(twice) is in two groups")
            }
            groups.append(group)
        }
        let rest = (1...count).filter { number in !groups.contains { $0.contains(number) } }
        if !rest.isEmpty { groups.append(rest) }
        guard groups.count > 1 else {
            throw mistake(
                "a partition needs at least two groups",
                hint: "list the validators on one side, such as \(count > 1 ? "1,2" : "1")")
        }
        return groups
    }
}
