import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Terminal
import Texts

extension ProposeCommand {
    struct Upgrade: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "upgrade",
            abstract: """
                Schedule a protocol upgrade, which activates when the validators are ready.
                """,
            discussion: """
                Examples:
                  althing gov propose upgrade --from alice
                  althing gov propose upgrade 8 VERSION-HASH --from-epoch 40 --until-epoch 80 \\
                    --from alice
                """)

        @Argument(
            help: "The version's name (default: the newest that this binary supports).")
        var name = Revision.newest.name

        @Argument(
            help: """
                The version's hash, 64 hexadecimal digits; optional if this binary supports it.
                """)
        var hash: String?

        @Option(
            help: """
                The first epoch of the activation window. If you omit both epochs, the window \
                opens at execution; before protocol version 3, that epoch is estimated.
                """)
        var fromEpoch: UInt64?

        @Option(help: "The last epoch of the window (default: the latest allowed).")
        var untilEpoch: UInt64?

        @OptionGroup var options: Options

        func run() async throws {
            let version = try version()
            let proposer = try await Proposer(options)
            let plan = try await plan(version, proposer.builder)
            let length = DurationText.print(proposer.builder.chain.parameters.executionWindow)
            let window =
                plan.isTimed
                ? "within \(length) of execution" : "from \(plan.firstEpoch) to \(plan.lastEpoch)"
            if Revision(version: version)?.isDraft == true {
                Console.note("warning: this protocol is a draft that later builds will not run")
            }
            let known = ProtocolVersion.hashes.contains(version)
            try await proposer.submit(
                [.upgrade(plan)],
                title: "Upgrade to \(name)",
                effects: [
                    "the upgrade activates at the first epoch start \(window) "
                        + "at which 80% of the voting power is ready",
                    "otherwise the window repeats up to twice, and then the upgrade is "
                        + "dropped",
                    known
                        ? "this binary supports the version"
                        : "this binary does not support the version; nodes without support stop "
                            + "voting when it activates",
                ])
        }

        private func version() throws -> Digest {
            guard let hash else {
                guard let revision = Revision(name: name) else {
                    throw CommandError(
                        "upgrade.unknown_version", "unknown protocol version `\(name)`",
                        hint: "use \(ProtocolVersion.names.joined(separator: ", ")), or the "
                            + "hash of another version", exit: .usage)
                }
                return revision.version
            }
            guard let version = Digest(hex: hash) else {
                throw CommandError(
                    "upgrade.hash", "`\(hash)` is not a hash", hint: "it has 64 hexadecimal digits",
                    exit: .usage)
            }
            return version
        }

        private func plan(_ version: Digest, _ builder: TransactionBuilder) async throws
            -> UpgradePlan
        {
            if builder.chain.revision.countsFromExecution, fromEpoch == nil, untilEpoch == nil {
                return UpgradePlan(name: name, version: version)
            }
            let forecast = try await EpochForecast(builder.client, builder.chain.parameters)
            let first = fromEpoch.map { Epoch($0) } ?? forecast.windowStart
            let last = untilEpoch.map { Epoch($0) } ?? first.advanced(by: UpgradePlan.windowMax - 1)
            guard first <= last else {
                throw CommandError(
                    "upgrade.window", "the window ends before it begins",
                    hint: "give a --from-epoch that is not after --until-epoch", exit: .usage)
            }
            if last <= forecast.latest {
                Console.note(
                    "warning: heavy traffic and a reopened vote can delay execution until epoch "
                        + "\(forecast.latest); the upgrade fails if its window is over by then"
                )
            }
            return UpgradePlan(name: name, version: version, firstEpoch: first, lastEpoch: last)
        }
    }

    struct CancelUpgrade: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "cancel-upgrade", abstract: "Cancel the scheduled protocol upgrade.",
            discussion: """
                Example:
                  althing gov propose cancel-upgrade \(Revision.newest.name) --from alice
                """)

        @Argument(help: "The upgrade's name or version hash.")
        var name: String

        @OptionGroup var options: Options

        func run() async throws {
            let proposer = try await Proposer(options)
            let upgrade = try await proposer.builder.client.get(Routes.upgrade).value
            let scheduled = try upgrade.scheduled(named: name)
            try await proposer.submit(
                [.cancelUpgrade(scheduled.version)],
                title: "Cancel the upgrade to \(scheduled.name)",
                effects: ["the upgrade is cancelled, unless it has already activated"])
        }
    }
}

extension UpgradeJSON {
    /// The upgrade that a person named, if it is the one that is scheduled.
    func scheduled(named text: String) throws -> Scheduled {
        guard let scheduled else {
            throw CommandError("upgrade.none", "no upgrade is scheduled", exit: .notFound)
        }
        guard text == scheduled.name || text == scheduled.version.hex else {
            throw CommandError(
                "upgrade.unknown", "no upgrade `\(text)` is scheduled",
                hint: "the scheduled upgrade is `\(scheduled.name)`", exit: .notFound)
        }
        return scheduled
    }
}

extension Client {
    /// What a version changes, as the node reports it.
    func previewLines(of version: Digest) async -> [Line] {
        guard let preview = try? await unverified(Routes.upgradePreview, version.hex).marked.value,
            preview.known
        else {
            return [
                .field("changes", "the node cannot describe this version; read its release notes")
            ]
        }
        let shifts = preview.powerShifts.map {
            let canStall = $0.afterBps >= 3_333 && $0.beforeBps < 3_333
            return Line.field(
                "power",
                "\(printable($0.moniker)): "
                    + "\(PercentText.print(basisPoints: $0.beforeBps)) → "
                    + PercentText.print(basisPoints: $0.afterBps)
                    + (canStall ? ", enough to stall the chain alone" : ""))
        }
        guard !preview.changes.isEmpty else { return [] }
        return preview.changes.map { Line.field("changes", printable($0)) }
            + (shifts.isEmpty
                ? [Line.field("power", "no validator's share changes at activation")] : shifts)
    }
}
