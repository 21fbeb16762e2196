import Chain
import Texts

extension EndpointText {
    /// Refuses what peers could never dial before anybody signs it; empty tells nobody.
    public static func check(_ text: String, _ name: String) throws(CommandError) {
        guard !text.isEmpty, let problem = problem(text) else { return }
        throw CommandError(
            "endpoint.invalid", "\(name) `\(printable(text))`: \(problem)", exit: .usage)
    }
}
