/// An amount of disk space in the node settings, such as `4GiB`.
struct DiskSize: Equatable, Sendable {
    private static let units: [(name: String, bytes: UInt64)] = [
        ("GiB", 1 << 30), ("MiB", 1 << 20),
    ]

    let bytes: UInt64

    var text: String {
        let unit = Self.units.first { bytes > 0 && bytes % $0.bytes == 0 }
        return unit.map { "\(bytes / $0.bytes)\($0.name)" } ?? "0"
    }

    static func problem(with text: String, for key: String) -> String {
        "\(key): expected a size such as 4GiB or 500MiB, or 0, not \(text)"
    }
}

extension DiskSize {
    init?(_ text: String) {
        let unit = Self.units.first { text.hasSuffix($0.name) }
        guard let count = UInt32(text.dropLast(unit?.name.count ?? 0).filter { $0 != " " }),
            unit != nil || count == 0
        else { return nil }
        bytes = UInt64(count) * (unit?.bytes ?? 0)
    }
}
