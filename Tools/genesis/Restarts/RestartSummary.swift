import Chain
import Cryptography
import Terminal
import Texts

extension Genesis {
    /// What a restart changes, for everyone who decides whether to follow it. The lines omit the
    /// new genesis hash, which must come from an independent source.
    package var restartSummary: [Line] {
        guard let old = continuation else { return [] }
        let lost = old.terms?.lostSeats ?? []
        func power(_ seats: [Continuation.Seat]) -> UInt64 {
            seats.reduce(Amount.zero) { $0.advanced(by: $1.validator.power) }.value
        }
        func names(_ seats: [Continuation.Seat], of total: UInt64) -> String {
            seats.map {
                "\(printable($0.moniker)) \(PercentText.print($0.validator.power, of: total))"
            }.joined(separator: ", ")
        }
        let tolerance = FaultTolerance(powers: old.seats.map(\.validator.power))
        var lines = [
            Line.field("validators", "\(names(old.seats, of: power(old.seats))); \(tolerance)")
        ]
        if let terms = old.terms {
            let total = Amount(power(old.seats + lost)).advanced(by: terms.deactivatedPower).value
            lines.append(
                .field(
                    "power kept",
                    "\(PercentText.print(power(old.seats), of: total))"
                        + (lost.isEmpty ? "" : ", without " + names(lost, of: total))))
        }
        lines += old.absent.map { Line.field("excludes", "\($0.text(prefix: prefix))") }
        if old.terms?.deactivatesMovedStake == true {
            lines.append(
                .field(
                    "deactivates",
                    "stake that has just left the removed validators; release 0.5 "
                        + "cannot follow")
            )
        }
        return lines + (old.terms?.amendments ?? []).map(summary)
    }

    package func summary(of amendment: Amendment) -> Line {
        switch amendment {
        case .retire(let account): return .field("retires", account.text(prefix: prefix))
        case .replaceKey(let signed):
            let key = signed.transaction.replacement?.key.key.hex ?? ""
            return .field("new key", "\(signed.transaction.sender.text(prefix: prefix)): \(key)")
        case .pause(let pause):
            // Only a development chain's clock runs during the outage.
            let end =
                kind == .development
                ? TimeText.print(time.advanced(by: pause.duration))
                : "\(DurationText.print(pause.duration)) after the first new block"
            return .field("pauses", "\(pause.module.name), until \(end)")
        case .cancel(let id): return .field("cancels", "proposal \(id)")
        }
    }
}
