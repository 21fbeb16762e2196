import Chain

// The arithmetic of <doc:Staking#Counted-stake-of-a-position>. Activations and slashes apply the
// same linear function to every share of a pool. The index follows one baseline share, and every
// difference from that baseline shrinks by a common factor, so no position needs to be visited.
// All rounding goes against the position, so that it takes nothing from the others.
extension ActivationIndex {
    /// The counted stake of `held` pool shares.
    func counted(of held: UInt128, since checkpoint: ActivationCheckpoint?) -> UInt64 {
        let baseline = baseline(of: held)
        guard let checkpoint else { return baseline }
        let scaled = checkpoint.offset < 0 ? scaledUp : scaledDown
        let halvings = decay.halvings - min(decay.halvings, checkpoint.decay.halvings)
        guard halvings < UInt128.bitWidth else { return baseline }
        var offset = UInt128(checkpoint.offset.magnitude)
        offset = scaled(offset, UInt128(decay.mantissa), UInt128(checkpoint.decay.mantissa)) ?? 0
        offset = scaled(offset, 1, 1 << halvings) ?? 0
        offset = scaled(offset, min(held, checkpoint.shares), checkpoint.shares) ?? 0
        return UInt64(
            clamping: Int128(baseline) + Int128(checkpoint.offset.signum()) * Int128(offset))
    }

    func checkpoint(counting stake: UInt64, of held: UInt128) -> ActivationCheckpoint {
        let baseline = UInt64(clamping: scaledUp(held, UInt128(counted), by: shares) ?? 0)
        return ActivationCheckpoint(
            offset: Int64(clamping: Int128(stake) - Int128(baseline)), shares: held, decay: decay)
    }

    /// Activates the fraction `gained / waiting` of every position's waiting stake.
    mutating func activate(_ gained: UInt64, of waiting: UInt64, in pool: ValidatorPool) {
        rebase(to: pool)
        counted += multiplyDividingDown(pool.tokens - counted, gained, by: waiting) ?? 0
        decay.multiply(by: waiting - gained, over: waiting)
    }

    /// Lowers every position's counted stake in proportion to a slash of the pool.
    mutating func slash(_ pool: ValidatorPool, to rest: UInt64) {
        rebase(to: pool)
        counted = multiplyDividingDown(counted, rest, by: pool.tokens) ?? 0
        decay.multiply(by: rest, over: pool.tokens)
    }

    /// States the baseline for the whole pool, so that rounding it costs the pool one unit at most.
    private mutating func rebase(to pool: ValidatorPool) {
        (counted, shares) = (min(pool.tokens, baseline(of: pool.stake.shares)), pool.stake.shares)
    }

    private func baseline(of held: UInt128) -> UInt64 {
        UInt64(clamping: scaledDown(held, UInt128(counted), by: shares) ?? 0)
    }
}

extension DecayFactor {
    /// Multiplies by a fraction of at most 1. Zero becomes 128 halvings, which erase any amount.
    fileprivate mutating func multiply(by numerator: UInt64, over denominator: UInt64) {
        let product =
            scaledDown(UInt128(mantissa) << 64, UInt128(numerator), by: UInt128(denominator)) ?? 0
        let shift = product.leadingZeroBitCount
        mantissa = max(Self.mantissaMin, UInt64((product << shift) >> 64))
        halvings += UInt64(shift)
    }
}
