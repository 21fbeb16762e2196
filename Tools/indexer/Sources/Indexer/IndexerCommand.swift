import ArgumentParser
import Foundation

@main
struct IndexerCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "althing-indexer",
        abstract: "Copy a chain's blocks, balance movements and governance into PostgreSQL.",
        discussion: """
            Creates its tables on the first run. You can stop it at any time; it resumes after \
            the last committed block.

            Example:
              althing-indexer --node http://127.0.0.1:7070 --database dbname=althing
            """)

    @Option(help: ArgumentHelp("The node's API (default: $ALTHING_NODE).", valueName: "url"))
    var node: String?

    @Option(
        help: ArgumentHelp(
            "A libpq connection string or URI. Put the password in ~/.pgpass or $PGPASSWORD.",
            valueName: "conninfo"))
    var database: String

    @Option(help: ArgumentHelp("Follow the chain's restart with this genesis.", valueName: "hash"))
    var genesisHash: String?

    @Flag(help: "Exit at the node's current height, or after a minute's outage.")
    var once = false

    /// The parser would print these, and an unquoted connection string leaves its password here.
    @Argument(parsing: .allUnrecognized, help: .private)
    var unexpected: [String] = []

    private var url: String { node ?? ProcessInfo.processInfo.environment["ALTHING_NODE"] ?? "" }

    func validate() throws {
        guard !unexpected.contains("--help"), !unexpected.contains("-h") else {
            throw CleanExit.helpRequest()
        }
        guard unexpected.isEmpty else {
            throw ValidationError("Unexpected argument. Quote a connection string with spaces.")
        }
        guard url.hasPrefix("http://") || url.hasPrefix("https://") else {
            throw ValidationError("--node must be a URL, like http://127.0.0.1:7070.")
        }
        guard Database.isValid(database) else {
            throw ValidationError(
                "--database must be like 'host=HOST dbname=NAME' or postgresql://USER@HOST/NAME. "
                    + "Percent-encode special characters in a URI.")
        }
        // Every user of a machine can read a process's arguments.
        guard node?.contains("@") != true else {
            throw ValidationError("--node cannot have a password. Put the URL in $ALTHING_NODE.")
        }
        guard !Database.hasPassword(database) else {
            throw ValidationError(
                "--database cannot have a password. Put it in ~/.pgpass or $PGPASSWORD.")
        }
    }

    func run() async throws {
        var follower = Follower(
            url: url, database: Database(database), genesisHash: genesisHash?.lowercased())
        try await follower.run(once: once)
    }
}

enum IndexerError: Error, CustomStringConvertible {
    /// Waiting may fix it.
    case outage(String)
    /// The operator must act.
    case fatal(String)
    case pruned(oldestHeight: UInt64)

    var description: String {
        switch self {
        case .outage(let message), .fatal(let message): message
        case .pruned(let height):
            "The node has pruned the blocks before \(height), so continuing would leave a gap. "
                + "Use an archive node, or index into an empty database."
        }
    }
}

func log(_ message: String) {
    try? FileHandle.standardError.write(contentsOf: Data("\(message)\n".utf8))
}

extension String {
    /// A server's text as one line without terminal escapes.
    var printable: String {
        components(separatedBy: .controlCharacters).filter { !$0.isEmpty }.joined(separator: " ")
    }
}
