import API
import AlthingClient
import Chain
import Codec
import Cryptography
import Foundation

/// The Swift side of outcomes/swift_scenarios.py: a program that pays as the manual says.
struct PayingProgram {
    private struct Call: Decodable {
        let operation, node, secret, payee: String
        let genesisHash: Digest
    }

    private struct Report: Encodable {
        /// A transaction status, or `unsettled` for a refused repeat.
        let status: String
        var error: String?
    }

    private var clients: [String: NodeClient] = [:]
    private var lastSigned: SignedTransaction?

    /// Responds to each line of JSON with another.
    static func run() async throws {
        var program = PayingProgram()
        while let line = readLine() {
            let call = try JSONDecoder().decode(Call.self, from: Data(line.utf8))
            let report: Report
            do {
                report = Report(status: try await program.perform(call))
            } catch NodeClientError.unsettled {
                report = Report(status: "unsettled")
            } catch NodeClientError.notExecuted(let proven) {
                report = Report(status: proven.status.rawValue)
            } catch {
                report = Report(status: "unknown", error: "\(error)")
            }
            FileHandle.standardOutput.write(Data(json(report) + [UInt8(ascii: "\n")]))
        }
    }

    private mutating func perform(_ call: Call) async throws -> String {
        let node =
            if let known = clients[call.node] { known } else {
                try await NodeClient(call.node, genesisHash: call.genesisHash)
            }
        clients[call.node] = node
        let result: TransactionJSON
        switch (call.operation, lastSigned) {
        case ("send", _):
            let payment = Action.transfer(
                to: try Address(text: call.payee), asset: .native, amount: Amount(1_000_000))
            result = try await node.send(
                [payment], signedBy: SigningKey(seed: [UInt8](hex: call.secret) ?? []),
                feeLimit: Amount(10_000), onSigned: { lastSigned = $0 })
        case ("submit", let signed?): result = try await node.submit(signed)
        case ("status", let signed?):
            return try await node.status(of: signed.transaction).status.rawValue
        case ("get", let signed?): result = try await node.get(Routes.transaction, signed.id.hex)
        default: preconditionFailure("\(call.operation) is an operation, and follows a signature")
        }
        return result.status == "ok" ? "succeeded" : result.status
    }
}
