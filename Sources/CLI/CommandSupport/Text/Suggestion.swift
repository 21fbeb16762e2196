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
            let meant = meant(by: word, at: path, of: root, siblings: names)
                .map { "`\(root._commandName) \($0)`" }
            let hint =
                if path.isEmpty, word.hasPrefix("completion") {
                    "the flag --generate-completion-script takes bash, zsh or fish"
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
    /// same name elsewhere in the tree, or by a name like it.
    private static func meant(
        by word: String, at path: [String], of root: any ParsableCommand.Type, siblings: [String]
    ) -> [String] {
        let word = word.lowercased()
        if let known = foreign[(path + [word]).joined(separator: " ")] ?? foreign[word] {
            return [known]
        }
        if !path.isEmpty,
            root.configuration.subcommands.contains(where: { $0._commandName == word })
        {
            return [word]
        }
        let same = leaves(of: root).filter { $0.last == word }
        if !same.isEmpty, same.count <= 10 { return same.map { $0.joined(separator: " ") } }
        if let near = nearest(to: word, in: siblings) {
            return [(path + [near]).joined(separator: " ")]
        }
        return []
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
        "tx broadcast": "tx submit", "broadcast": "tx submit", "tx sign": "tx build",
        "sign": "keys sign", "config": "node config", "params": "query params",
        "blocks": "block list", "logs": "events tail", "watch": "gov watch",
    ]
}
