import ContractKit

struct CollectiblesModel: Model {
    static let contract = StandardContract.collectibles
    static let cases = "mint about"

    private var pieces: [Wide: [Field]] = [:]

    init(_ trial: Trial) throws { try trial.call("init", .text("art"), .account(1)) }

    mutating func step(_ trial: Trial) throws -> [Field] {
        if trial.isOne(in: 2) {
            let asset = trial.key(of: pieces)
            try trial.call("about", .number(asset))
            return try existing(pieces[asset])
        }
        let (to, name) = (Int(trial.below(5)), Field.text("Þing \(trial.amount())"))
        let digest = Field.text(String(repeating: "f", count: Int(trial.below(65))))
        try trial.call("mint", .account(to), name, digest)
        try need(trial.caller == 1 && to != Tokens.contract)
        let asset = trial.expected.create()
        try trial.expected.mint(1, asset, to: to)
        trial.expected.mintable.remove(asset)
        pieces[Wide(asset)] = [name, digest]
        return [.asset(asset)]
    }

    func check(_ trial: Trial, before: CollectiblesModel) throws {
        let tokens = trial.bench.tokens
        try trial.hold(tokens.mintable.isEmpty, "every piece is sealed")
        try trial.hold(pieces.keys.allSatisfy { tokens.supply(Int($0)) == 1 }, "each exists once")
    }
}
