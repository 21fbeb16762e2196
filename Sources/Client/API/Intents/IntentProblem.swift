/// Why the JSON that somebody wrote is no transaction, and at which field that shows.
public struct IntentProblem: Error, Hashable, Sendable {
    /// `actions[0].payments[1].recipient`; empty for the whole.
    public let place: String
    public let detail: String

    init(_ place: String, _ detail: String) {
        self.place = place
        self.detail = detail
    }

    /// The same, seen from the object or the list around it.
    func within(_ outer: String) -> IntentProblem {
        let separator = place.isEmpty || place.hasPrefix("[") ? "" : "."
        return IntentProblem(outer + separator + place, detail)
    }

    init(_ error: DecodingError) {
        switch error {
        case .keyNotFound(let key, let context):
            self.init(context.codingPath + [key], "the field is missing")
        case .typeMismatch(let type, let context), .valueNotFound(let type, let context):
            self.init(context.codingPath, "expected \(IntentProblem.name(of: type))")
        // The text was read as JSON before, so that only a number can be wrong here.
        case .dataCorrupted(let context) where context.codingPath.isEmpty:
            self.init("", "a number is negative or too large")
        case .dataCorrupted(let context):
            self.init(context.codingPath, context.debugDescription)
        @unknown default: self.init("", "it cannot be read")
        }
    }

    private static func name(of type: any Any.Type) -> String {
        switch type {
        case is String.Type: "a string"
        case is Bool.Type: "true or false"
        case is any FixedWidthInteger.Type: "a number"
        case is any Collection.Type: "a list"
        default: "another type"
        }
    }

    private init(_ path: [any CodingKey], _ detail: String) {
        self = path.reversed().reduce(IntentProblem("", detail)) { problem, key in
            problem.within(key.intValue.map { "[\($0)]" } ?? key.stringValue)
        }
    }
}

/// Reads one part of an object or a list; what is wrong with it is told with its place.
func at<Value>(
    _ place: String, _ read: () throws(IntentProblem) -> Value
) throws(IntentProblem) -> Value {
    do throws(IntentProblem) {
        return try read()
    } catch {
        throw error.within(place)
    }
}

extension Array {
    /// The items in another form.
    func reading<Value>(
        _ place: String, _ read: (Element) throws(IntentProblem) -> Value
    ) throws(IntentProblem) -> [Value] {
        var values: [Value] = []
        for (index, item) in enumerated() {
            values.append(
                try at("\(place)[\(index)]") { () throws(IntentProblem) in try read(item) })
        }
        return values
    }
}
