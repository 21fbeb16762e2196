import ArgumentParser
import Terminal

/// Finds the command that a person meant.
package enum Suggestion {
    /// The error for the first word that is no command where only a command can stand.
    package static func forUnknownWord(
        in arguments: [String], of root: any ParsableCommand.Type
    ) -> CommandError? {
        var command = root
        var path: [String] = []
        for word in arguments {
            let children = command.configuration.subcommands
            guard !children.isEmpty, !word.hasPrefix("-") else { return nil }
            let child = children.first { child in
                child._commandName == word || child.configuration.aliases.contains(word)
            }
            if let child {
                command = child
                path.append(word)
                continue
            }
            let here = ([root._commandName] + path).joined(separator: " ")
            let names = children.filter { $0.configuration.shouldDisplay }.map { $0._commandName }
            let typed = (path + [word.lowercased()]).joined(separator: " ")
            let meant = meant(by: word.lowercased(), at: path, of: root, siblings: names)
                .map { "`\(root._commandName) \($0)`" }
            let hint =
                if path.isEmpty, word.hasPrefix("completion") {
                    "the flag --generate-completion-script takes bash, zsh or fish"
                } else if let advice = advice[typed] {
                    advice
                } else if meant.isEmpty {
                    "available commands: \(names.joined(separator: ", "))"
                } else {
                    "did you mean \(meant.joined(separator: " or "))?"
                }
            return CommandError(
                "command.unknown", "`\(here)` has no command `\(word)`", hint: hint, exit: .usage)
        }
        return nil
    }

    /// The commands that the word may stand for: by what other chains' programs call them, by the
    /// same name elsewhere in the tree, or by a name like it. None is a transaction outside the
    /// group that the user named.
    private static func meant(
        by word: String, at path: [String], of root: any ParsableCommand.Type, siblings: [String]
    ) -> [String] {
        func isSafe(_ command: [String]) -> Bool {
            guard let group = path.first, command.first != group else { return true }
            return command.count == 1 ? command != ["send"] : reading.contains(command.last ?? "")
        }
        let known = foreign[(path + [word]).joined(separator: " ")] ?? foreign[word]
        let choices: [[[String]]] = [
            known.map { [$0.split(separator: " ").map(String.init)] } ?? [],
            root.configuration.subcommands.map { [$0._commandName] }.filter { $0 == [word] },
            leaves(of: root).filter { $0.last == word },
            nearest(to: word, in: siblings).map { [path + [$0]] } ?? [],
        ]
        let best = choices.map { $0.filter(isSafe) }.first { (1...10).contains($0.count) }
        return (best ?? []).map { $0.joined(separator: " ") }
    }

    /// Every command that does something, by its words.
    static func leaves(of root: any ParsableCommand.Type) -> [[String]] {
        var open: [(path: [String], command: any ParsableCommand.Type)] = [([], root)]
        var leaves: [[String]] = []
        while !open.isEmpty {
            let (path, command) = open.removeFirst()
            let children = command.configuration.subcommands
            if children.isEmpty { leaves.append(path) }
            open += children.filter { $0.configuration.shouldDisplay }
                .map { (path + [$0._commandName], $0) }
        }
        return leaves
    }

    /// The commands with these names change nothing, in any group.
    private static let reading: Set = ["show", "list", "status", "params", "peers"]

    /// Jobs that have no command.
    private static let advice = [
        "stop": stoppingNode, "node stop": stoppingNode, "validator stop": stoppingNode,
        "signer stop": stopping("althing-signer"),
        "node logs": "a node logs to standard error; for the service, run `journalctl -u althing`"
            + ", and for a devnet, `althing devnet logs`",
        "tx bank": unprefixed, "tx send": unprefixed,
        "gov propose pause-contract": "pause all contracts with `gov propose pause contracts`",
        "committee dissolve":
            "committees are permanent; empty it, or hand it over with `committee set-members`",
        "gov propose charter": "amend the charter with `gov propose text --charter`",
    ]

    private static let unprefixed = "transaction commands, such as `send`, have no `tx` prefix"

    private static let stoppingNode =
        stopping("althing") + "; to stop a devnet, run `althing devnet down`"

    private static func stopping(_ service: String) -> String {
        "to stop the process, press Ctrl-C, send it SIGTERM or run `systemctl stop \(service)`"
    }

    /// What people type who come from other chains, with the words before it where they matter.
    static let foreign = [
        "start": "node start", "run": "node start", "status": "node status",
        "tendermint": "node status", "comet": "node status", "show-node-id": "node status",
        "net-info": "node peers", "vote": "gov vote", "propose": "gov propose",
        "submit-proposal": "gov propose", "proposal": "gov show", "proposals": "gov list",
        "tally": "gov show", "add-deposit": "gov deposit", "delegate": "stake delegate",
        "unbond": "stake undelegate", "unstake": "stake undelegate",
        "cancel-unbond": "stake cancel", "staking": "stake", "delegations": "stake list",
        "withdraw-rewards": "stake claim", "withdraw-all-rewards": "stake claim",
        "distribution": "stake claim", "rewards": "stake list", "slashing": "validator unjail",
        "create-validator": "validator create", "edit-validator": "validator edit",
        "validators": "validator list", "balance": "account show", "balances": "account show",
        "bank": "send", "transfer": "send", "pay": "send", "wallet": "keys", "key": "keys",
        "keys add": "keys new", "keys create": "keys new", "keys generate": "keys new",
        "keys recover": "keys import",
        "gentx": "genesis entry", "genesis gentx": "genesis entry",
        "collect-gentxs": "genesis collect", "add-genesis-account": "genesis add-account",
        "validate": "genesis check", "validate-genesis": "genesis check", "q": "query",
        "query bank": "account show", "query staking": "validator list", "query gov": "gov list",
        "query tx": "tx show", "query block": "block show", "query account": "account show",
        "tx broadcast": "tx submit", "broadcast": "tx submit", "devnet stop": "devnet down",
        "sign": "keys sign", "config": "node config", "params": "gov params",
        "blocks": "block list", "watch": "gov watch",
    ]
}
