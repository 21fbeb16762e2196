import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Foundation
import KeyTool
import Terminal

extension SignerCommand {
    struct Status: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "status",
            abstract: "Show a signer's keys, nodes, problems and latest vote.",
            discussion: "Example:\n  althing signer status --home ~/signer")

        @Flag(help: "Read the keys from the encrypted file, for example to verify a backup.")
        var unlock = false

        @OptionGroup var home: SignerHome
        @OptionGroup var password: PasswordOptions
        @OptionGroup var output: OutputOptions

        func run() throws {
            let (settings, isRunning, snapshot) = (
                try home.settings(), home.isLocked, home.snapshot
            )
            let sealed = unlock ? try home.unlock(password).keys : nil
            if let sealed { try home.check(sealed, match: settings) }
            let linked = settings.linkedKeys.map(\.key)
            let keys = sealed.map { ($0.consensusKeys + linked).map(\.hex) } ?? snapshot?.keys
            let networkKey = sealed?.networkKey.hex ?? snapshot?.networkKey
            let (last, lastText) = lastVote()
            let silence = SignerMonitor.Cause.stuck.issue(
                "The signer reports no status: it is starting or blocked.")
            let problems = snapshot?.problems ?? (isRunning ? [silence] : [])
            let json = JSON.object([
                "address": .string(settings.address), "chainID": .string(settings.chainID.text),
                "running": .bool(isRunning), "failover": .string(settings.failover),
                "keys": keys.map { .array($0.map(JSON.string)) } ?? .null,
                "networkKey": networkKey.map(JSON.string) ?? .null,
                "nodes": .array(settings.nodes.map { self.json($0, snapshot?[$0.name]) }),
                "active": settings.json["active"],
                "lastVote": last.map {
                    .object(["epoch": .number($0.value), "view": .number($1.value)])
                } ?? .null,
                "problems": try JSON(
                    parsing: String(decoding: JSONEncoder().encode(problems), as: UTF8.self)),
            ])
            var rows: [(String, String)] = [
                ("address", settings.address), ("chain", settings.chainID.text),
                ("running", isRunning ? "yes" : "no"), ("failover", settings.failover),
                ("last vote", lastText),
            ]
            rows += (keys ?? ["pass --unlock to read the keys"]).map { ("key", $0) }
            if let networkKey { rows.append(("network", networkKey)) }
            for node in settings.nodes {
                let role = node.name == settings.active ? "active" : "standby"
                rows.append((role, "\(node.name) \(node.id.hex)"))
                if let contact = snapshot?[node.name] { rows.append(("", text(contact))) }
            }
            output.show(json, id: settings.address) {
                rows.map { Line.field($0, printable($1)) }
                    + problems.map { Line.field($0.severity, "\($0.message) \($0.advice)").hint }
            }
        }

        private func lastVote() -> (vote: (Epoch, View)?, text: String) {
            do {
                let last = try SignerRecord.lastVote(in: home.record)
                return (last, last.map { "view \($1) of epoch \($0)" } ?? "none")
            } catch {
                Console.note("warning: cannot read the signing record: \(error)")
                return (nil, "unknown")
            }
        }

        private func json(_ node: SignerSettings.Client, _ contact: SignerSnapshot.Node?) -> JSON {
            .object([
                "name": .string(node.name), "id": .string(node.id.hex),
                "state": contact.map { .string($0.state.rawValue) } ?? .null,
                "height": contact?.height.map { .number($0) } ?? .null,
                "lastContactMs": contact?.lastContact.map { .number($0.value) } ?? .null,
            ])
        }

        private func text(_ node: SignerSnapshot.Node) -> String {
            guard let age = node.contactAge else { return "no contact since the signer started" }
            return "\(node.state), last contact \(age / 1_000) s ago"
                + (node.height.map { ", block \($0)" } ?? "")
        }
    }
}
