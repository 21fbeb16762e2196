import API
import AlthingClient
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import GenesisTool
import KeyTool
import Ledger
import Terminal

extension InviteCommand {
    struct Accept: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "accept", abstract: "Accept an invitation, and optionally stake it.",
            discussion: """
                The link is read from a prompt, standard input or --link-file, which keeps it out \
                of the process list. The invitation pays the fee.

                Example:
                  althing invite accept --link-file link.txt --validator validator1 --from erin
                """)

        @Option(help: "Create a key with this name, instead of using the account in --from.")
        var name: String?

        @Option(help: "Publish this name in your profile, for other members to see.")
        var displayName: String?

        @Option(help: "Stake with this validator, except a reserve for fees and a deposit.")
        var validator: String?

        @Option(help: "Let this account vote for you whenever you do not.")
        var representative: String?

        @Option(help: "A file with the link.")
        var linkFile: String?

        @Option(help: "The new genesis hash, if the chain was restarted after you got the link.")
        var genesisHash: String?

        @OptionGroup var options: WriteOptions

        func validate() throws {
            // An unsigned file would lack the signature of the link's key.
            guard options.file == options.save, options.feePayer == nil else {
                throw ValidationError("an invitation cannot use --write-to or --fee-payer")
            }
            guard name == nil || options.sender == nil && !options.dryRun else {
                throw ValidationError("--name cannot be used with --from or --dry-run")
            }
        }

        func run() async throws {
            try options.refuseCommittee()
            if let name { try Keystore.check(name: name) }
            options.sender = name ?? options.sender
            guard (try? options.from()) != nil else {
                throw ValidationError("pass --name to create an account, or --from to use yours")
            }
            let link = try readLink()
            let restart = try await options.client.restart(of: link.genesisHash)
            if let restart { try options.client.follow(restart, confirmedBy: genesisHash) }
            let hash = restart?.hash ?? link.genesisHash
            guard try await options.client.pinFirstChain(hash) else {
                throw Self.wrongChain(link, try await ChainInfo(options.client.unverifiedClient()))
            }
            let desk = try await StakeDesk(options, isForOne: true)
            let (builder, chain) = (desk.builder, desk.chain)
            guard chain.genesisHash == hash else { throw Self.wrongChain(link, chain) }
            let invitation = try await builder.client.get(Routes.invitation, link.funder, link.key)
                .value
            var actions: [Action] = [.community(.acceptInvitation(invitation.id))]
            var effects = [Line.field("stake", "none; you need stake to vote (--validator)")]
            if let validator {
                let target = try await desk.validator(validator)
                let stake = Self.stake(of: invitation.amount, chain.parameters)
                let reserve = invitation.amount.lowered(by: stake.value)
                actions.append(
                    .staking(
                        .delegate(validator: try chain.address(target.operator), amount: stake)))
                effects =
                    [
                        Line.field("stake", "\(chain.text(stake)) with \(desk.book.title(target))"),
                        .field(
                            "keep",
                            "about \(chain.text(reserve)) "
                                + "for fees, comments and proposal deposits"),
                    ]
                    + desk.effects(ofStakeTo: target)
            }
            let delegate = try representative.map(builder.address(named:))
            let shown = [invitation.funder.text, delegate.map { chain.text($0) }]
            let names = await options.client.names(in: shown, builder.client, chain)
            if let account = delegate {
                let list = [Representative(account: account, weight: 10_000)]
                actions += TopicGroup.allCases.map {
                    .representation(RepresentationAction(group: $0, representatives: list))
                }
                effects.append(.field("represented", "by \(names.long(chain.text(account)))"))
            }
            if let displayName {
                actions.insert(try await profile(named: displayName, builder), at: 1)
                effects.append(.field("public name", printable(displayName)))
            }
            let isFromGenesis = invitation.funder.text == chain.text(ModuleID.treasury.address)
            let summary =
                "accept invitation \(invitation.id): \(chain.text(invitation.amount)) from "
                + (isFromGenesis ? "the community" : names.long(invitation.funder.text))
            try openKeys(for: link, builder)
            builder.planner.invitation = invitation
            do {
                try await desk.send(actions, summary: summary, effects: effects)
            } catch let error as CommandError {
                throw addingAdvice(to: error)
            }
        }

        private static func wrongChain(_ link: InvitationLink, _ chain: ChainInfo) -> CommandError {
            CommandError(
                "tx.wrong_chain", "the invitation is for a different chain",
                hint: wrongChainHint(for: link, chain), exit: .refused)
        }

        private func openKeys(for link: InvitationLink, _ builder: TransactionBuilder) throws {
            // A key from an earlier attempt is used again.
            if let name, try !builder.keystore.names().contains(name) {
                let key = SoftwareSigner(
                    try builder.keystore.generate(name, password: options.password))
                builder.openKeys[key.key] = key
            }
            builder.openKeys[.ed25519(link.key)] = SoftwareSigner(SigningKey(seed: link.secret))
        }

        /// A new member has just written down a recovery phrase, and must know that it is valid.
        private func addingAdvice(to error: CommandError) -> CommandError {
            var hints = error.hint.map { [$0] } ?? []
            if error.code == "gov.paused", error.message.contains(PausableModule.staking.name) {
                hints = ["to join now, omit --validator, and stake after the pause"]
            }
            if let name {
                hints.append("your key `\(name)` was kept, and the same --name uses it again")
            }
            let hint = hints.isEmpty ? nil : hints.joined(separator: "\nhint: ")
            return CommandError(error.code, error.message, hint: hint, exit: error.exit)
        }

        private static func wrongChainHint(for link: InvitationLink, _ chain: ChainInfo) -> String {
            let node = "pass --node \(link.page == "/" ? "URL" : printable(link.page))"
            guard link.funder == chain.text(ModuleID.treasury.address) else { return node }
            return node + ", or ask the sender for a link with the final genesis hash"
        }

        /// Keeps the deposit of an ordinary proposal, 100 comments and the fees for several hundred
        /// votes liquid. Only the fees may exceed a quarter of the amount. The web app has the same
        /// rule.
        static func stake(of amount: Amount, _ parameters: Parameters) -> Amount {
            let fees =
                Fees.minimumFee(gasLimit: 100_000_000, floor: parameters.priceFloor)?.value ?? .max
            let comments = 100 * UInt128(CommentPost.charge(forBytes: 1, parameters).value)
            let tracks: [Track] = [.text, .spendSmall, .spendMedium, .people]
            let factor = tracks.map { parameters.row($0).deposit }.max() ?? 1
            let deposit = UInt128(parameters.depositBase.value) * UInt128(factor)
            let wanted = UInt64(clamping: deposit).advanced(clampingBy: UInt64(clamping: comments))
            let reserve = max(fees, min(wanted.advanced(clampingBy: fees), amount.value / 4))
            return max(parameters.minDelegation, amount.lowered(by: reserve))
        }

        /// Keeps the rest of an existing account's profile.
        private func profile(named name: String, _ builder: TransactionBuilder) async throws
            -> Action
        {
            var profile = PublicProfile()
            if let address = try? builder.address(of: options.from()) {
                profile = try await builder.client.get(Routes.profile, address).value.value
            }
            profile.name = name
            try profile.check()
            return .community(.setProfile(profile))
        }

        private func readLink() throws -> InvitationLink {
            let text =
                linkFile == nil && Console.isInputTerminal
                ? try Console.readSecret("Invitation link: ")
                : try GivenText.read(fileOrInput: linkFile ?? "-")
            guard let link = InvitationLink(text) else {
                throw CommandError(
                    "invitation.link", "expected exactly one complete invitation link",
                    hint: "copy all of it; it ends with secret= and 64 characters", exit: .usage)
            }
            return link
        }
    }
}
