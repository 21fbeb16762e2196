import API
import ArgumentParser
import Chain
import CommandSupport
import Terminal

/// `althing validator`: who makes blocks.
package struct ValidatorCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "validator", abstract: "List, create and manage validators.",
        subcommands: [
            List.self, Create.self, Prove.self, Status.self, Edit.self, Unjail.self, RotateKey.self,
            SwitchKey.self, Export.self, Import.self, Resume.self, Leave.self,
        ])

    package init() {}

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List validators with their share of the voting power.",
            discussion: """
                With --verbose, the `next` power is already fixed, and `projected` shows the \
                result of an election held now.

                Example:
                  althing validator list
                """)

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect(needsFreshBlock: false)
            var list = try await ValidatorBook(client, chain, home: options.home).validators
            if options.showsNames { list.sort { $0.moniker < $1.moniker } }
            list.sort {
                ($0.seat?.power ?? .zero, $0.bonded) > ($1.seat?.power ?? .zero, $1.bonded)
            }
            var upgrade: UpgradeJSON.Scheduled?
            if options.format == .table {
                if !options.quiet { try await note(list.map(\.value), client, chain) }
                upgrade = try await scheduled(client)
            }
            // Before protocol version 4, two validators could have the same moniker.
            let isAmbiguous = Set(list.map(\.moniker.skeleton)).count < list.count
            let header =
                ["moniker", "status", "share", "bonded", "commission", "uptime"]
                + (upgrade == nil ? [] : ["upgrade"])
            options.output.show(
                list: list, id: { printable($0.operator) },
                header: header + (isAmbiguous ? ["operator"] : []),
                verboseHeader: (isAmbiguous ? [] : ["operator"]) + ["power", "next", "projected"]
            ) { validator in
                let view = ValidatorLine(validator: validator.value, chain: chain)
                let share = validator.seat.map { $0.share + view.capMark($0) } ?? "-"
                return [
                    printable(validator.moniker), view.status, share,
                    options.output.rounded(chain.text(validator.bonded)), view.commission,
                    view.uptime,
                ] + (upgrade.map { [readiness(validator.seat, $0)] } ?? []) + [
                    printable(validator.operator), view.power(validator.seat),
                    view.power(validator.nextSeat), view.power(validator.forecastSeat),
                ]
            }
            guard options.showsNames, !options.verbose,
                list.contains(where: { $0.seat?.share != $0.forecastSeat?.share })
            else { return }
            Console.note("New stake counts after a later election; --verbose shows the projection.")
        }

        /// Says how the chain stands, and who has much of the power.
        private func note(
            _ list: [ValidatorJSON], _ client: Client, _ chain: ChainInfo
        ) async throws {
            if let standstill = try await client.unverified(Routes.status).marked.standstill {
                Console.note([.text("the chain has stalled: \(printable(standstill.message))")])
            }
            if options.verbose { try await noteStaking(client, chain) }
            for validator in list where list.count > 1 {
                guard let seat = validator.seat else { continue }
                let power = 3 * UInt128(seat.power.value)
                let total = UInt128(seat.totalPower.value)
                guard power >= total else { continue }
                let share = "\(printable(validator.moniker)) has \(seat.share) of the voting power"
                let ability = power > 2 * total ? "finalize blocks" : "halt the chain"
                Console.note([.text("\(share): it alone can \(ability)")])
            }
        }

        private func noteStaking(_ client: Client, _ chain: ChainInfo) async throws {
            let staking = try await client.get(Routes.staking)
            let election = staking.nextElection
            Console.note(
                "epoch \(staking.epoch); the validator set for epoch \(election.epoch) is elected "
                    + "at height \(election.height), \(WhenText.print(election.expected))")
            let bonded = PercentText.print(staking.bonded.value, of: staking.supply.value)
            var points = staking.inflationRate.value / 100_000_000
            // The stored rate lacks the yield cap until the first epoch ends.
            if chain.revision.capsStakingYield {
                let yield = chain.parameters.yieldMax
                let share = multiplyDividingDown(
                    staking.bonded.value, 10_000, by: max(1, staking.supply.value))
                let cap = multiplyDividingDown(
                    share ?? 10_000, UInt64(yield.numerator), by: UInt64(yield.denominator))
                points = min(points, cap ?? points)
            }
            let rate = PercentText.print(basisPoints: points)
            Console.note(
                "\(chain.text(staking.bonded)) are bonded, \(bonded) of the supply; "
                    + "inflation \(rate) a year")
        }

        /// The upgrade that waits for validators, if there is one.
        private func scheduled(_ client: Client) async throws -> UpgradeJSON.Scheduled? {
            guard let upgrade = try await client.get(Routes.upgrade).scheduled else { return nil }
            options.output.note(
                "the upgrade to \(printable(upgrade.name)) is scheduled for \(upgrade.window); "
                    + "\(upgrade.share) of the voting power is ready, and 80% is required")
            return upgrade
        }

        /// Whether the last block of a seat said that it knows the version.
        private func readiness(
            _ seat: ValidatorJSON.Seat?, _ upgrade: UpgradeJSON.Scheduled
        ) -> String {
            guard let seat = upgrade.seats.first(where: { $0.seat == seat?.index }) else {
                return "-"
            }
            return seat.readiness
        }
    }

    struct Status: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "status",
            abstract: "Show a validator's set membership, stake and offences.",
            discussion: """
                Examples:
                  althing validator status              # of the node that is asked
                  althing validator status validator2   # by moniker, operator, key or seat
                """)

        @Argument(help: "A moniker, operator address, consensus key or validator set index.")
        var validator: String?

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect(needsFreshBlock: false)
            let validator = try await find(client, chain)
            let line = ValidatorLine(validator: validator.value, chain: chain)
            options.output.show(validator, id: printable(validator.operator)) {
                let names = NameBook(chain, home: options.home)
                let signer = names.signer(of: validator.operator.text).map { [$0] }
                return line.lines(unjail: NextCommand.text(["validator", "unjail"], from: signer))
            }
        }

        private func find(
            _ client: Client, _ chain: ChainInfo
        ) async throws -> Answered<ValidatorJSON> {
            if let validator {
                return try await ValidatorBook(client, chain, home: options.home).find(validator)
            }
            guard let own = try await client.unverified(Routes.status).marked.validator.publicKey
            else {
                throw CommandError(
                    "validator.none", "the queried node is not a validator",
                    hint: NextCommand.text(["validator", "list"]), exit: .notFound)
            }
            return try await client.get(Routes.validator, own)
        }
    }
}

