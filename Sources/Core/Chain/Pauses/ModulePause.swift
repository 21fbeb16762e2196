import Codec

extension PausableModule {
    /// The first rules that have the module.
    public var revision: Revision { self == .contracts ? .two : .one }

    public init?(name: String) {
        guard let module = PausableModule.allCases.first(where: { $0.name == name }) else {
            return nil
        }
        self = module
    }
}

extension ModulePause {
    /// Milliseconds.
    public static let durationMax = 7 * Milliseconds.day
}

extension PauseTable {
    public static let none = PauseTable()

    public subscript(module: PausableModule) -> Entry? {
        entries.first { $0.module == module }
    }

    /// Writes an entry in place of the module's present one.
    public mutating func set(_ entry: Entry) {
        entries.removeAll { $0.module == entry.module }
        let place = entries.firstIndex { $0.module.rawValue > entry.module.rawValue }
        entries.insert(entry, at: place ?? entries.count)
    }

    public mutating func remove(_ module: PausableModule) {
        entries.removeAll { $0.module == module }
    }
}
