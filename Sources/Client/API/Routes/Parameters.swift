import Chain
import Foundation

/// Bounds of what a request may ask for.
public enum RequestLimits {
    public static let pageItemsMax = 100
    public static let pageItemsStandard = 20
    public static let reportEntriesMax = 2_000
    /// So many addresses keep a URL within the limits of common proxies.
    public static let labelsMax = 50
    /// What a search looks for, in characters.
    public static let queryMax = 100
    /// Blocks that a stream may begin behind.
    public static let behindMax = 1_000_000
    /// How long `wait=final` may wait.
    public static let waitMillisecondsMax = 60_000
    public static let waitMillisecondsStandard = 10_000
}

extension Parameter {
    private static let number: AnyJSON = ["type": "string", "pattern": "^[0-9]{1,19}$"]

    private static func choice(_ names: [String]) -> AnyJSON {
        ["type": "string", "enum": .list(names.map { .text($0) })]
    }

    static func number(_ name: String, _ summary: String) -> Parameter {
        Parameter(name, summary, number)
    }

    static func text(_ name: String, _ summary: String, format: String? = nil) -> Parameter {
        guard let format else { return Parameter(name, summary, ["type": "string"]) }
        return Parameter(name, summary, ["type": "string", "format": .text(format)])
    }

    /// The parameters of a list.
    ///
    /// - Parameter cursor: what names the last item of a page: `number`, or a format.
    static func page(_ cursor: String = "number") -> [Parameter] {
        [
            Parameter(
                "limit", "Maximum number of items per page.",
                [
                    "type": "integer", "minimum": 1,
                    "maximum": .number(Decimal(RequestLimits.pageItemsMax)),
                ]),
            Parameter(
                "cursor", "The `next` value of the previous page.",
                cursor == "number" ? number : ["type": "string", "format": .text(cursor)]),
        ]
    }

    static let account = text("address", "Account address.", format: "address")
    static let key = Parameter(
        "key", "A public key: `HEX` for Ed25519, `p256:HEX` or `passkey:HEX`.",
        ["type": "string", "pattern": "^((ed25519:)?|(p256|passkey):0[23])[0-9a-f]{64}$"])
    static let table = Parameter(
        "table", "Table number.", ["type": "integer", "minimum": 0, "maximum": 255])
    static let asset = text("asset", "Asset ID or symbol (default: the native token).")
    private static let period: [Parameter] = [
        asset, number("sinceMs", "Start of the period, inclusive."),
        number("untilMs", "End of the period, exclusive."),
    ]
    static let statement = period + page("statement-cursor")
    static let report: [Parameter] =
        period + [
            Parameter(
                "maxEntries", "Maximum number of entries that one page sums.",
                [
                    "type": "integer", "minimum": 1,
                    "maximum": .number(Decimal(RequestLimits.reportEntriesMax)),
                ]),
            text("cursor", "The `next` value of the previous page.", format: "report-cursor"),
        ]
    static let proposal = number("id", "Proposal ID.")
    static let motion = number("id", "Motion ID.")
    static let motionStatus = Parameter(
        "status", "Filter by motion status.", choice(MotionStatus.allCases.map(\.name)))
    static let archived = Parameter(
        "archived", "`1` includes the older motions in the node's archive.", choice(["0", "1"]))
    static let afterWait = Parameter(
        "afterWait", "`1` also skips an elected committee's wait and any hold.", choice(["0", "1"]))
    static let elected = Parameter(
        "elected", "`1` lists only elected committees.", choice(["0", "1"]))
    static let root = text("root", "Document root.", format: "hash")
    /// Anybody can propose the root of another's document with a wrong length.
    static let length = number("length", "Document length in bytes.")

    static let validator = text(
        "id", "Seat index, consensus key or operator address.",
        format: "validator")
    static let voter = text(
        "voter", "Adds this account's voting power and ballot to each proposal, as `mine`.",
        format: "address")
    static let subscriber = text(
        "account", "Adds the motions of this committee, or of this account's active memberships.",
        format: "address")
    static let historyKind = Parameter(
        "kind", "Filter by kind.", choice(HistoryKind.allCases.map(\.rawValue)))
    static let query = Parameter(
        "q", "Search query.",
        [
            "type": "string", "pattern": "[^ \\t\\r\\n]",
            "maxLength": .number(Decimal(RequestLimits.queryMax)),
        ],
        isRequired: true)
    static let epochs = Parameter(
        "limit", "Maximum number of epochs to return.",
        [
            "type": "integer", "minimum": 1,
            "maximum": .number(Decimal(EpochProofs.countMax)),
        ])
    static let at = Parameter(
        "at", "Query the state after the block at this height.",
        ["type": "string", "pattern": "^[1-9][0-9]{0,18}$"])
    static let proof = Parameter(
        "proof", "`1` returns the underlying state records with Merkle proofs.",
        choice(["0", "1"]))

    static let status = Parameter(
        "status", "Filter by proposal status.", choice(ProposalStatus.allCases.map(\.name)))
    static let option = Parameter(
        "option", "The index of a ranked proposal's option (default: the winner, or 0).", number)
    static let now = Parameter(
        "now", "`1` simulates against the current state instead of returning the stored result.",
        choice(["0", "1"]))
    static let wait = Parameter(
        "wait", "`final` waits until the transaction is finalized.", choice(["none", "final"]))
    static let timeout = Parameter(
        "timeout", "Timeout for `wait=final`, in milliseconds.",
        [
            "type": "integer", "minimum": 1,
            "maximum": .number(Decimal(RequestLimits.waitMillisecondsMax)),
            "default": .number(Decimal(RequestLimits.waitMillisecondsStandard)),
        ])
    static let verbose = text("verbose", "If present, includes the individual checks.")
    static let since = Parameter(
        "since", "Return events after this cursor: a height, or `height.position`.", Cursor.schema)
    static let behind = Parameter(
        "behind",
        "Maximum number of missed blocks to replay; a larger gap is reported instead.",
        [
            "type": "integer", "minimum": 1,
            "maximum": .number(Decimal(RequestLimits.behindMax)),
        ])
    static let topics = text(
        "topics",
        "Comma-separated topics: "
            + StreamTopic.allCases.map { "`\($0.rawValue)`" }.joined(separator: ", ")
            + ", and `event` for all events. The default is `block`, or `event` with a filter.",
        format: "topics")
    static let eventFilters = [
        text("type", "Only events of these comma-separated types.", format: "event-types"),
        text("account", "Only events that concern this account.", format: "address"),
        text("contract", "Only the calls and events of this contract.", format: "address"),
    ]
}
