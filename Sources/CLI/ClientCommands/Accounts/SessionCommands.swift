import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import GenesisTool
import KeyTool
import Ledger
import Terminal

extension AccountCommand {
    struct Grant: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "grant",
            abstract: """
                Authorize a session key with limited permissions and a daily spending limit.
                """,
            discussion: """
                To use the session key, pass the account to --from as usual. Payments, new stake \
                and fees all count toward the daily limit (UTC).

                Example:
                  althing account grant bot --may vote,claim,pay --until 30d \\
                    --daily 5alt --from alice
                """)

        /// What a key that moves nothing gets for fees: about a hundred votes.
        private static let dailyVotes: UInt64 = 100
        private static let voteGas: UInt64 = 200_000
        /// A voting key can also pay the charge for this much comment text.
        private static let dailyCommentBytes = 20 * 1_024

        @Argument(help: "The name of a key, a public key, p256:HEX or passkey:HEX.") var key: String
        @Option(help: "Comma-separated permissions: vote, claim, pay, stake.") var may: String
        @Option(help: "The expiry, like 30d or 2027-01-31.") var until: String
        @Option(
            help: """
                The daily spending limit, like 5alt; repeat for each asset (default: fees and \
                comments only).
                """)
        var daily: [String] = []
        @OptionGroup var options: WriteOptions

        func run() async throws {
            let permissions = try permissions()
            let key = try Keystore.open(home: options.client.home).accountKey(key)
            let desk = try await RightsDesk(options)
            let signers = desk.account.authority.signers
            if signers?.contains(key) ?? key.isFirst(of: desk.address) {
                throw CommandError(
                    "account.session", "\(self.key) is one of the account's own keys",
                    hint: "create a separate session key: `althing keys new NAME`", exit: .usage)
            }
            let session = Session(
                key: key, may: permissions, until: try end(), lane: try await lane(of: key, desk),
                daily: try await sums(desk))
            try await desk.builder.send(
                rights: [.grant(session)])
        }

        private func permissions() throws -> [Session.Permission] {
            let words = may.split(separator: ",").map { String($0).trimmingInvisible.lowercased() }
            let known = words.compactMap { word in
                Session.Permission.allCases.first { $0.name == word }
            }
            guard known.count == words.count, !known.isEmpty else {
                throw ValidationError(
                    "--may takes a comma-separated list of vote, claim, pay and stake")
            }
            guard !daily.isEmpty || !known.contains(.pay) && !known.contains(.stake) else {
                throw ValidationError("set a daily limit for payments and staking with --daily")
            }
            return known
        }

        private func end() throws -> Timestamp {
            let isDate = until.hasPrefix("+") || until.contains("-")
            let end = try MomentText.parse(isDate ? until : "+" + until, now: .now, "--until")
            guard end > .now else { throw ValidationError("--until is in the past") }
            return end
        }

        /// A key keeps its lane. A new one takes any that is free: files that wait for signatures
        /// have taken theirs by chance as well.
        private func lane(of key: AccountKey, _ desk: RightsDesk) async throws -> UInt16 {
            let sessions = desk.account.sessions ?? []
            if let own = sessions.first(where: { $0.accountKey == key }) { return own.lane }
            let live = try await desk.builder.planner.liveLanes(of: desk.address)
            // A thief may have opened all that there can be; the key goes on in one of those then.
            let open = live.map(\.lane).first { !sessions.map(\.lane).contains($0) }
            if live.count >= Limits.allLanesMax, let open { return open }
            return TransactionPlanner.freeLane(beside: live.map(\.lane) + sessions.map(\.lane))
        }

        private func sums(_ desk: RightsDesk) async throws -> [AssetBalance] {
            let book = try await desk.builder.assets(in: daily)
            var sums = try daily.map { try book.parse($0, "--daily") }
            if !sums.contains(where: { $0.asset == .native }) {
                let floor = desk.chain.parameters.priceFloor
                // Each fee is rounded up to a base unit.
                let fee = Fees.minimumFee(gasLimit: Self.voteGas, floor: floor) ?? .zero
                let mayComment = desk.chain.revision.hasCommunityFeatures && may.contains("vote")
                let charge = CommentPost.charge(
                    forBytes: mayComment ? Self.dailyCommentBytes : 0, desk.chain.parameters)
                sums.append(AssetBalance(amount: charge.advanced(by: Self.dailyVotes * fee.value)))
            }
            guard Set(sums.map(\.asset)).count == sums.count, sums.count <= Session.assetsMax else {
                throw ValidationError(
                    "--daily accepts each asset once, and at most \(Session.assetsMax) assets "
                        + "including the native token")
            }
            return sums.sorted { $0.asset < $1.asset }
        }
    }

    struct Revoke: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "revoke", abstract: "Revoke session keys immediately.",
            discussion: """
                Examples:
                  althing account revoke bot --from alice
                  althing account revoke --all --from alice
                """)

        @Argument(help: "Names of keys, or keys as `account show` prints them.")
        var keys: [String] = []
        @Flag(help: "Revoke all session keys.") var all = false
        @OptionGroup var options: WriteOptions

        func validate() throws {
            guard keys.isEmpty == all else { throw ValidationError("specify a key, or pass --all") }
        }

        func run() async throws {
            let desk = try await RightsDesk(options, isUrgent: true, needsFreshBlock: false)
            let named = try keys.flatMap { $0.split(separator: ",") }
                .map { try desk.builder.keystore.accountKey(String($0)) }
            let ended = all ? (desk.account.sessions ?? []).compactMap(\.accountKey) : named
            let canSweep =
                all && desk.builder.chain.revision >= ActionType.revokeAllSessions.definition.since
            let mayBeHidden = all && desk.builder.client.isChecked
            if mayBeHidden, !canSweep {
                Console.note(
                    "warning: the node could hide a session key. Name the keys that you know, "
                        + "or end all of them by a key change with `account authority`"
                )
            }
            guard !ended.isEmpty || mayBeHidden && canSweep else {
                throw CommandError(
                    "account.no_session", "the account has no session key",
                    hint: canSweep ? "omit --no-verify to revoke keys that the node omits" : nil,
                    exit: .notFound)
            }
            // Naming a key beside the sweep would fail both if the node's list is out of date.
            try await desk.builder.send(
                rights: canSweep ? [.revokeAll] : Set(ended).sorted().map { .revoke($0) })
        }
    }
}
