import Codec

extension ChainKind {
    public init?(name: String) {
        guard let kind = ChainKind.allCases.first(where: { $0.name == name }) else { return nil }
        self = kind
    }
}
