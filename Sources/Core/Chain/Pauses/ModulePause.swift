import Codec

extension PausableModule {
    /// The first rules that have the module.
    public var revision: Revision { self == .contracts ? .two : .one }

    /// The modules whose pause stops this one. Without payments, a contract's debt would fall due
    /// while nobody can repay it.
    public func stoppedBy(_ revision: Revision) -> [PausableModule] {
        self == .contracts && revision.pausesContractsWithPayments
            ? [.contracts, .transfers, .assets] : [self]
    }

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

    /// The longest pause that stops a module.
    public func entry(stopping module: PausableModule, _ revision: Revision) -> Entry? {
        module.stoppedBy(revision).compactMap { self[$0] }.max { $0.until < $1.until }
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
