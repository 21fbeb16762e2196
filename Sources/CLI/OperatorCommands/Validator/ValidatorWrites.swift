import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Foundation
import GenesisTool
import KeyTool
import Node
import Terminal
import Texts

extension ValidatorCommand {
    struct Create: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "create",
            abstract: "Register a validator with a node's keys.",
            discussion: """
                Sync the node first (`althing init`, `althing node start`). A consensus key is \
                generated if the node has none. Never copy a running validator's home: two nodes \
                with the same consensus key double-sign and are slashed. If the operator key is on \
                another machine, use `validator prove` on the node's machine.

                Examples:
                  althing validator create --node-home ~/v5 --self-bond 1000alt --from olga
                  althing validator create --proof proof.json --self-bond 1000alt --from olga
                """)

        @OptionGroup var node: NodeHomeOptions

        @Option(help: "The operator's self-bond, like 1000alt.")
        var selfBond: String

        @Option(help: "The commission rate on rewards.")
        var commission = "5%"

        @OptionGroup var profile: ProfileOptions
        @OptionGroup var options: WriteOptions

        func run() async throws {
            try options.refuseCommittee()
            let desk = try await StakeDesk(options, isForOne: true)
            let chain = desk.chain
            let bond = try chain.amount(selfBond, "--self-bond")
            let rate = try PercentText.basisPoints(commission, "--commission")
            guard let name = desk.builder.senders.first else { return }
            let account = try desk.builder.account(of: name)
            let proof = try proof(account, chain)
            let draft = ValidatorDraft(
                consensusKey: proof.key, profile: proof.profile, commission: rate, selfBond: bond)
            let moniker = printable(draft.profile.moniker)
            try await desk.send(
                .createValidator(draft),
                summary: "create the validator \(moniker), operated by \(name)",
                effects: effects(draft, desk))
            guard options.sends, options.wait == .final else { return }
            try await report(account, desk)
        }

        private func proof(_ account: Address, _ chain: ChainInfo) throws -> ValidatorProof {
            guard let proof = try node.proofFile(for: account, chain) else {
                let home = node.home(options)
                let key = try home.provenKey(
                    for: account, on: chain.chainID, rotates: false, makesMissing: !options.dryRun)
                return ValidatorProof(key: key, profile: try profile.profile(of: home))
            }
            return ValidatorProof(key: proof.key, profile: try profile.changed(proof.profile))
        }

        private func effects(_ draft: ValidatorDraft, _ desk: StakeDesk) -> [Line] {
            let chain = desk.chain
            let endpoint = draft.profile.endpoint
            return [
                .field("node", "\(node.place(options))"),
                .field("key", "\(draft.consensusKey.key), the validator's consensus key"),
                .field(
                    "endpoint",
                    (endpoint.isEmpty ? "none: peers cannot dial it (--endpoint)" : endpoint)),
                .field("commission", PercentText.print(basisPoints: draft.commission)),
                .field(
                    "self-bond",
                    "\(chain.text(draft.selfBond)) from your balance; unbonding takes "
                        + "\(DurationText.print(chain.parameters.unbonding))"),
                desk.elected,
                .field(
                    "then",
                    "keep the node running. Missing over half an epoch jails the "
                        + "validator; double-signing slashes you and your delegators"),
            ]
        }

        private func report(_ account: Address, _ desk: StakeDesk) async throws {
            let address = desk.chain.text(account)
            let validator = try await desk.builder.client.get(Routes.validator, address)
            if options.client.quiet { return }
            guard let seat = validator.forecastSeat else {
                Console.note(
                    "it would not be elected now: other validators have more stake, or its weight "
                        + "is 0")
                return
            }
            Console.note(
                "it would be elected now, with a voting power of \(desk.chain.text(seat.power)) "
                    + "in epoch \(seat.epoch); see: "
                    + NextCommand.text(["validator", "status", address])
            )
        }
    }

    struct Edit: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "edit",
            abstract: "Change a validator's description, endpoint or commission.",
            discussion: """
                A commission decrease applies immediately. An increase takes a week, and is \
                limited to one percentage point at a time.

                Example:
                  althing validator edit --website https://olga.example --commission 4% \\
                    --from olga
                """)

        @Option(help: "The display name.")
        var moniker: String?

        @Option(help: "The public peer address, host:port; an empty value hides it.")
        var endpoint: String?

        @Option(help: "The validator's website.")
        var website: String?

        @Option(help: "The operator's contact details.")
        var contact: String?

        @Option(help: "The commission rate on rewards, like 4%.")
        var commission: String?

        @Option(help: "Use the network key from this node home.")
        var networkHome: String?

        @OptionGroup var options: WriteOptions

        func run() async throws {
            try EndpointText.check(endpoint ?? "", "--endpoint")
            let desk = try await StakeDesk(options, isForOne: true)
            let own = try desk.ownValidator()
            var profile = ValidatorProfile(
                networkKey: own.networkKey, endpoint: own.endpoint, moniker: own.moniker,
                website: own.website, contact: own.contact)
            var lines: [Line] = []
            func set(_ name: String, _ old: inout String, to new: String?) {
                guard let new, new != old else { return }
                lines.append(.field(name, "\(printable(old)) → \(printable(new))"))
                old = new
            }
            let before = profile
            set("moniker", &profile.moniker, to: moniker)
            set("endpoint", &profile.endpoint, to: endpoint)
            set("website", &profile.website, to: website)
            set("contact", &profile.contact, to: contact)
            if let networkHome {
                profile.networkKey = try NodeHome(networkHome).validatorNetworkKey()
                lines.append(.field("network key", "→ \(profile.networkKey)"))
            }
            let rate = try commission.map { try PercentText.basisPoints($0, "--commission") }
            if let rate {
                lines.append(
                    .field(
                        "commission",
                        "\(PercentText.print(basisPoints: own.commission)) → "
                            + PercentText.print(basisPoints: rate)
                            + (rate > own.commission
                                ? ", a week from now at the earliest" : ", immediately")))
            }
            let edit = ValidatorEdit(
                profile: profile == before ? nil : profile, commission: rate)
            try await desk.send(
                .editValidator(edit), summary: "edit the validator \(printable(own.moniker))",
                effects: lines)
        }
    }

    struct Unjail: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "unjail", abstract: "Unjail a validator after its jail period.",
            discussion: "Example:\n  althing validator unjail --from olga")

        @OptionGroup var options: WriteOptions

        func run() async throws {
            let desk = try await StakeDesk(options)
            try await desk.send(
                .unjail, summary: "unjail the validator operated by \(try options.from())",
                effects: [
                    desk.elected,
                    .field(
                        "first",
                        "make sure that the node is running and in sync: the next jail "
                            + "term is longer"),
                ])
        }
    }

    struct Leave: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "leave",
            abstract: "Retire a validator permanently and unbond its self-bond.",
            discussion: "Example:\n  althing validator leave --from olga")

        @OptionGroup var options: WriteOptions

        func run() async throws {
            let desk = try await StakeDesk(options, isForOne: true)
            let own = try desk.ownValidator()
            let last = desk.staking.epoch.advanced(by: 1)
            try await desk.send(
                .leave, summary: "retire the validator \(printable(own.moniker))",
                effects: Leave.warnings(own, among: desk.book.validators.map(\.value)) + [
                    Line.field(
                        "node",
                        "keep it running: it may stay in the validator set until epoch "
                            + "\(last) ends"),
                    .field(
                        "self-bond",
                        "\(desk.chain.text(own.selfBond)) are paid "
                            + WhenText.print(desk.staking.exit.free)),
                    .field(
                        "delegators",
                        "keep their stake but earn no more rewards; they can undelegate "
                            + "or redelegate"),
                    .field("to return", "create a new validator after all stake has left this one"),
                ])
        }

        /// Nobody else can make blocks where no other validator would be elected.
        static func warnings(
            _ own: ValidatorJSON, among validators: [ValidatorJSON]
        ) -> [Line] {
            let hasOther = validators.contains {
                $0.operator != own.operator && $0.status != .leaving && $0.forecastSeat != nil
            }
            return hasOther
                ? []
                : [
                    .warning(
                        "this is the only validator: until another is elected, the chain "
                            + "halts whenever its node stops")
                ]
        }
    }
}

