import Chain
import Codec
import Cryptography
import Foundation

/// What somebody wants to do, as `/v1/txs/build` takes it.
public struct IntentJSON: Codable, Sendable {
    public let sender: AddressJSON
    /// As the API shows them. What follows from other fields may be left out: texts beside values,
    /// and the native asset.
    public let actions: ActionList
    /// A text of at most 256 bytes.
    public let memo: String?
    /// What the fee may reach; without it the least that gets in.
    public let maxFee: Amount?
    public let lane: UInt16?
    /// Without it the next one that is free.
    public let sequence: Digits<UInt64>?
    /// The last height at which a block may contain it; without it some thousand blocks ahead.
    public let validUntil: Height?
    /// The time from which no block may contain it. Needs protocol version 3.
    public let expiresAtMs: Timestamp?
    /// The sender's `rightsVersion` that the signers reviewed. Needs protocol version 3. If it is
    /// left out, the current one is used where the account requires it.
    public let rightsVersion: Number?
    /// Who pays, if not the sender; signs too.
    public let feePayer: AddressJSON?

    enum CodingKeys: String, CodingKey, CaseIterable {
        case sender, actions, memo, maxFee, lane, sequence, feePayer, validUntil
        case expiresAtMs, rightsVersion
    }
}

/// As many actions as one transaction may have.
public struct ActionList: SelfDescribing, Codable, Sendable {
    public static func schema(in book: SchemaBook) -> AnyJSON {
        let specific = AnyJSON.defaults.flatMap { type, fields in
            fields.keys.map { "\(type).\($0)" }
        }
        let action = book.schema(
            ofWritten: ActionJSON.self, omissible: Set(specific + AnyJSON.usual.keys))
        return [
            "type": "array", "items": action, "minItems": 1,
            "maxItems": .number(Decimal(Limits.transactionActionsMax)),
        ]
    }
    public static var sample: ActionList { ActionList(items: []) }

    public let items: [ActionJSON]

    init(items: [ActionJSON]) {
        self.items = items
    }

    public init(from decoder: any Decoder) throws {
        items = try [ActionJSON](from: decoder)
    }

    public func encode(to encoder: any Encoder) throws { try items.encode(to: encoder) }

    func values(writtenAs written: AnyJSON?, _ chain: ChainDescription) throws(IntentProblem)
        -> [Action]
    {
        guard (1...Limits.transactionActionsMax).contains(items.count) else {
            throw IntentProblem("actions", "1 to \(Limits.transactionActionsMax) are allowed")
        }
        let actions = try items.reading("actions") { json throws(IntentProblem) in
            try Action(json, chain).checked()
        }
        let shown = AnyJSON.list(
            try actions.map { action throws(IntentProblem) in
                try readIntent(json(ActionJSON(action, chain)))
            })
        if let problem = written?.difference(from: shown) {
            throw problem.within("actions")
        }
        return actions
    }
}

/// An intent that was read and understood as a whole.
public struct TransactionIntent: Sendable {
    public let sender: Address
    public let actions: [Action]
    public let memo: [UInt8]
    public let maxFee: Amount?
    public let lane: UInt16
    public let sequence: UInt64?
    public let feePayer: Address?
    public let validUntil: Height?
    public let expiresAt: Timestamp?
    public let rightsVersion: UInt64?

    public static let bytesMax = 256 * 1_024

    /// Reads the JSON of an intent.
    ///
    /// What is signed has to be what was written: the actions are shown once more, and a field that
    /// is not there then, or says something else, is refused.
    public init(reading bytes: [UInt8], _ chain: ChainDescription) throws(IntentProblem) {
        let known = IntentJSON.CodingKeys.allCases.map(\.rawValue)
        let fields = try AnyJSON.fields(of: bytes, known: known)
        // Of a number that is too large the library does not say where it stands.
        if case .number(let lane)? = fields["lane"], lane > Decimal(UInt16.max) {
            throw IntentProblem("lane", "must be at most \(UInt16.max)")
        }
        let intent: IntentJSON = try readIntent(json(AnyJSON.object(fields).completed))
        sender = try chain.address(intent.sender, "sender")
        feePayer = try intent.feePayer.map { address throws(IntentProblem) in
            try chain.address(address, "feePayer")
        }
        (maxFee, lane, sequence) = (intent.maxFee, intent.lane ?? 0, intent.sequence?.value)
        (validUntil, expiresAt) = (intent.validUntil, intent.expiresAtMs)
        rightsVersion = intent.rightsVersion?.value
        memo = Array((intent.memo ?? "").utf8)
        guard memo.count <= Limits.memoBytesMax else {
            throw IntentProblem("memo", "exceeds \(Limits.memoBytesMax) bytes")
        }
        actions = try intent.actions.values(writtenAs: fields["actions"], chain)
    }
}

func readIntent<Value: Decodable>(_ bytes: [UInt8]) throws(IntentProblem) -> Value {
    do {
        return try JSONDecoder().decode(Value.self, from: Data(bytes))
    } catch let error as DecodingError {
        throw IntentProblem(error)
    } catch {
        throw IntentProblem("", "it is not JSON")
    }
}

