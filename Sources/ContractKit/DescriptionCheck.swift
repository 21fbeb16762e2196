import Machine

/// Runs a new image once, to find what the compiler cannot: a description that misleads callers.
enum DescriptionCheck {
    private static let sizes = [
        "u8": 1, "bool": 1, "u64": 8, "asset": 8, "address": 32, "text": 64,
    ]

    static func run(on image: Image) throws(KitError) {
        var rest = try descriptionWithSizes(of: image)[...]
        func text() -> String {
            let bytes = rest.dropFirst().prefix(Int(rest.first ?? 0))
            rest = rest.dropFirst(1 + bytes.count)
            return String(decoding: bytes, as: UTF8.self)
        }
        var names: Set<String> = []
        while !rest.isEmpty {
            let name = text()
            guard (1...32).contains(name.utf8.count), names.insert(name).inserted else {
                throw .description(problem: "`\(name)` is taken twice, or has not 1 to 32 bytes")
            }
            var types: [String] = []
            while !text().isEmpty { types.append(text()) }
            guard !types.dropLast().contains("bytes") else {
                throw .description(problem: "\(name) takes an argument after its bytes")
            }
            let described = try size(of: text())
            let found = Int(rest.popFirst() ?? 0) + Int(rest.popFirst() ?? 0) << 8
            guard described == found else {
                throw .resultSize(method: name, described: described, found: found)
            }
        }
    }

    /// The SDK adds the size of each result if one more byte follows the empty name.
    private static func descriptionWithSizes(of image: Image) throws(KitError) -> [UInt8] {
        var processor = Processor(image)
        var gas: UInt64 = 20_000_000
        if processor.run(gas: &gas) == .host(0), processor.write([0, 1], at: processor.argument(0))
        {
            processor.answer(2)
            if processor.run(gas: &gas) == .host(1),
                let bytes = processor.read(at: processor.argument(0), count: processor.argument(1))
            {
                return bytes
            }
        }
        throw .description(
            problem: "`methods` may only add methods, with 255 bytes for a type and 4,096 in all")
    }

    private static func size(of type: String) throws(KitError) -> Int {
        var sum = 0
        for field in type.split(separator: ", ") {
            let parts = field.split(separator: ": ", maxSplits: 1)
            guard let size = sizes[String(parts.last ?? "")] else {
                throw .description(problem: "`\(field)` names no type")
            }
            sum += size
        }
        return sum
    }
}
