import ArgumentParser
import Chain
import Cryptography
import Foundation
import HomeDirectory
import KeyTool
import Ledger
import Terminal
import Texts

extension GenesisCommand {
    struct Check: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "check",
            abstract: "Validate a genesis file and summarise the chain.",
            discussion: "Example:\n  althing genesis check --genesis genesis.json")

        @OptionGroup var options: GenesisOptions

        @Option(name: .shortAndLong, help: "table or json.")
        var output = OutputFormat.table

        func run() throws {
            let genesis = try GenesisFile.readOffered(options.genesis)
            defer { warnOfOutdatedLinks(genesis) }
            guard output == .table else { return Console.write(Self.json(of: genesis).compact) }
            guard !options.quiet else { return }
            Console.write(summary(of: genesis))
            guard genesis.continuation == nil else { return }
            let advice = GenesisAdvice(genesis)
            Console.note(advice.lines(for: advice.warnings))
        }

        func summary(of genesis: Genesis) -> [Line] {
            var lines = [Line.field("chain", "\(genesis.chainID) (\(genesis.kind.name))")]
            if !genesis.community.name.isEmpty {
                lines.append(.field("community", printable(genesis.community.name)))
            }
            let rehearsal = genesis.parameters.isRehearsal ? ", mainnet rules" : ""
            lines += [
                .field("rules", "version \(genesis.revision.name)\(rehearsal)"),
                .field("starts", TimeText.print(genesis.time)),
            ]
            let hash = Line.field("hash", "\(genesis.hash)")
            if let old = genesis.continuation {
                lines += [
                    .field("continues", "\(old.genesisHash)"),
                    .field("after", "block \(old.height), with its full state"),
                ]
                return lines + genesis.restartSummary + [hash]
            }
            let advice = GenesisAdvice(genesis)
            return lines + holders(of: genesis, advice) + voters(of: genesis, advice) + [hash]
        }

        private func holders(of genesis: Genesis, _ advice: GenesisAdvice) -> [Line] {
            let tolerance = FaultTolerance(powers: (genesis.bonds ?? []).map(\.value))
            var lines: [Line] = [
                .field("accounts", "\(genesis.accounts.count)"),
                .field("validators", "\(genesis.validators.count), of which \(tolerance)"),
            ]
            lines += advice.validatorLines.map(Line.more)
            if let supply = genesis.supply {
                lines +=
                    [.field("supply", genesis.print(supply))] + advice.supplyParts.map(Line.more)
                lines.append(.field("inflation", genesis.inflationText(of: supply)))
            }
            return lines + genesis.committeeSummaries.flatMap(\.lines)
        }

        private func voters(of genesis: Genesis, _ advice: GenesisAdvice) -> [Line] {
            let electorate = Electorate(genesis)
            var lines = [Line.field("voters", electorate.summary)]
            if !genesis.invitations.isEmpty {
                lines.append(.field("invitations", electorate.invitationSummary))
            }
            lines.append(.field("unstaked", electorate.unstakedSummary))
            if genesis.revision >= .two {
                let room = genesis.print(genesis.stakeCapacity)
                lines.append(.field("capacity", "the validators have room for \(room) more stake"))
            }
            lines += Self.firstVotes(of: genesis) + [.field("turnout", advice.turnout)]
            let risk = genesis.treasuryRisk(stake: (genesis.bonds ?? []).clampedSum, "at launch")
            return lines + [.field("risk", risk), .gap, .table(electorate.trackTable), .gap]
        }

        /// Only the coordinator has the links file, so its absence is no fault.
        private func warnOfOutdatedLinks(_ genesis: Genesis) {
            let path = GenesisLinks.defaultPath(beside: options.genesis)
            guard !genesis.invitations.isEmpty, !options.quiet else { return }
            guard let links = try? GenesisLinks(path: path, of: genesis),
                links.missingCount(in: genesis) == 0
            else {
                return Console.note(
                    "note: \(path) is missing or incomplete. If you are the coordinator, confirm "
                        + "before launch that you have every link, with "
                        + "`althing genesis links --page URL`")
            }
            guard links.hasCompletedLinks, links.isOutdated(for: genesis) else { return }
            Console.note(
                "warning: the links in \(path) have an earlier genesis hash; update them with "
                    + Shell.command(["genesis", "links", "--page", "URL"] + options.flag))
        }

        /// The earliest dates, if the chain starts on time.
        static func firstVotes(of genesis: Genesis) -> [Line] {
            let late = Track.allCases.filter { $0.waitsForWarmUp(genesis.revision) }
            guard genesis.parameters.warmUp > 0, !late.isEmpty else { return [] }
            let early = Track.allCases.filter { !late.contains($0) }
            let date = genesis.time.advanced(by: 2 * genesis.parameters.warmUp)
            let pauses =
                genesis.revision.suspendsOpeningDelay
                ? ", or if transfers, staking or streams are paused" : ""
            func names(_ tracks: [Track]) -> String { tracks.map(\.name).joined(separator: ", ") }
            return [
                .field("first votes", "\(names(early)): from the start"),
                .more("\(names(late)): one epoch after \(TimeText.print(date))"),
                .more("later if the chain starts late\(pauses)"),
            ]
        }

        /// What only the continued state can tell is null.
        static func json(of genesis: Genesis) -> JSON {
            let old = genesis.continuation
            let advice = old == nil ? GenesisAdvice(genesis) : nil
            let monikers = old?.seats.map(\.moniker) ?? genesis.validators.map(\.moniker)
            let continues = old.map { old -> JSON in
                let amendments = (old.terms?.amendments ?? []).map {
                    $0.json(prefix: genesis.prefix)
                }
                return .object([
                    "genesisHash": .string(old.genesisHash.hex), "height": .string("\(old.height)"),
                    "amendments": .array(amendments),
                ])
            }
            let committees = genesis.committeeSummaries.map(\.json)
            let supply: JSON? = old == nil ? genesis.supply.map { .string("\($0.value)") } : nil
            let tolerated: JSON? = advice.map { .number($0.toleratedFailures) }
            let warnings: [JSON] = (advice?.warnings ?? []).map(JSON.string)
            return .object([
                .init("chainID", .string(genesis.chainID.text)),
                .init("kind", .string(genesis.kind.name)),
                .init("rules", .string(genesis.revision.name)),
                .init("time", .string(TimeText.print(genesis.time))),
                .init("continues", continues ?? .null),
                .init("accounts", old == nil ? .number(genesis.accounts.count) : .null),
                .init("validators", .array(monikers.map(JSON.string))),
                .init("toleratedFailures", tolerated ?? .null),
                .init("supply", supply ?? .null),
                .init("electorate", old == nil ? Electorate(genesis).json : .null),
                .init("committees", old == nil ? .array(committees) : .null),
                .init("hash", .string(genesis.hash.hex)),
                .init("warnings", .array(warnings)),
            ])
        }
    }

    struct Hash: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "hash",
            abstract: "Print the genesis hash, for operators to compare.",
            discussion: "Example:\n  althing genesis hash --genesis genesis.json")

        @OptionGroup var options: GenesisOptions

        func run() throws {
            Console.write("\(try options.read().hash)")
        }
    }

    struct Diff: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "diff",
            abstract: """
                Compare the contents of two genesis files; the exit code is 1 if they differ.
                """,
            discussion: "Example:\n  althing genesis diff mine.json theirs.json")

        @Argument(help: "A genesis file.")
        var first: String

        @Argument(help: "The genesis file to compare with.")
        var second: String

        func run() throws {
            let lines = differences(
                try GenesisFile.read(first).json, try GenesisFile.read(second).json)
            for line in lines {
                Console.write(line)
            }
            if !lines.isEmpty {
                throw ExitCode(1)
            }
        }
    }

    struct Collect: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "collect",
            abstract: "Add all validator entries (gentxs) from a directory to the draft.",
            discussion: """
                The result does not depend on the order of the files. Nothing is added if any \
                entry is malformed, duplicated, incorrectly signed or for another chain.

                Example:
                  althing genesis collect entries/ --genesis genesis.json
                """)

        @Argument(help: "A directory of .json entries.")
        var folder: String

        @Flag(help: "Replace existing entries from the same operators.")
        var replace = false

        @Option(help: "Give each operator that has no account this balance for fees, like 100alt.")
        var balance: String?

        @OptionGroup var options: GenesisOptions

        func run() throws {
            guard let names = try? FileManager.default.contentsOfDirectory(atPath: folder) else {
                throw CommandError(
                    "file.missing", "directory not found: \(folder)", exit: .notFound)
            }
            let lock = FileLock.editing(options.genesis)
            defer { lock.release() }
            let genesis = try options.read()
            // An operator who works in one folder has the draft among the entries.
            let draft = URL(fileURLWithPath: options.genesis).standardizedFileURL.path
            let found = Collect.files(
                of: names.filter {
                    URL(fileURLWithPath: "\(folder)/\($0)").standardizedFileURL.path != draft
                })
            let others = found.others.joined(separator: ", ")
            let rest = others.isEmpty ? nil : "skipped: \(others)"
            guard !found.entries.isEmpty else {
                throw CommandError(
                    "genesis.no_entries", "\(folder) contains no .json file",
                    hint: rest, exit: .notFound)
            }
            let changed = try adding(found.entries, to: genesis)
            let count = found.entries.count == 1 ? "1 entry" : "\(found.entries.count) entries"
            try options.write(changed, "\(count); hash \(changed.hash)")
            // A validator that is missing is seen by its operator alone, so it is said to scripts
            // too.
            if let rest {
                Console.note("\(rest) (only .json files are read)")
            }
        }

        func adding(_ names: [String], to genesis: Genesis) throws -> Genesis {
            var entries: [(file: String, entry: GenesisEntry)] = []
            var damaged: [String] = []
            for name in names {
                do {
                    entries.append(
                        (file: name, entry: try GenesisFile.readEntry("\(folder)/\(name)")))
                } catch let error as CommandError {
                    damaged.append(error.message)
                }
            }
            guard damaged.isEmpty else {
                throw CommandError(
                    "genesis.entry", GenesisFile.list(damaged), hint: "nothing was added")
            }
            return try funding(genesis.adding(entries, replacing: replace))
        }

        private func funding(_ draft: Genesis) throws -> Genesis {
            guard let balance else { return draft }
            var genesis = draft
            let funded = Set(draft.accounts.map(\.address))
            genesis.credit(
                draft.validators.map(\.operatorAddress).filter { !funded.contains($0) },
                try draft.amount(balance, "--balance"))
            try genesis.checkSizes()
            return genesis.sorted
        }

        /// The files that are entries by their names, and those that are left out.
        static func files(of names: [String]) -> (entries: [String], others: [String]) {
            // What begins with a point is the system's, not an operator's.
            let visible = names.sorted().filter { !$0.hasPrefix(".") }
            let isEntry = { (name: String) in name.lowercased().hasSuffix(".json") }
            return (visible.filter(isEntry), visible.filter { !isEntry($0) })
        }
    }
}
