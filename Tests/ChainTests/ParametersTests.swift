import Chain
import Codec
import Testing

@Suite struct ParametersTests {
    @Test func `only a version with the same parameters can adopt a stored record`() {
        let stored = Parameters(kind: .main, decimals: 6, for: .three)
        #expect(stored.under(.four).revision == .four)
        #expect(Set([stored, stored.under(.four)]).count == 1)
        #expect(Parameters.standard.under(.four).revision == .one)
        #expect(Parameters.standard != stored)
    }

    @Test(arguments: ChainKind.allCases)
    func `the defaults of every kind are valid`(kind: ChainKind) {
        let parameters = Parameters(kind: kind)
        #expect(parameters.validate(supply: Amount(10_000_000_000_000)) == [])
        #expect(parameters.kind == kind)
    }

    @Test func `every parameter has its own name and number`() {
        let ids = ParameterID.allCases
        #expect(Set(ids.map(\.name)).count == ids.count)
        #expect(ids.map(\.rawValue) == Set(ids.map(\.rawValue)).sorted())
        for id in ids {
            #expect(ParameterID(name: id.name) == id)
            #expect(Array(id.name.utf8).count <= ParameterChange.nameBytesMax)
        }
        #expect(ParameterID(name: "gov.spendSmallDelay") == .track(.spendSmall, .delay))
        #expect(ParameterID(name: "gov.spendsmalldelay") == nil)
    }

    @Test(arguments: ChainKind.allCases)
    func `parameters decode to what was encoded`(kind: ChainKind) throws {
        var parameters = Parameters(kind: kind, decimals: 2)
        try parameters.set("fees.priceFloor", to: .ratio(numerator: 2, denominator: 2_000))
        #expect(try Parameters(decoding: parameters.encoded()) == parameters)
        var bytes = parameters.encoded()
        bytes.removeLast()
        #expect(throws: DecodeError.self) { try Parameters(decoding: bytes) }
        bytes = parameters.encoded()
        bytes[2] ^= 1
        #expect(throws: DecodeError.self) { try Parameters(decoding: bytes) }
    }

    @Test func `the form of a value is checked when it is set`() {
        var parameters = Parameters.standard
        #expect(throws: ParameterProblem.self) {
            try parameters.set("gov.textQuorum", to: .integer(1))
        }
        #expect(throws: ParameterProblem.self) {
            try parameters.set("gov.textQuorum", to: .ratio(numerator: 1, denominator: 0))
        }
        #expect(throws: ParameterProblem.self) {
            try parameters.set("gov.textPeriod", to: .ratio(numerator: 1, denominator: 2))
        }
        #expect(throws: ParameterProblem.self) { try parameters.set("gov.x", to: .integer(1)) }
        #expect(parameters == .standard)
    }

    @Test(arguments: ParameterID.allCases)
    func `each hard bound holds to the last unit`(id: ParameterID) throws {
        for kind in ChainKind.allCases {
            let cases: [(value: ParameterValue, isInside: Bool)]
            switch id.definition.bounds {
            case .integer(let range, let developmentMinimum):
                let least = kind == .development ? developmentMinimum : range.lowerBound
                cases =
                    [(.integer(least), true), (.integer(range.upperBound), true)]
                    + (least > 0 ? [(.integer(least - 1), false)] : [])
                    + [(.integer(range.upperBound + 1), false), (.integer(.max), false)]
            case .ratio(let least, let most):
                cases = [
                    (ParameterValue(least), true), (ParameterValue(most), true),
                    (
                        .ratio(
                            numerator: most.numerator * 1_000 + 1,
                            denominator: most.denominator * 1_000), false
                    ),
                    (.ratio(numerator: .max, denominator: 1), false),
                ]
            }
            for (value, isInside) in cases {
                var parameters = Parameters(kind: kind)
                try parameters.set(id, to: value)
                let isBroken = parameters.validate().contains {
                    $0.parameter == id.name && $0.message.contains("is outside the range")
                }
                #expect(isBroken == !isInside, "\(id.name) = \(value) on \(kind)")
            }
        }
    }

    @Test func `a development chain may shorten times and nothing else`() {
        for id in ParameterID.allCases where id.definition.unit != .milliseconds {
            guard case .integer(let range, let least) = id.definition.bounds else { continue }
            // <doc:Governance#Parameters>: one validator is enough to try the chain.
            let isValidatorCount = id.name.hasSuffix("Validators")
            // Epochs are measured in blocks, but are a time.
            let isTime = id == .general(.epochLength)
            #expect(least == range.lowerBound || isValidatorCount || isTime, "\(id.name)")
        }
    }

    @Test func `changes that are valid alone are refused together`() throws {
        // R5: 18 days of period and 3 of delay fit the unbonding of 21 days; one more does not.
        var parameters = Parameters.standard
        try parameters.set("gov.paramPeriod", to: .integer(18 * Milliseconds.day))
        #expect(parameters.validate() == [])
        var other = Parameters.standard
        try other.set("gov.paramDelay", to: .integer(4 * Milliseconds.day))
        #expect(other.validate() == [])
        try parameters.set("gov.paramDelay", to: .integer(4 * Milliseconds.day))
        #expect(parameters.validate().map(\.parameter) == ["staking.unbonding"])
    }

    @Test(
        arguments: [
            ("staking.minValidators", 22), ("staking.maxValidators", 101),
            ("staking.warmUp", Milliseconds.day * 21 / 2 + 1), ("gov.textConfirm", 216_000_001),
            ("consensus.idleInterval", 10_001), ("consensus.idleInterval", 499),
            ("consensus.epochLength", 4_321), ("gov.depositBase", 500_000_001),
        ] as [(String, UInt64)])
    func `each relation between parameters is checked`(name: String, value: UInt64) throws {
        var parameters = Parameters.standard
        if name == "consensus.idleInterval" {
            // So that the bound of an epoch's length is not met first.
            try parameters.set("consensus.epochLength", to: .integer(1_000))
        }
        try parameters.set(name, to: .integer(value))
        #expect(!parameters.validate(supply: Amount(10_000_000_000_000)).isEmpty)
        try parameters.set(name, to: .integer(value == 499 ? 500 : value - 1))
        #expect(parameters.validate(supply: Amount(10_000_000_000_000)) == [])
    }

    @Test func `a delay of two hours can be proposed on a development chain`() throws {
        var parameters = Parameters.development
        try parameters.set("gov.spendSmallDelay", to: .integer(2 * Milliseconds.hour))
        #expect(parameters.validate() == [])
    }

    @Test func `whoever changes the rules of decisions needs the constitution`() {
        for id in ParameterID.allCases where id.name.hasPrefix("gov.") {
            // Only lowering the delay needs it, as `SuspensionTests` shows.
            #expect(
                id.definition.track == (id == .general(.committeeDelay) ? .people : .constitution))
        }
        #expect(ParameterID(name: "staking.unbonding")?.definition.track == .constitution)
        #expect(ParameterID(name: "consensus.blockInterval")?.definition.track == .protocol)
        #expect(ParameterID(name: "fees.priceFloor")?.definition.track == .parameter)
    }
}
