import Chain
import Codec
import Cryptography
import Testing

/// Encodings, keys and reasons of streams, assets and upgrades.
@Suite struct EnactedCodecTests {
    private static let a = GoldenValues.address(0x11)
    private static let b = GoldenValues.address(0x22)
    private static let version = GoldenValues.digest(0x44)

    private static let plan = UpgradePlan(
        name: "two", version: version, firstEpoch: Epoch(4), lastEpoch: Epoch(8))

    private static let actions: [Decision] = [
        .stream(
            StreamPlan(
                recipient: a,
                schedule: .linear(
                    amount: Amount(.max), start: Timestamp(1), cliff: Timestamp(2),
                    end: Timestamp(.max)))),
        .stream(
            StreamPlan(
                recipient: a, asset: AssetID(7),
                schedule: .tranches(
                    (1...16).map { StreamTranche(time: Timestamp($0), amount: Amount($0)) }))),
        .recallStream(StreamID(9)),
        .createAsset(
            AssetCreation(
                name: "Gold", asset: Asset(symbol: "gold", decimals: 9), mintAuthority: .none,
                allotments: (1...16).map { AssetAllotment(recipient: a, amount: Amount($0)) })),
        .mint(AssetMint(asset: AssetID(1), amount: Amount(5), recipient: b)),
        .upgrade(plan), .cancelUpgrade(plan.version),
    ]

    @Test func `what is encoded decodes to itself, in a proposal and in an event`() throws {
        for action in EnactedCodecTests.actions + [.misplaced(.claimStream(StreamID(3)))] {
            #expect(try Decision(decoding: action.encoded()) == action)
            let draft = ProposalDraft(title: "t", body: "", decisions: [action], deposit: .zero)
            #expect(try ProposalDraft(decoding: draft.encoded()) == draft)
        }
        let id = ProposalID(6)
        let events: [GovernanceEvent] = [
            .streamCreated(id, StreamID(1), recipient: Self.a, asset: .native, amount: Amount(5)),
            .streamClaimed(id, StreamID(1), recipient: Self.a, asset: .native, amount: Amount(5)),
            .streamRecalled(
                id, StreamID(1), recipient: Self.a, paid: Amount(1), returned: Amount(2)),
            .assetCreated(id, AssetID(1), Asset(symbol: "gold", decimals: 2), supply: Amount(9)),
            .minted(id, AssetID(1), recipient: Self.b, amount: Amount(1)),
            .upgradeScheduled(id, Self.plan), .upgradeActivated(id, .initial),
            .upgradePostponed(id, firstEpoch: Epoch(1), lastEpoch: Epoch(2)),
            .upgradeDropped(id, version: Self.version),
            .upgradeCancelled(id, version: Self.version),
        ]
        for (index, event) in events.enumerated() {
            #expect(event.encoded().first == UInt8(32 + index))
            #expect(try GovernanceEvent(decoding: event.encoded()) == event)
            #expect(event.proposal == ProposalID(6))
        }
        #expect(events[0].accounts == [Self.a])
        #expect(events[8].accounts == [])
        let upgrade = ScheduledUpgrade(plan: Self.plan, proposal: ProposalID(1))
        #expect(try ScheduledUpgrade(decoding: upgrade.encoded()) == upgrade)
        let table = ReadinessTable(signals: [
            ReadinessSignal(seat: 9, version: Self.version),
            ReadinessSignal(seat: 2, version: Self.version),
        ])
        #expect(table.signals.map(\.seat) == [2, 9])
        #expect(try ReadinessTable(decoding: table.encoded()) == table)
    }

    @Test func `no prefix and no longer list decodes`() throws {
        for action in EnactedCodecTests.actions {
            let bytes = action.encoded()
            for length in 0..<bytes.count {
                #expect(throws: DecodeError.self) {
                    try Decision(decoding: Array(bytes[..<length]))
                }
            }
        }
        // Seventeen tranches, and a name that is longer than it may be.
        let tranches = (1...17).map { StreamTranche(time: Timestamp($0), amount: Amount(1)) }
        let many = StreamPlan(recipient: Self.a, schedule: .tranches(tranches))
        #expect(throws: DecodeError.self) { try StreamPlan(decoding: many.encoded()) }
        let long = UpgradePlan(
            name: String(repeating: "x", count: UpgradePlan.nameBytesMax + 1),
            version: Self.version, firstEpoch: Epoch(1), lastEpoch: Epoch(1))
        #expect(throws: DecodeError.self) { try UpgradePlan(decoding: long.encoded()) }
    }

    @Test func `keys differ from each other and are of their kinds`() {
        let keys: [StateKey] = [
            .streams(.lastStream), .streams(.stream(StreamID(1))), .streams(.stream(StreamID(2))),
            .streams(.streamOfRecipient(Self.a, StreamID(1))),
            .streams(.streamOfRecipient(Self.b, StreamID(1))),
            .assets(.lastAsset), .assets(.asset(AssetID(1))), .assets(.assetOfSymbol("gold")),
            .assets(.assetOfSymbol("go")), .upgrades(.upgrade), .upgrades(.version),
            .upgrades(.readiness(Epoch(1))), .upgrades(.readiness(Epoch(2))),
        ]
        let bytes = keys.map(\.bytes)
        #expect(Set(bytes).count == keys.count)
        for key in bytes {
            #expect(Array(key.prefix(2)) == [UInt8(StateModule.governance.rawValue), 0])
            #expect((64...95).contains(key[2]))
        }
    }

    @Test func `each reason has a code of its own`() {
        let streams: [StreamRejection] = [
            .trancheCount(0), .trancheOrder, .streamTimes, .streamTooLong, .streamEnded,
            .streamOverflow, .unknownStream(StreamID(1)), .duplicateRecall(StreamID(1)),
            .notStreamRecipient(StreamID(1)), .nothingDue(StreamID(1), next: Timestamp(5)),
        ]
        let assets: [AssetRejection] = [
            .assetName, .assetSymbol("x"), .assetDecimals(10), .assetExists("x"), .assetEmpty,
            .supplyOverflow(symbol: "x"), .mintNative, .mintForbidden(AssetID(1)),
        ]
        let upgrades: [UpgradeRejection] = [
            .upgradeName, .upgradeWithoutVersion,
            .upgradeWindow(firstEpoch: Epoch(1), lastEpoch: Epoch(2), current: Epoch(3)),
            .upgradeActive, .upgradeScheduled(version: Self.version),
            .upgradeNotScheduled(version: Self.version),
        ]
        let rejections =
            streams.map(Rejection.stream) + assets.map(Rejection.asset)
            + upgrades.map(Rejection.upgrade)
        #expect(Set(rejections.map(\.code)).count == rejections.count)
        for rejection in rejections {
            #expect(rejection.code.hasPrefix("gov."))
            #expect(rejection.code.utf8.count <= Reason.codeBytesMax)
        }
    }

    @Test func `a header's extra is empty or the hash of a version`() {
        func header(_ extra: [UInt8]) -> Header {
            var header = GoldenValues.header
            header.extra = extra
            return header
        }
        let version = [UInt8](repeating: 7, count: 32)
        #expect(header([]).hasValidExtra && header([]).readiness == nil)
        #expect(header(version).hasValidExtra)
        #expect(header(version).readiness == Digest(version))
        for extra in [
            [1], [UInt8](repeating: 7, count: 31), [UInt8](repeating: 7, count: 33),
            [UInt8](repeating: 0, count: 32), [UInt8](repeating: 7, count: 64),
        ] {
            #expect(!header(extra).hasValidExtra)
        }
    }
}