extension Action {
    /// The same, if its encoding is one that everybody reads: texts and lists have bounds.
    fileprivate func checked() throws(IntentProblem) -> Action {
        do {
            return try Action(decoding: encoded())
        } catch .lengthOutOfBounds(let length, let limit) {
            throw IntentProblem(
                "", "a string or list has length \(length); the limit is \(limit)")
        } catch {
            throw IntentProblem("", "contains an invalid value")
        }
    }
}

extension AnyJSON {
    /// No action has objects and lists within one another nearly so deep.
    private static let depthMax = 32

    /// The fields of a request's object, of which none may be misspelled.
    static func fields(of bytes: [UInt8], known: [String]) throws(IntentProblem) -> [String:
        AnyJSON]
    {
        guard depth(of: bytes) <= depthMax else {
            throw IntentProblem("", "nested too deeply")
        }
        guard let written: AnyJSON = try? readIntent(bytes) else {
            throw IntentProblem("", "invalid JSON")
        }
        guard case .object(let fields) = written else {
            throw IntentProblem("", "expected an object")
        }
        if let name = fields.keys.sorted().first(where: { !known.contains($0) }) {
            throw IntentProblem(
                name, "unknown field; expected one of \(known.joined(separator: ", "))")
        }
        if let name = known.first(where: { fields[$0] == .null }) {
            throw IntentProblem(name, "must not be null; set a value or omit the field")
        }
        return fields
    }

    /// How deep objects and lists stand within one another, before anybody walks through them.
    static func depth(of bytes: [UInt8]) -> Int {
        var (depth, most) = (0, 0)
        var isText = false
        var isEscaped = false
        for byte in bytes {
            if isEscaped {
                isEscaped = false
            } else if isText {
                isEscaped = byte == UInt8(ascii: "\\")
                isText = byte != UInt8(ascii: "\"")
            } else if byte == UInt8(ascii: "\"") {
                isText = true
            } else if byte == UInt8(ascii: "{") || byte == UInt8(ascii: "[") {
                depth += 1
                most = max(most, depth)
            } else if byte == UInt8(ascii: "}") || byte == UInt8(ascii: "]") {
                depth -= 1
            }
        }
        return most
    }

    /// What may be left out of actions, wherever it belongs.
    fileprivate static let usual: [String: AnyJSON] = [
        "asset": 0, "text": "", "time": "", "start": "", "cliff": "", "end": "", "supply": [],
        "payments": [], "arguments": "", "over": 0,
    ]

    /// The same by action type. Content hashes have no default: they say what the signer reviewed.
    fileprivate static let defaults: [String: [String: AnyJSON]] = [
        "openMotion": ["expires": .number(Decimal(Motion.defaultLifetime))],
        "appointCommittee": ["term": 0], "electCommittee": ["term": 0],
    ]

    private static let estimates = [
        (offset: "startAfterMs", names: ["start", "startMs", "cliff", "cliffMs", "end", "endMs"]),
        (offset: "afterMs", names: ["time", "timeMs"]), (offset: "tranches", names: ["amount"]),
    ]

    /// With what may be left out; a decoder passes over fields that a type does not have.
    var completed: AnyJSON {
        switch self {
        case .object(let fields):
            .object(
                AnyJSON.usual.merging(AnyJSON.defaults[fields["type"]?.plain ?? ""] ?? [:]) { $1 }
                    .merging(fields.mapValues(\.completed)) { $1 })
        case .list(let items): .list(items.map(\.completed))
        case .null, .boolean, .number, .text: self
        }
    }

    /// A value without parts as a text.
    var plain: String {
        switch self {
        case .text(let text): text
        case .number(let number): "\(number)"
        case .boolean(let value): "\(value)"
        case .null, .list, .object: ""
        }
    }

    /// The first thing here that another value lacks or has otherwise; it may have more.
    fileprivate func difference(from other: AnyJSON) -> IntentProblem? {
        switch (self, other) {
        case (.object(let fields), .object(let others)):
            // The CLI prints these beside the offsets of a relative schedule.
            let estimates = Self.estimates.first { fields[$0.offset] != nil }?.names ?? []
            for (name, value) in fields.sorted(by: { $0.key < $1.key })
            where others[name] != nil || !estimates.contains(name) {
                guard let other = others[name] else {
                    return IntentProblem(name, "unknown field")
                }
                if let problem = value.difference(from: other) { return problem.within(name) }
            }
            return nil
        case (.list(let items), .list(let others)):
            for (index, (item, other)) in zip(items, others).enumerated() {
                if let problem = item.difference(from: other) {
                    return problem.within("[\(index)]")
                }
            }
            return nil
        default:
            // Addresses may be written in capitals, and numbers as texts.
            guard plain.lowercased() != other.plain.lowercased() else { return nil }
            return IntentProblem(
                "",
                "`\(plain)` is inconsistent with the other fields, which imply "
                    + "`\(other.plain)`")
        }
    }
}
