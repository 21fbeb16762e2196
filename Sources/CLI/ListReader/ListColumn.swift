/// What a list's column means.
public enum ListColumn: Sendable {
    case address, amount, asset, tokenType, stake, validator, vesting, cliff, vestingAmount
    /// Has no effect on the chain, such as a name or an e-mail address.
    case other
    /// Looks like a schedule or another asset, so ignoring it could pay the wrong thing.
    case suspect
    /// May hold the amounts, so the user must choose.
    case unclear
    /// Needs no checks, because of the user's choices.
    case ignored
}

/// A column's title, understood: `Amount (ALT)` has the meaning `amount` and the unit `alt`.
struct ListTitle {
    private static let names: [(ListColumn, [String])] = [
        (.address, ["address", "account", "recipient", "receiver", "wallet", "to", "addr"]),
        (.address, ["recipient address", "receiver address", "wallet address", "account address"]),
        (.address, ["adresse", "empfänger", "destinataire", "bénéficiaire"]),
        (.amount, ["amount", "value", "balance", "tokens", "allocation", "token amount"]),
        (.amount, ["betrag", "montant"]),
        (.asset, ["asset", "token", "symbol", "denom", "currency", "unit", "coin", "ticker"]),
        (
            .asset,
            [
                "token symbol", "asset symbol", "ccy", "währung", "devise", "monnaie", "jeton",
                "einheit",
            ]
        ),
        (.tokenType, ["token type"]), (.stake, ["stake", "staked", "stake amount"]),
        (.validator, ["validator"]),
        (.vesting, ["vesting", "vesting period", "vesting duration", "over"]),
        (.cliff, ["cliff", "vesting cliff"]), (.vestingAmount, ["vesting amount", "locked"]),
    ]
    private static let suspectWords: Set = [
        "start", "end", "duration", "schedule", "release", "coin", "symbol", "laufzeit", "durée",
    ]
    private static let suspectPrefixes = [
        "vest", "cliff", "lock", "unlock", "token", "asset", "currenc", "denom", "sperr", "bloca",
    ]
    private static let personTitles: Set = [
        "name", "nom", "email", "emailaddress", "emailadresse", "adresseemail", "courriel",
    ]
    private static let textWords: Set = [
        "nom", "member", "membre", "mitglied", "courriel", "note", "notes", "notiz", "memo",
        "comment", "comments", "description", "remark", "remarks", "team", "role", "group", "tx",
        "hash",
    ]
    private static let numberWords: Set = [
        "no", "nr", "id", "number", "phone", "mobile", "tel", "zip", "postcode", "date",
        "timestamp", "joined", "year", "age", "hours", "days", "invoice", "ticket",
    ]
    private static let thirdPartyWords: Set = ["by", "from", "von", "par"]
    private static let thirdPartyPrefixes = [
        "sender", "payer", "funder", "sponsor", "referr", "inviter", "approver", "delegate",
        "representative",
    ]
    private static let statusWords: Set = ["status", "statut", "paid", "sent", "bezahlt", "payé"]
    private static let statusQualifiers: Set = [
        "payment", "payout", "tx", "is", "already", "date", "on", "out",
    ]

    let meaning: ListColumn
    let isStatus: Bool
    /// Whether the title names someone other than the recipient, as `Referred by` does.
    let isThirdParty: Bool
    /// Whether the title explains numbers that are not amounts.
    let isNumeric: Bool
    /// Whether the title is known to have no effect, so that its cells need less scrutiny.
    let isFamiliar: Bool
    /// In lower case. It holds all that follows the name, so that no qualifier is dropped.
    let unit: String
    /// Whether only a header has such a cell.
    let marksHeader: Bool

    init(_ title: String) {
        let name = title.prefix { $0 != "(" && $0 != "[" }
        var words = name.words
        // Hyphens stay, because a user's token has a symbol such as `gold-1`.
        var unit = title[name.endIndex...].lowercased()
            .split { !$0.isLetter && !$0.isNumber && $0 != "-" }.map(String.init)
        let isSymbol = name.split { !$0.isLetter && !$0.isNumber }.last?.allSatisfy(\.isUppercase)
        // `Amount in ALT` and `Amount ALT`, but not `Amount due`.
        for length in [2, 1] where Self.meaning(of: words) == nil {
            guard Self.meaning(of: words.dropLast(length)) == .amount,
                length == 2 ? words.suffix(2).first == "in" : isSymbol == true
            else { continue }
            unit = words.suffix(length) + unit
            words.removeLast(length)
        }
        let signs = title.filter { $0.isCurrencySymbol || $0 == "%" || $0 == "‰" }.map(String.init)
        self.unit = (unit.drop { $0 == "in" } + signs).joined(separator: " ")
        meaning = Self.meaning(of: words) ?? Self.doubt(about: title.words)
        let subject = words.filter { !Self.statusQualifiers.contains($0) }
        isStatus = subject.count == 1 && Self.statusWords.contains(subject[0])
        isThirdParty = title.words.contains { word in
            Self.thirdPartyWords.contains(word)
                || Self.thirdPartyPrefixes.contains(where: word.hasPrefix)
        }
        // `Comment count` is no amount, but `Count` alone may be one.
        let countsText = words == ["tx", "count"] || words == ["comment", "count"]
        isNumeric = title == "#" || countsText || words.contains(where: Self.numberWords.contains)
        isFamiliar =
            isNumeric
            || words.contains {
                Self.textWords.contains($0) || $0.hasSuffix("name") || $0.hasSuffix("mail")
            }
        marksHeader =
            meaning == .address || meaning == .amount
            || Self.personTitles.contains(words.joined())
    }

    private static func doubt(about words: [String]) -> ListColumn {
        let isQuantity = words.contains {
            $0 == "tokens" || ["amount", "betrag", "montant"].contains(where: $0.hasPrefix)
        }
        // `Tokens earned` names no other asset.
        let isSuspect = words.filter { !isQuantity || !["token", "tokens"].contains($0) }.contains {
            suspectWords.contains($0) || suspectPrefixes.contains(where: $0.hasPrefix)
        }
        return isSuspect ? .suspect : isQuantity ? .unclear : .other
    }

    private static func meaning(of words: some Sequence<String>) -> ListColumn? {
        let name = words.joined(separator: " ")
        return names.first { $1.contains(name) }?.0
    }
}
