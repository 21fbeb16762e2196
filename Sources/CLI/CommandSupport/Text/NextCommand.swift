import KeyTool
import Terminal

/// A command of clients that the program suggests: with the flags of this call, so that it reaches
/// the same home and the same node when it is pasted.
package enum NextCommand {
    /// - Parameters:
    ///   - words: quoted where a shell needs it.
    ///   - senders: the accounts that act; nil for a command that sends nothing.
    ///   - isOfHome: whether it works on a home alone, and asks no node.
    package static func text(
        _ words: [String], from senders: [String]? = nil, isOfHome: Bool = false,
        arguments: [String] = Array(CommandLine.arguments.dropFirst())
    ) -> String {
        var from = senders.map { ["--from", $0.joined(separator: ",")] } ?? []
        if let committee = given(["--as"], in: arguments).last, senders == [committee] {
            from = given(["--as", "--from"], in: arguments)
        }
        let node = isOfHome ? [] : given(["--node"], in: arguments).map(\.withoutPassword)
        return Shell.command(words + from + given(["--home"], in: arguments) + node)
    }

    /// What starts the node that was asked, if the home of this call is the node's own.
    static func start(
        nodeAt address: String, arguments: [String] = Array(CommandLine.arguments.dropFirst())
    ) -> String? {
        let home = given(["--home"], in: arguments).last
        guard Profile.ownNode(home: home) == address else { return nil }
        return Shell.command(["node", "start", "--home", Home.path(home)])
    }

    /// These flags with the values that they were given.
    private static func given(_ flags: [String], in arguments: [String]) -> [String] {
        flags.flatMap { flag -> [String] in
            if let index = arguments.lastIndex(of: flag), index + 1 < arguments.count {
                return [flag, arguments[index + 1]]
            }
            let joined = arguments.last { $0.hasPrefix(flag + "=") }
            return joined.map { [flag, String($0.dropFirst(flag.count + 1))] } ?? []
        }
    }
}
