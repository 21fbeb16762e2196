import API
import Chain
import Cryptography
import Foundation

/// Why a request failed. Transport errors are `URLError`s, an invalid proof is a
/// `LightClientError`, and a valid but unusable block is a `BlockTrustError`.
public enum NodeClientError: Error, Sendable {
    /// The text is not an API URL.
    case address(String)
    /// The node's genesis has this hash instead of the requested one.
    case otherChain(Digest)
    /// The node refuses; programs compare the problem's `code`. This proves nothing about a
    /// submitted transaction.
    case refused(ProblemJSON)
    /// The response, with this HTTP status, is not from a node of this version.
    case unreadable(status: Int)
    /// The node's dry run failed, so nothing was signed.
    case wouldFail(SimulationJSON)
    /// The node asks for more than the limit.
    case feeTooHigh(Amount)
    /// The node built another transaction than requested, or one with an implausible expiry.
    case otherTransaction
    /// The node's proof is missing or incomplete. After a submission, the outcome is unknown.
    case unproven
    /// This earlier transaction has the same sender, actions and memo, and no proven outcome yet.
    case unsettled(SignedTransaction)
    /// The submitted transaction is proven to have expired or been replaced.
    case notExecuted(TransactionStatusJSON)
}

// Descriptions quote only a node's error code, so that its sentences cannot pass for advice.
extension NodeClientError: CustomStringConvertible, LocalizedError {
    public var errorDescription: String? { description }

    public var description: String {
        switch self {
        case .address:
            "Invalid node URL. Use the form https://HOST or http://HOST:PORT."
        case .otherChain(let hash):
            "The node serves another chain, with genesis hash \(hash). Use another node. After a "
                + "chain restart, get the new genesis hash from a source that you trust."
        case .refused(let problem):
            "The node refused the request (\(Self.printable(problem.code))). \(Self.resubmission)"
        case .unreadable(let status):
            "Cannot read the response (HTTP \(status)). Check the URL, or use another node. "
                + Self.resubmission
        case .wouldFail(let simulation):
            "The node's dry run failed (\(Self.printable(simulation.code))), so nothing was "
                + "signed. Correct the actions, or use another node."
        case .feeTooHigh(let fee):
            "The node asks for a fee of \(fee.value) base units, so nothing was signed. Raise "
                + "`feeLimit`, or use another node or lane."
        case .otherTransaction:
            "The node built another transaction than you requested, so nothing was signed. Use "
                + "another node."
        case .unproven:
            "The node did not prove its response. Use another node, or an archive node for old "
                + "data. \(Self.resubmission)"
        case .unsettled(let earlier):
            "Transaction \(earlier.id) is identical or was refused, and may have been executed. "
                + "Pass it to `submit` or `status(of:)` to learn its outcome. Equal payments that "
                + "overlap need different memos."
        case .notExecuted(let status):
            "The transaction can no longer be executed. \(status.detail)"
        }
    }

    private static let resubmission =
        "If you submitted a transaction, it may still be executed: `submit` the same one again "
        + "instead of building a new one."

    private static func printable(_ code: String) -> String {
        String(code.prefix(64).filter { $0.isASCII && ($0.isLetter || "._".contains($0)) })
    }
}
