import API
import ArgumentParser
import Chain
import CommandSupport
import Terminal
import Texts

/// `althing query`: values of the whole chain.
package struct QueryCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "query", abstract: "Show the supply, the treasury, its report and upgrades.",
        subcommands: [
            Supply.self, Treasury.self, Report.self, Upgrade.self, Unlisted<Parameters>.self,
        ])

    package init() {}

    struct Supply: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "supply", abstract: "Show the supply of every asset.",
            discussion: "Example:\n  althing query supply")

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let list = try await options.client().list(Routes.supply, limit: 100)
            options.output.show(
                list: list, id: { "\($0.supply)" }, header: ["asset", "symbol", "supply"]
            ) { asset in
                [
                    "\(asset.asset)", printable(asset.symbol),
                    AmountText.print(asset.supply, unit: asset.symbol, decimals: asset.decimals),
                ]
            }
        }
    }

    struct Treasury: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "treasury", abstract: "Show the treasury's balances.",
            discussion: "Example:\n  althing query treasury")

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let (client, chain) = try await options.connect()
            let treasury = try await client.get(Routes.treasury)
            let address = printable(treasury.address)
            options.output.show(treasury, id: address) {
                [Line.field("address", address)]
                    + chain.texts(treasury.balances).map { Line.field("balance", $0) }
            }
        }
    }

    struct Parameters: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "params",
            abstract: "Show the governance-controlled parameters, or one with its bounds.",
            discussion: "Example:\n  althing gov params gov.spendSmallDelay")

        @Argument(help: "A single parameter (default: all).")
        var name: String?

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let client = try options.client()
            if let name {
                let chain = try await ChainInfo(client)
                let parameter = try await find(name, client, chain)
                options.output.show(parameter, id: printable(parameter.text)) {
                    // A parameter of a newer node has no id here.
                    let id = ParameterID(name: name)
                    let least = id.map { chain.shown(parameter.min.value, of: $0) }
                    let most = id.map { chain.shown(parameter.max.value, of: $0) }
                    let other = id.flatMap { chain.otherValue(of: $0) }
                    return [
                        .field("name", printable(parameter.name)),
                        .field("value", ParameterOverview.text(of: parameter.value)),
                        .field("meaning", printable(parameter.description ?? ""))
                            .verbose(if: parameter.description == nil),
                        .field("unit", printable(parameter.unit)).verbose,
                        .field("min", "\(least ?? JSON(sent: parameter.min).shown)"),
                        .field("max", "\(most ?? JSON(sent: parameter.max).shown)"),
                        .field("track", printable(parameter.track)),
                        .sentence(
                            "to propose a change, for example: "
                                + NextCommand.text(
                                    ["gov", "propose", "param", "\(name)=\(other ?? "VALUE")"],
                                    from: [NameBook(chain, home: options.home).signer ?? "NAME"])
                        ).hint,
                    ]
                }
                return
            }
            let list = try await client.list(Routes.parameters, limit: 10_000)
            if options.showsNames, !options.verbose, Console.isOutputTerminal {
                Console.write(ParameterOverview(parameters: list.map(\.value)).lines)
            } else {
                show(list)
            }
            guard options.showsNames else { return }
            let example = NextCommand.text(["gov", "params", "gov.textQuorum"])
            options.output.note([
                .sentence("for details, such as the text track's quorum: " + example).hint
            ])
        }

        private func show(_ list: [Answered<ParameterJSON>]) {
            options.output.show(
                list: list, id: { printable($0.name) },
                header: ["name", "value", "track"], verboseHeader: ["unit", "meaning"]
            ) { parameter in
                [
                    printable(parameter.name),
                    ParameterOverview.text(of: parameter.value),
                    printable(parameter.track), printable(parameter.unit),
                    printable(parameter.description ?? ""),
                ]
            }
        }

        private func find(_ name: String, _ client: Client, _ chain: ChainInfo) async throws
            -> Answered<ParameterJSON>
        {
            do {
                return try await client.get(Routes.parameter, name)
            } catch let error as CommandError where error.code == ProblemKind.parameterNotFound.code
            {
                let names = chain.listedParameters.map(\.name)
                let near =
                    nearest(to: name, in: names)
                    ?? names.first { $0.lowercased().contains(name.lowercased()) }
                let list = "`\(NextCommand.text(["gov", "params"]))` lists them all"
                throw CommandError(
                    error.code, "there is no parameter `\(printable(name))`",
                    hint: near.map { "did you mean `\(printable($0))`? \(list)" } ?? list,
                    exit: error.exit)
            }
        }
    }

    struct Upgrade: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "upgrade",
            abstract: "Show the protocol version and the validators' readiness for an upgrade.",
            discussion: "Example:\n  althing query upgrade")

        @OptionGroup var options: ClientOptions

        func run() async throws {
            let upgrade = try await options.client(needsFreshBlock: false).get(Routes.upgrade)
            options.output.show(upgrade, id: "\(upgrade.version)") {
                let now =
                    // The number counts upgrades, and a chain may have skipped a version.
                    Line.field(
                        "version",
                        "\(Revision(version: upgrade.version)?.name ?? "\(upgrade.number)")"
                            + " \(upgrade.version), since epoch \(upgrade.since)")
                guard let scheduled = upgrade.scheduled else {
                    return [now, .field("scheduled", "nothing")]
                }
                return [
                    now,
                    .field(
                        "scheduled",
                        "\(printable(scheduled.name)) \(scheduled.version), by proposal "
                            + "\(scheduled.proposal)"),
                    .field(
                        "window",
                        "\(scheduled.window), now "
                            + "\(upgrade.epoch), postponed \(scheduled.postponements) of "
                            + "\(scheduled.postponementsMax) times"),
                    .field("ready", "\(scheduled.share) of the voting power; 80% is required"),
                    .field(
                        "this node",
                        (scheduled.known
                            ? "supports the version"
                            : "does not support the version and will stop voting")),
                ]
                    + scheduled.seats.map { seat in
                        Line.cells("seat \(seat.seat)", [seat.moniker ?? "-", seat.readiness])
                    }
            }
        }
    }
}

