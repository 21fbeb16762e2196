import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Random contracts that call each other, against a model that recurses and undoes by copying.
@Suite struct CallTreeTests {
    private static let contractCount = 6
    private static let names = ["a", "b", "c", "d", "e", "f"]

    private enum Deed {
        case write(key: UInt8, [UInt8]?)
        case pay(to: Int, UInt64)
        case call(Int, method: Int, paying: UInt64)
        case refuse, trap
    }

    private struct Failure: Error { let code: String }

    private struct Model {
        let programs: [[[Deed]]]
        var price: UInt64 = 100
        var balances = [UInt64](repeating: 30, count: contractCount)
        var storage = [[UInt8: StorageEntry]](repeating: [:], count: contractCount)
        var held: UInt64 { storage.flatMap(\.values).map(\.deposit.value).reduce(0, +) }

        mutating func run(_ own: Int, _ method: Int, atWork: [Int]) throws(Failure) {
            for deed in programs[own][method] {
                switch deed {
                case .write(let key, let value):
                    storage[own][key] = value.map { entry($0, over: storage[own][key]) }
                case .pay(let other, let amount): try move(amount, own, other)
                case .call(let other, let method, let amount):
                    if atWork.contains(other) { throw Failure(code: "contract.at_work") }
                    try move(amount, own, other)
                    try run(other, method, atWork: atWork + [other])
                case .refuse: throw Failure(code: "contract.refused")
                case .trap: throw Failure(code: "contract.stopped")
                }
            }
        }

        private func entry(_ value: [UInt8], over old: StorageEntry?) -> StorageEntry {
            let (had, has) = (
                UInt64(old.map { 41 + $0.value.count } ?? 0), UInt64(41 + value.count)
            )
            let held = old?.deposit.value ?? 0
            let deposit = has >= had ? held + (has - had) * price : (held * has + had - 1) / had
            return StorageEntry(deposit: Amount(deposit), value: value)
        }

        private mutating func move(_ amount: UInt64, _ from: Int, _ to: Int) throws(Failure) {
            guard balances[from] >= amount else { throw Failure(code: "bank.insufficient_funds") }
            balances[from] -= amount
            balances[to] += amount
        }
    }

    @Test(arguments: 0..<8 as Range<UInt64>)
    func `random trees of calls keep all that they did or nothing`(seed: UInt64) throws {
        var generator = SeededGenerator(seed: seed)
        var world = try ContractWorld()
        let contracts = (0..<Self.contractCount).map { world.nextAddress(ahead: UInt64($0)) }
        var model = Model(
            programs: contracts.indices.map { own in
                Self.names.map { _ in (0..<3).map { _ in deed(of: own, &generator) } }
            })
        for program in model.programs {
            let methods = zip(Self.names, program.map { $0.map { step($0, contracts) } })
            _ = try world.deploy(Dictionary(uniqueKeysWithValues: methods), paying: [.native(30)])
        }
        var codes: Set<String> = []
        for round in 0..<60 {
            if round % 10 == 9 {
                model.price = generator.next() % 300
                try world.setByteDeposit(model.price)
            }
            let root = Int.random(in: contracts.indices, using: &generator)
            let method = Int.random(in: Self.names.indices, using: &generator)
            var (branch, code) = (model, "ok")
            do throws(Failure) {
                try branch.run(root, method, atWork: [root])
                if branch.held > model.held + 15_000 { throw Failure(code: "contract.deposit") }
                model = branch
            } catch {
                code = error.code
            }
            codes.insert(code)
            let call = Action.call(contracts[root], Self.names[method], depositMax: 15_000)
            try #require(world.send(call, by: TestChain.bob).status.code == code, "round \(round)")
            #expect(contracts.map { world.balance($0) } == model.balances)
            #expect(world.balance(TestChain.bob.address) == TestChain.fortune.value - model.held)
            for (contract, expected) in zip(contracts, model.storage) {
                let table = Queries.table(
                    0, of: contract, after: nil, limit: 9, over: world.chain.state)
                #expect(
                    Dictionary(uniqueKeysWithValues: table.map { ($0.key[0], $0.entry) })
                        == expected)
            }
        }
        #expect(codes.contains("ok") && codes.count >= 3)
    }

    private func deed(of own: Int, _ generator: inout SeededGenerator) -> Deed {
        func below(_ count: Int) -> Int { Int.random(in: 0..<count, using: &generator) }
        switch below(40) {
        case 0: return .refuse
        case 1: return .trap
        case 2..<7: return .pay(to: below(Self.contractCount), UInt64(1 + below(12)))
        case 7..<11: return .write(key: UInt8(below(3)), nil)
        case 11..<25:
            let other = (own + 1 + below(2)) % Self.contractCount
            return .call(other, method: below(Self.names.count), paying: UInt64(below(4)))
        default:
            return .write(key: UInt8(below(3)), (0..<below(40)).map { _ in UInt8(below(256)) })
        }
    }

    private func step(_ deed: Deed, _ contracts: [Address]) -> Assembler.Step {
        switch deed {
        case .write(let key, let value?): .host(.write, [0, .range([key]), .range(value)])
        case .write(let key, nil): .host(.remove, [0, .range([key])])
        case .pay(let other, let amount):
            .host(.pay, [.address(contracts[other]), 0, .number(amount)])
        case .call(let other, let method, let amount):
            .call(contracts[other], Self.names[method], paying: amount > 0 ? [.native(amount)] : [])
        case .refuse: .refuse
        case .trap: .trap
        }
    }
}
