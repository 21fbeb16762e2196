import Chain
import Foundation

/// Bounds of what a request may ask for.
public enum RequestLimits {
    public static let pageItemsMax = 100
    public static let pageItemsStandard = 20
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
                "limit", "How many items a page has at most.",
                [
                    "type": "integer", "minimum": 1,
                    "maximum": .number(Decimal(RequestLimits.pageItemsMax)),
                ]),
            Parameter(
                "cursor", "`next` of the page before.",
                cursor == "number" ? number : ["type": "string", "format": .text(cursor)]),
        ]
    }

    static let account = text("address", "An account's address.", format: "address")
    static let key = Parameter(
        "key", "A public key: `HEX` for Ed25519, `p256:HEX` or `passkey:HEX`.",
        ["type": "string", "pattern": "^((ed25519:)?|(p256|passkey):0[23])[0-9a-f]{64}$"])
    static let table = Parameter(
        "table", "A table's number.", ["type": "integer", "minimum": 0, "maximum": 255])
    static let proposal = number("id", "A proposal's number.")
    static let root = text("root", "The root of a document.", format: "hash")
    /// Anybody can propose the root of another's document with a wrong length.
    static let length = number("length", "Its length in bytes.")

    static let validator = text(
        "id", "The index of its seat, its consensus key, or its operator's address.",
        format: "validator")
    static let voter = text(
        "voter", "Adds to each proposal, as `mine`, what this account could do and did.",
        format: "address")
    static let historyKind = Parameter(
        "kind", "Only such things.", choice(HistoryKind.allCases.map(\.rawValue)))
    static let query = Parameter(
        "q", "What to look for.",
        [
            "type": "string", "pattern": "[^ \\t\\r\\n]",
            "maxLength": .number(Decimal(RequestLimits.queryMax)),
        ],
        isRequired: true)
    static let epochs = Parameter(
        "limit", "How many epochs the answer has at most.",
        [
            "type": "integer", "minimum": 1,
            "maximum": .number(Decimal(EpochProofs.countMax)),
        ])
    static let at = Parameter(
        "at", "The height of the block after which the answer was so.",
        ["type": "string", "pattern": "^[1-9][0-9]{0,18}$"])
    static let proof = Parameter(
        "proof", "`1` for the records that the answer was made of, with their proofs.",
        choice(["0", "1"]))

    static let status = Parameter(
        "status", "Only proposals with this status.", choice(ProposalStatus.allCases.map(\.name)))
    static let now = Parameter(
        "now", "`1` for what it would do over the present state, not the stored answer.",
        choice(["0", "1"]))
    static let wait = Parameter(
        "wait", "`final` answers when the transaction is final.", choice(["none", "final"]))
    static let timeout = Parameter(
        "timeout", "For how many milliseconds `wait=final` waits.",
        [
            "type": "integer", "minimum": 1,
            "maximum": .number(Decimal(RequestLimits.waitMillisecondsMax)),
            "default": .number(Decimal(RequestLimits.waitMillisecondsStandard)),
        ])
    static let verbose = text("verbose", "Says why, whatever its value.")
    static let since = Parameter(
        "since", "What happened behind this place: a height, or `height.position`.", Cursor.schema)
    static let behind = Parameter(
        "behind",
        "How many blocks that it missed a client wants to hear of; where there are more it is told "
            + "of the gap.",
        [
            "type": "integer", "minimum": 1,
            "maximum": .number(Decimal(RequestLimits.behindMax)),
        ])
    static let topics = text(
        "topics",
        "What to tell, with commas between: "
            + StreamTopic.allCases.map { "`\($0.rawValue)`" }.joined(separator: ", ")
            + ". Without it blocks alone.", format: "topics")
}
