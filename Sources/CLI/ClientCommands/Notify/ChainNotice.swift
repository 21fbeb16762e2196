import API
import Chain

/// One notification, and the payload of the generic JSON format.
struct ChainNotice: Encodable {
    /// Even when escaped, this stays below Discord's 2,000 and Slack's 4,000 characters.
    private static let textScalarsMax = 800

    /// The same in every delivery and from every node, so that receivers can drop duplicates.
    let id: String
    let type: String
    let chainId: String
    /// Contains no user text.
    let headline: String
    var text: String
    var title: String?
    var proposal: ProposalID?
    var account: AddressJSON?
    var committee: AddressJSON?
    var motion: MotionID?
    var url: String?

    /// Breaks mentions, URLs and the link syntax of Markdown and Slack with zero-width spaces.
    ///
    /// Browsers ignore them inside a host name, so they must break the syntax around it: `www.` and
    /// `http:` on the left, and a top-level domain or `](` on the right.
    static func defused(_ text: String) -> String {
        let scalars: [Unicode.Scalar] =
            [" "] + Array(text.unicodeScalars.prefix(textScalarsMax)) + [" "]
        var result: [Unicode.Scalar] = []
        for index in scalars.indices.dropFirst().dropLast() {
            let (previous, scalar, next) = (scalars[index - 1], scalars[index], scalars[index + 1])
            let isTime = scalar == ":" && isDigit(previous) && isDigit(next)
            if next == " " || isTime {
                result.append(scalar)
            } else if ".:".unicodeScalars.contains(scalar) {
                result += ["\u{200B}", scalar, "\u{200B}"]
            } else if "@/]<#~".unicodeScalars.contains(scalar) {
                result += [scalar, "\u{200B}"]
            } else {
                result.append(scalar)
            }
        }
        return String(String.UnicodeScalarView(result.prefix(textScalarsMax)))
    }

    private static func isDigit(_ scalar: Unicode.Scalar) -> Bool {
        (0x30...0x39).contains(scalar.value)
    }
}
