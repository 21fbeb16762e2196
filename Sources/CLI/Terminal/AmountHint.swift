import Chain
import Foundation
import Synchronization
import Texts

/// Amounts as people of many countries write them, and as they must be written here.
///
/// `1,000` is a thousand to some and one to others, so nothing is guessed.
public enum AmountHint {
    private static let separators: Set<Character> = [
        ".", ",", "'", "’", "_", " ", "\u{A0}", "\u{202F}", "٫", "٬",
    ]

    /// An amount in base units.
    ///
    /// - Parameter name: of the flag or the field, for the error.
    public static func parse(
        _ text: String, _ name: String, symbol: String, decimals: UInt8
    ) throws(CommandError) -> Amount {
        let word = text.trimmingInvisible
        do {
            return try AmountText.parse(word, symbol: symbol, decimals: decimals)
        } catch {
            let hint = of(word, symbol)
            throw CommandError(
                "amount.invalid",
                "\(name) `\(printable(text))`" + (hint == nil ? ": \(error)" : " is not an amount"),
                hint: hint
                    ?? "use an amount such as 12.5\(symbol), with at most \(decimals) decimals",
                exit: .usage)
        }
    }

    /// What to write instead of `12,5alt`, `1,000alt` or `1'000.50alt`; nil if it is something else
    /// that is wrong with the text.
    public static func of(_ text: String, _ symbol: String) -> String? {
        let (number, unit) = split(text)
        let parts = number.split(whereSeparator: separators.contains).map(digits)
        let marks = number.filter(separators.contains)
        let name = unit.isEmpty ? symbol : unit
        guard let last = parts.last, let first = parts.first else { return nil }
        guard parts.count > 1 else {
            // `.5alt`, `5.alt`, or the digits of another script.
            let isFraction = number.first.map(separators.contains) == true
            return digits(number) == number && marks.isEmpty
                ? nil : "write \(isFraction ? "0." : "")\(last)\(name)"
        }
        let whole = parts.dropLast().joined()
        if marks == "," || marks == "٫" {
            let point = "write \(whole).\(last)\(name)"
            return last.count == 3 && whole != "0" && marks == ","
                ? "\(point) or \(whole)\(last)\(name): the comma is ambiguous"
                : "\(point): use a decimal point, not a comma"
        }
        if marks == "." { return digits(number) == number ? nil : "write \(whole).\(last)\(name)" }
        // What stands last and only once is for decimals; the others part thousands, or lakhs.
        let mark = marks.last ?? " "
        let hasDecimals = ".,٫".contains(mark) && !marks.dropLast().contains(mark)
        let groups = hasDecimals ? Array(parts.dropLast()) : parts
        guard (1...3).contains(first.count), groups.dropFirst().last?.count ?? 3 == 3,
            groups.dropFirst().allSatisfy({ (2...3).contains($0.count) })
        else { return nil }
        return "write \(whole)\(hasDecimals ? "." : "")\(last)\(name), without thousands "
            + "separators"
    }

    /// A number with its marks, and what follows it.
    private static func split(_ text: String) -> (number: String, unit: String) {
        var number = text.prefix { $0.wholeNumberValue != nil || separators.contains($0) }
        let unit = text.dropFirst(number.count)
        while let last = number.last, last.isWhitespace {
            number.removeLast()
        }
        return (String(number), String(unit))
    }

    /// With the digits of ASCII, whichever a keyboard has.
    private static func digits(_ text: some StringProtocol) -> String {
        text.map { $0.wholeNumberValue.map { String($0) } ?? String($0) }.joined()
    }
}

/// Times as people write them, and as they must be written here.
public enum DurationHint {
    private static let units: [(names: Set<String>, milliseconds: UInt64)] = [
        (["w", "week", "weeks"], 7 * Milliseconds.day), (["d", "day", "days"], Milliseconds.day),
        (["h", "hr", "hrs", "hour", "hours"], Milliseconds.hour),
        (["m", "min", "mins", "minute", "minutes"], Milliseconds.minute),
        (["s", "sec", "secs", "second", "seconds"], Milliseconds.second), (["ms"], 1),
    ]

    /// Milliseconds.
    ///
    /// - Parameters:
    ///   - name: of the flag or the field, for the error.
    ///   - code: of the error.
    public static func parse(
        _ text: String, _ name: String, code: String = "duration.invalid"
    ) throws(CommandError) -> UInt64 {
        do {
            return try DurationText.parse(text.trimmingInvisible)
        } catch {
            let hint = of(text)
            throw CommandError(
                code,
                "\(name) `\(printable(text))`"
                    + (hint == nil ? ": \(error)" : " is not a duration"),
                hint: hint ?? "use a duration such as 2h, 1h30m or 500ms", exit: .usage)
        }
    }

    /// What to write instead of `1.5h`, `1,5 h` or `2 days`; nil if it is something else that is
    /// wrong with the text.
    public static func of(_ text: String) -> String? {
        guard
            let match = text.trimmingInvisible.lowercased()
                .wholeMatch(of: /([0-9]{1,9})(?:[.,]([0-9]{1,6}))?\s*([a-z]+)/),
            let unit = units.first(where: { $0.names.contains(String(match.3)) }),
            let digits = UInt64(match.1 + (match.2 ?? ""))
        else { return nil }
        let parts = (match.2 ?? "").reduce(UInt64(1)) { parts, _ in parts * 10 }
        let (product, overflow) = digits.multipliedReportingOverflow(by: unit.milliseconds)
        guard !overflow, product % parts == 0 else { return nil }
        return "write \(DurationText.print(product / parts))"
    }
}

/// What the value of a parameter looks like.
public enum ParameterHint {
    /// - Parameter symbol: of the native asset.
    public static func of(_ text: String, for id: ParameterID, symbol: String) -> String {
        switch id.definition.unit {
        case .milliseconds: DurationHint.of(text) ?? "expected a duration such as 2h or 500ms"
        case .baseUnits: AmountHint.of(text, symbol) ?? "expected an amount such as 12.5\(symbol)"
        case .gas, .count, .blocks: "expected an integer without separators"
        case .ratio: AmountHint.of(text, "%") ?? "expected a ratio such as 1/3 or 12%"
        }
    }
}

extension Timestamp {
    /// The machine's time.
    public static var machine: Timestamp {
        var time = timespec()
        clock_gettime(CLOCK_REALTIME, &time)
        return Timestamp(UInt64(time.tv_sec) * 1_000 + UInt64(time.tv_nsec) / 1_000_000)
    }

    private static let offset = Atomic<Int64>(0)

    /// The time as the nodes have it that this command asks: the machine's, unless somebody has
    /// moved the clocks of a development chain.
    public static var now: Timestamp {
        machine.moved(byMilliseconds: offset.load(ordering: .relaxed))
    }

    /// Makes `now` differ from the machine's time from here on.
    public static func moveNow(byMilliseconds offset: Int64) {
        Timestamp.offset.store(offset, ordering: .relaxed)
    }

    /// A later time, or an earlier one for a number below zero.
    public func moved(byMilliseconds offset: Int64) -> Timestamp {
        offset < 0 ? lowered(by: offset.magnitude) : advanced(by: UInt64(offset))
    }
}
