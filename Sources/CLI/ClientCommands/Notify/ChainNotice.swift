import API
import Chain

/// One notification, and the payload of the generic JSON format.
struct ChainNotice: Encodable {
    /// Even when escaped, this stays below Discord's 2,000 and Slack's 4,000 characters.
    private static let textScalarsMax = 600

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

    /// A zero-width space breaks `@everyone` and URLs, also on servers that only imitate Slack.
    static func defused(_ text: String) -> String {
        let scalars = Array(text.unicodeScalars.prefix(textScalarsMax))
        let following: [Unicode.Scalar] = Array(scalars.dropFirst()) + [" "]
        return zip(scalars, following).map { scalar, next -> String in
            let needsBreak: Bool = "@/.".unicodeScalars.contains(scalar) && next != " "
            return needsBreak ? "\(scalar)\u{200B}" : String(scalar)
        }.joined()
    }
}
