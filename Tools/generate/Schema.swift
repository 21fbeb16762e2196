/// The protocol, as the files in `Sources/Schema` describe it. That directory's README has the
/// notation.
struct Schema: Sendable {
    /// In the order of the files.
    var declarations: [Declaration] = []

    /// Nil for a name that no declaration has.
    subscript(name: String) -> Declaration? { declarations.first { $0.name == name } }

    /// Nil for a primitive, an optional or a list.
    subscript(type: FieldType) -> Declaration? {
        if case .named(let name) = type { self[name] } else { nil }
    }

    func all(_ kind: Declaration.Kind) -> [Declaration] { declarations.filter { $0.kind == kind } }
}

/// What follows a `|`: a name, and perhaps a value.
typealias Attributes = [String: String]

/// A line without indentation, and its members.
struct Declaration: Sendable {
    enum Kind: String, Sendable {
        case `struct`, `enum`, choice, id, keys, modules, limit, rule, trait
    }

    let kind: Kind
    let name: String
    /// The file's name without its extension.
    let file: String
    var doc: [String] = []
    var attributes: Attributes = [:]
    /// A limit's expression.
    var value = ""
    var fields: [Field] = []
    var cases: [Case] = []

    /// Whether its Swift type is hand-written.
    var isCustom: Bool { attributes["custom"] != nil }
    var allFields: [Field] { fields + cases.flatMap(\.fields) }
}

/// A numbered member: a variant, a choice or a state key.
struct Case: Sendable {
    /// More than one if the case's field decodes the tag itself.
    let tags: ClosedRange<Int>
    let name: String
    /// In the API, JavaScript and the specification.
    let publicName: String
    let fields: [Field]
    /// What a state key stores.
    let value: FieldType?
    var doc: [String] = []
    var attributes: Attributes = [:]

    var tag: Int { tags.lowerBound }
}

struct Field: Sendable {
    let name: String
    let publicName: String
    let type: FieldType
    /// Any of `_`, `var`, `internal` and `tail`.
    var modifiers: Set<String> = []
    /// Whether JSON lists the type's fields in place of this one.
    var isSpread = false
    /// Whether a state key has its complement.
    var isDescending = false
    /// The most bytes or elements, as an expression.
    var bound: String?
    /// When a hand-written codec has the field.
    var condition: String?
    var defaultValue: String?
    var doc: [String] = []

    var isLabeled: Bool { !modifiers.contains("_") }
}

indirect enum FieldType: Equatable, Sendable {
    case primitive(Primitive)
    case named(String)
    case optional(FieldType)
    case list(FieldType)

    /// Without optionals and lists around it.
    var element: FieldType {
        switch self {
        case .primitive, .named: self
        case .optional(let type), .list(let type): type.element
        }
    }
}

enum Primitive: String, Sendable {
    case u8, u16, u32, u64, u128, i64, bool
    case amount, power, time, height, epoch, view
    case address, hash, key, p256, signature, bits512
    /// With a length.
    case text, bytes
    /// All remaining bytes, without a length.
    case rest

    /// The fewest bytes of its encoding.
    var size: Int {
        switch self {
        case .rest: 0
        case .u8, .bool, .text, .bytes: 1
        case .u16: 2
        case .u32: 4
        case .u64, .i64, .amount, .power, .time, .height, .epoch, .view: 8
        case .u128: 16
        case .address, .hash, .key: 32
        case .p256: 33
        case .signature, .bits512: 64
        }
    }
}