/// A validator as people read it.
struct ValidatorLine {
    let validator: ValidatorJSON
    let chain: ChainInfo

    func power(_ seat: ValidatorJSON.Seat?) -> String {
        guard let seat else { return "-" }
        return chain.text(seat.power) + capMark(seat)
    }

    func capMark(_ seat: ValidatorJSON.Seat) -> String { seat.power == cap ? " (capped)" : "" }

    /// The power that a validator cannot get beyond with all its stake; nil if all of it counts, or
    /// will when its time has come.
    private var cap: Amount? {
        let weight = validator.weight
        let isCounting = validator.counted.map { $0 < weight } ?? false
        let most = isCounting ? weight : min(weight, validator.forecastSeat?.power ?? weight)
        return most < validator.bonded ? most : nil
    }

    var commission: String {
        ([validator.commission] + [validator.rise?.commission].compactMap(\.self))
            .map { PercentText.print(basisPoints: $0) }.joined(separator: " → ")
    }

    /// Of this epoch and the one before together: an epoch that has just begun tells little.
    var uptime: String {
        let parts = [validator.lastUptime, validator.uptime].compactMap(\.self)
        let done = parts.reduce(0) { $0 + $1.done.value }
        let expected = parts.reduce(0) { $0 + $1.expected.value }
        return PercentText.print(min(done, expected), of: expected)
    }

    private var uptimes: [Line] {
        [validator.uptime, validator.lastUptime].compactMap(\.self).map { part in
            let share = PercentText.print(part.done.value, of: part.expected.value)
            return .field(
                "uptime",
                "\(share) in epoch \(part.epoch): voted for \(part.votes.value) of "
                    + "\(part.blocks.value) blocks, led \(part.led.value) of "
                    + "\(part.slots.value) views"
            )
        }
    }

    var status: String {
        guard let jail = validator.jail else { return printable(validator.status) }
        // A restart jails with the reason `downtime`, but records no offence.
        let isExcluded = jail.reason.text == "downtime" && validator.downtimes.isEmpty
        let cause = isExcluded ? "chain restart" : printable(jail.reason)
        return "\(printable(validator.status)) (\(cause), until \(WhenText.time(jail.until)))"
    }

    /// - Parameter unjail: the command, with this user's options.
    func lines(unjail: String) -> [Line] {
        var lines: [Line] = [
            .title("validator \(printable(validator.moniker))"),
            .field("operator", printable(validator.operator)),
            .field("key", "\(validator.publicKey)"),
            .field("status", "\(status)"),
        ]
        if let absence = validator.absence {
            lines.append(.field("elected", "no: \(printable(absence.message))"))
            if let advice = absence.advice {
                lines.append(
                    .field(
                        "next",
                        printable(advice).replacing("althing validator unjail", with: unjail)
                    ).hint)
            }
        }
        lines += [
            Line.field("bonded", chain.text(validator.bonded)),
            .field("self-bond", chain.text(validator.selfBond)),
            .field("commission", "\(commission)"),
        ]
        if let cap {
            lines.append(
                .field(
                    "capped",
                    "voting power is limited to \(chain.text(cap)): "
                        + (cap == validator.weight
                            ? "what the self-bond allows" : "the maximum share for one validator")))
        }
        if let counted = validator.counted, counted < validator.weight {
            lines.append(
                .field(
                    "active",
                    "\(chain.text(counted)) so far: new stake adds at most 10% to the "
                        + "total voting power per day"))
        }
        if let rise = validator.rise {
            lines.append(
                .more("from the first epoch boundary after " + WhenText.time(rise.notBefore)))
        }
        for (name, value) in [
            ("endpoint", validator.endpoint), ("website", validator.website),
            ("contact", validator.contact),
        ] where !value.isEmpty {
            lines.append(.field(name, printable(value)))
        }
        lines.append(.field("seat", text(validator.seat)))
        lines.append(.field("next seat", text(validator.nextSeat)))
        lines.append(.field("forecast", text(validator.forecastSeat)))
        lines += uptimes
        lines += validator.downtimes.map {
            Line.field("downtime", "detected at \(WhenText.time($0))")
        }
        return lines + offences
    }

    private func text(_ seat: ValidatorJSON.Seat?) -> String {
        guard let seat else { return "none" }
        let other = seat.publicKey == validator.publicKey ? "" : ", with its previous key"
        return "\(seat.index) in epoch \(seat.epoch), power \(power(seat)) (\(seat.share))\(other)"
    }

    private var offences: [Line] {
        guard !validator.offences.isEmpty else { return [.field("offences", "none").verbose] }
        return validator.offences.map { offence in
            Line.field(
                "offence",
                "\(offence.votes.map(printable).joined(separator: " and ")) in view "
                    + "\(offence.view) of epoch \(offence.epoch), proven in block "
                    + "\(offence.height) at "
                    + printable(offence.time))
        }
    }
}