extension ChainInfo {
    fileprivate func shown(_ value: ParameterValue, of id: ParameterID) -> String {
        ParameterOverview.percentage(value, of: id) ?? text(value, of: id)
    }

    /// What no decision may go beyond.
    func bounds(of id: ParameterID) -> (least: ParameterValue, most: ParameterValue) {
        parameters.bounds(of: id, revision, decimals: decimals)
            .values(isDevelopment: parameters.rulesKind == .development)
    }

    /// The parameters that these decisions set to what they are already.
    func unchanged(by decisions: [Decision]) -> [ParameterID] {
        decisions.compactMap { decision in
            guard case .setParameter(let change) = decision,
                let id = ParameterID(name: change.name),
                change.value.isSame(as: parameters[id])
            else { return nil }
            return id
        }
    }

    /// A value that a decision could give a parameter and that is not its present one, as people
    /// write it.
    func otherValue(of id: ParameterID) -> String? {
        // An example needs no exact limits, so the supply is not fetched.
        let supply = Amount(.max)
        let (least, most) = parameters.voteBounds(of: id, supply: supply, decimals: decimals)
            .values(isDevelopment: parameters.rulesKind == .development)
        let now = parameters[id]
        let candidates: [ParameterValue]
        switch now {
        case .integer(let number):
            candidates = [
                .integer(number.advanced(clampingBy: number)), least, most, .integer(number / 2),
            ]
        case .ratio(let numerator, let denominator):
            let more = ParameterValue.ratio(
                numerator: numerator < .max ? numerator + 1 : numerator, denominator: denominator)
            candidates = [more, least, most]
        }
        let other = candidates.first { value in
            var changed = parameters
            return !value.isSame(as: now) && (try? changed.set(id, to: value)) != nil
                && parameters.problem(changingTo: changed, supply: supply, decimals: decimals)
                    == nil
        }
        return other.map { shown($0, of: id).replacing(" ", with: "").lowercased() }
    }
}

extension ParameterValue {
    /// Whether both mean the same: a half is two quarters.
    func isSame(as other: ParameterValue) -> Bool {
        guard case .ratio(let n, let d) = self, case .ratio(let m, let e) = other else {
            return self == other
        }
        return UInt64(n) * UInt64(e) == UInt64(m) * UInt64(d)
    }

    /// Whether it is less; a whole number and a ratio have no order.
    func isBelow(_ other: ParameterValue) -> Bool {
        switch (self, other) {
        case (.integer(let number), .integer(let other)): number < other
        case (.ratio(let n, let d), .ratio(let m, let e)):
            UInt64(n) * UInt64(e) < UInt64(m) * UInt64(d)
        case (.integer, .ratio), (.ratio, .integer): false
        }
    }
}