/// What a new validator says of itself; what is not given comes from the node's settings.
struct ProfileOptions: ParsableArguments {
    @Option(help: "The display name (default: the node's moniker).")
    var moniker: String?

    @Option(help: "The public peer address, host:port (default: the listen address).")
    var endpoint: String?

    @Option(help: "The validator's website.")
    var website: String?

    @Option(help: "The operator's contact details.")
    var contact: String?

    /// A profile with what the flags say instead.
    func changed(_ profile: ValidatorProfile) throws -> ValidatorProfile {
        try EndpointText.check(endpoint ?? "", "--endpoint")
        return ValidatorProfile(
            networkKey: profile.networkKey, endpoint: endpoint ?? profile.endpoint,
            moniker: moniker ?? profile.moniker, website: website ?? profile.website,
            contact: contact ?? profile.contact)
    }

    func profile(of home: NodeHome, on chain: ChainID? = nil) throws -> ValidatorProfile {
        let networkKey = try home.validatorNetworkKey(on: chain)
        let settings = try NodeSettings.load(home.configuration, environment: [:])
        // Where it listens says nothing if that is everywhere, or a port yet to be chosen.
        let listens = settings.listen
        let isTold = !["0.0.0.0", "::", "[::]"].contains(listens.host) && listens.port != 0
        return try changed(
            ValidatorProfile(
                networkKey: networkKey, endpoint: isTold ? listens.description : "",
                moniker: settings.moniker))
    }
}
