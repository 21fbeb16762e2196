/// A sentence with places for facts, as in `There is no proposal {proposal}.`
///
/// A place may name a form besides, `{needed:amount}`: what its text is read back as.
public struct Sentence: Sendable {
    public struct Place: Hashable, Sendable {
        public let name: String
        public let form: String
    }

    /// Before the first place, between two, and after the last: one more than there are places.
    public let words: [String]
    public let places: [Place]

    public init(_ text: String) {
        var words: [String] = []
        var places: [Place] = []
        var rest = Substring(text)
        while let start = rest.firstIndex(of: "{"), let end = rest[start...].firstIndex(of: "}") {
            words.append(String(rest[..<start]))
            let place = rest[start..<end].dropFirst().split(separator: ":")
            places.append(
                Place(name: String(place.first ?? ""), form: String(place.dropFirst().first ?? "")))
            rest = rest[end...].dropFirst()
        }
        self.words = words + [String(rest)]
        self.places = places
    }

    /// The sentence with its facts; nil if it has a place for one that is missing.
    public func text(_ fact: (Place) -> String?) -> String? {
        var text = words[0]
        for (place, next) in zip(places, words.dropFirst()) {
            guard let value = fact(place) else { return nil }
            text += value + next
        }
        return text
    }
}

/// The words for reasons, written as a text: a line with the code, and below it, moved in, the
/// sentence and then, after a dash, what one can do about it.
///
/// One code may have several sentences, of which the first holds that has a fact for each place. A
/// word behind the code, as in `staking.invalid_field field=endpoint`, limits a sentence to reasons
/// with this fact.
public struct SentenceTable: Sendable {
    public struct Entry: Sendable {
        public let code: String
        public let condition: Fact?
        public let sentence: Sentence
        public let hint: String
    }

    public let entries: [Entry]

    public init(_ text: String) {
        var entries: [Entry] = []
        var head: [Substring] = []
        var lines: [Substring] = []
        func end() {
            guard let code = head.first else { return }
            let condition = head.dropFirst().first?.split(separator: "=") ?? []
            let parts = lines.joined(separator: " ").split(separator: " - ", maxSplits: 1)
            entries.append(
                Entry(
                    code: String(code),
                    condition: condition.count == 2
                        ? Fact(String(condition[0]), .word(String(condition[1]))) : nil,
                    sentence: Sentence(String(parts.first ?? "")),
                    hint: String(parts.dropFirst().first ?? "")))
        }
        for line in text.split(separator: "\n") {
            if line.first == " " {
                lines.append(line.drop { $0 == " " })
            } else {
                end()
                head = line.split(separator: " ")
                lines = []
            }
        }
        end()
        self.entries = entries
    }

    /// The first entry that fits a reason, with its sentence; nil if none does.
    public func find(
        _ reason: Reason, _ fact: (Sentence.Place) -> String?
    ) -> (text: String, hint: String)? {
        for entry in entries where entry.code == reason.code {
            if let condition = entry.condition, reason[condition.name] != condition.value {
                continue
            }
            if let text = entry.sentence.text(fact) { return (text, entry.hint) }
        }
        return nil
    }
}
