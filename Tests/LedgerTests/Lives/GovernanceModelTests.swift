import Chain
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger

/// Lives of proposals at random, in the ledger and in a model that recomputes everything from the
/// whole history and shares no code with it.
@Suite struct GovernanceModelTests {
    static let livesPerPart = max(
        1, scaled(30, all: 100, full: 300, variable: "ALTHING_GOVERNANCE_LIVES") / 10)

    @Test(arguments: Revision.newestTwo, 0..<10 as Range<UInt64>)
    func `random lives agree with the model`(revision: Revision, part: UInt64) {
        for seed in part * 1_000_000..<part * 1_000_000 + Self.livesPerPart {
            var life = RandomLife(seed: seed, revision: revision)
            life.run()
            if let difference = life.difference {
                Issue.record("seed \(seed): \(difference)")
                return
            }
        }
    }

    @Test(arguments: Revision.newestTwo)
    func `lives reach every end`(revision: Revision) {
        var reached: Set<ProposalStatus> = []
        let ends = Set(ProposalStatus.allCases.filter(\.isFinal))
        for seed in 0..<4_000 as Range<UInt64> where reached != ends {
            var life = RandomLife(seed: seed, revision: revision)
            life.run()
            #expect(life.difference == nil)
            reached.formUnion(life.model.proposals.map(\.status).filter(\.isFinal))
        }
        #expect(reached == ends)
    }

    @Test(.slow, arguments: scaled([.newest], full: Revision.newestTwo))
    func `lives meet everything that can happen to a proposal`(revision: Revision) {
        // Only an emergency vote can be reopened before its first end, and those are protected.
        let events = ModelEvent.allCases.filter { $0 != .cancelledAfterReopening }
        var seen: Set<ModelEvent> = []
        for seed in 0..<4_000 as Range<UInt64> where seen.count < events.count {
            var life = RandomLife(seed: seed, revision: revision)
            life.run()
            #expect(life.difference == nil)
            seen.formUnion(life.model.seen)
        }
        let missing = events.filter { !seen.contains($0) }
        #expect(missing.isEmpty, "\(missing)")
    }

    /// Swift seeds its hashes anew in each process, so that each run is another one.
    @Test(arguments: Revision.allCases.filter { !$0.isDraft })
    func `G-R36 the same lives of proposals have the same root in every process`(revision: Revision)
    {
        let roots = (1...6).map { (seed: UInt64) in
            var life = RandomLife(seed: seed, revision: revision)
            life.run()
            #expect(life.difference == nil)
            return life.root.hex
        }
        #expect(roots == Self.recordedRoots[revision])
    }

    private static let recordedRoots: [Revision: [String]] = [
        .one: [
            "b0aa6ac29a3e455abde62abad1ec223c46c44d03658dc366ca139bb8c1a09930",
            "1d3f72f96734a9247ad51a7815abec007980648112cc019746114b2da55e2c0c",
            "189b3d2c90001e0288913fde8454275d5e8a4404a49dd3ce5f9228969ccd5046",
            "39f3e928698bd8799dc975121841d79d7a77a5110ac6774def4306fa7d0c1ee8",
            "4293827da58c26fec3c914a269779b1af30f54339b8e3ae3889de90ad9b45799",
            "da5254251ba34e509d7d705e3cba00dba40882a880d9bb2f514ce6bf81a3ca0d",
        ],
        .two: [
            "bca14e5941509a146db9c0a698f3f27b560508d2bfe28a227606e94819a4e32b",
            "600c2e500c94f927dc72b4bb14e4d9ad25da2bab6fa743069822d8396271ddf7",
            "7fa19e9b3c1305870028486ec0d14402a1bc05800cae01d830b613ab4ea7b0b8",
            "3143cb53a498e6f4466b93951dd0142765eba7bd9c57c182a21ead1564d99cd1",
            "4cfef87716fc92bac931c30123573c4b0f3d1ffc50c2bfba55dcb573dbb8a981",
            "ea27dea7c8e6f9a62b70816274a283fc3ee03d1e6fc425c12629750b7c9d7f3d",
        ],
        .three: [
            "fac54bda457ebb32f8469cfc6e2cc39587b40583039fcad0e2521d42ff994404",
            "3a08b27363b7f83a1c125c1cee7394995b3de7caa8299a4dc0eb4624481148cb",
            "1498735fe70357e336b3b5fb55c2da031c57ea4537184aa0eb1a707f8ca0f69b",
            "bf9d10533c9588b6d4614f6a1547a8b51bd08823b992b6e12a888578aa9b18af",
            "768002cd56e8b32509fa04e2d2713b52354cbc1ba1ac2b2888bdd3d5a1bcfc4a",
            "67443208ec35712b652009c671d0e8e3cac30e975b37d75caa950857079eb7d1",
        ],
        .four: [
            "f66255a65c650149aaf65bcec417930191562e78448ca5178565e3971c742a78",
            "8a915ffc8b2d77d62b2e888affe6070b772ca11579b6ac634485f3bb46d04181",
            "9b752dafef3a41b1806b40cd8a9a06a37a036e687d79369d9739c380900e2b8e",
            "0025d13c1a49858e182ca7e829f70a2768ff304264cf9eb973681c340c6fcb79",
            "76a0858e81a1732fce81dcd90f9f8d100cbc897d1e4edd73f4e51a533245d4ec",
            "08d9189f59d6a38e1e7b3adb0650151efda346b1383a5c5b7f708f0fb88925d5",
        ],
        .five: [
            "cba5f997dff966853bd350b789ac49272a56aeea3d8acd7e6a9fe585f16e4ce9",
            "5b353c41fde64532214d112260f89da6b41f59f026a05541cef98581ed7d4774",
            "eac89c5bf78df787c7b46a9bb33c40b0c855bdf89efec18085242486c07f51c3",
            "dc8fca7251ab73a4a97d8759d0349a3bc1e91b063fce2e3332f0367d1752f29a",
            "02cb2fded07df8d12d847b8c080709f1bdf766f935573cc8140d9ddcf4eaf4e4",
            "3b78e3def60fe214080df4a1d3f366abb0b19cca701c84d4af93bb3622f68e1b",
        ],
        .six: [
            "6ad8a670014d84466fc14082cf72074a22fb5a2eeb353cf2ac560037c6ff0c3d",
            "7d5d5c2938462bad5702782f54778a2f673b6a88149df6983f8db0caebcfed72",
            "6a5a026fe659fd6475b43f441a79cb74b96b37b454bdd88ab6d60b268dc7a7a4",
            "1238e29b0366ee434e5d5f581661d4cf4ec5974576ebdc70ab57ff6b5f2a5bd9",
            "06bea3828b9713c4394a44c5802ca3d988ff01d6ec7ecab938fa695023a28d83",
            "486374f5e3d796862b035a21f5a90ae1ccc19972c1f9772eef1ad203420a1c7e",
        ],
    ]
}

extension SeededGenerator {
    mutating func below(_ bound: Int) -> Int {
        Int(next() % UInt64(bound))
    }

    mutating func pick<Element>(_ elements: [Element]) -> Element {
        elements[below(elements.count)]
    }
}
