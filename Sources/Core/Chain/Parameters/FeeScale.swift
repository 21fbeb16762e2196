/// The default gas price and byte deposit in base units, for a native asset's decimals.
struct FeeScale {
    /// Base units per token, as a power of ten.
    private let exponent: Int

    init(decimals: UInt8) {
        exponent = Int(min(decimals, Asset.decimalsMax))
    }

    var token: UInt64 { UInt64(Self.power(exponent)) }
    /// A billionth of a token per gas.
    var priceFloor: Ratio { Self.ratio(exponent - 9) }
    /// A ten-thousandth of a token, or one base unit if that is more.
    var byteDeposit: UInt64 { UInt64(Self.power(exponent - 4)) }

    /// A hundredth to a hundred times the default. A development chain may have no fees.
    func priceFloorBounds(on kind: ChainKind) -> ParameterBounds {
        .ratio(
            kind == .development ? Ratio(0, 1) : Self.ratio(exponent - 11), Self.ratio(exponent - 7)
        )
    }

    func byteDepositBounds(_ revision: Revision) -> ParameterBounds {
        let most =
            revision.keepsModulesUsable ? 100 * byteDeposit : UInt64(Self.power(exponent + 3))
        return .integer(UInt64(Self.power(exponent - 6))...most, developmentMinimum: 0)
    }

    private static func ratio(_ exponent: Int) -> Ratio { Ratio(power(exponent), power(-exponent)) }

    /// Clamped to 1...10⁹: ratios have 32 bits, and sums of byte deposits rely on that limit.
    private static func power(_ exponent: Int) -> UInt32 {
        (0..<min(max(exponent, 0), 9)).reduce(1) { product, _ in 10 * product }
    }
}

extension Parameters {
    /// A parameter's hard bounds on this chain.
    public func bounds(of id: ParameterID, _ revision: Revision, decimals: UInt8) -> ParameterBounds
    {
        guard revision.boundsCosts else { return id.definition.bounds }
        if id == .general(.committeeDelay), revision.requiresCommitteeDelay,
            case .integer(let range, let developmentMinimum) = id.definition.bounds
        {
            let raised = Self.committeeDelayMin...range.upperBound
            return .integer(raised, developmentMinimum: developmentMinimum)
        }
        let scale = FeeScale(decimals: decimals)
        if id == .general(.priceFloor) { return scale.priceFloorBounds(on: rulesKind) }
        return id == .general(.byteDeposit)
            ? scale.byteDepositBounds(revision) : id.definition.bounds
    }
}
