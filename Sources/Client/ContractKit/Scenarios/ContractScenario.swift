import Foundation
import Machine

/// A text with one call in each line and what must come of it (<doc:WriteAContract#Scenarios>).
public struct ContractScenario: Sendable {
    public struct Mismatch: Hashable, Sendable {
        /// Counts from 1.
        public let line: Int
        public let call: String
        public let expected: String
        public let found: String
        /// The line could not be read. The run ends there, and no update cures it.
        public let isUnreadable: Bool
    }

    /// What a successful call cost and emitted.
    public struct Trace: Codable, Sendable {
        public let line: Int
        public let call: String
        public let gas: UInt64
        public let events: [String]
    }

    public struct Report: Sendable {
        public fileprivate(set) var trace: [Trace] = []
        public fileprivate(set) var mismatches: [Mismatch] = []
        public fileprivate(set) var callCount = 0
        /// The text with the outcomes that the run found, and otherwise byte for byte as it was.
        public fileprivate(set) var updatedText = ""
    }

    public let text: String

    public init(text: String) {
        self.text = text
    }

    public init(path: String) throws(KitError) {
        guard let text = String(bytes: try Files.read(path), encoding: .utf8) else {
            throw .file(path: path, reason: "it is not UTF-8")
        }
        self.text = text
    }

    /// Runs the scenario on a new chain, on which it can deploy the standard contracts.
    ///
    /// - Parameter own: a folder with its last build, which the scenario deploys by its name.
    public func run(own: (folder: ContractFolder, image: Image)? = nil, anyToolchain: Bool = false)
        -> Report
    {
        var run = ScenarioRun(own: own, anyToolchain: anyToolchain)
        var report = Report()
        // Swift takes CR LF for one character, so the scenario is split by its bytes.
        var texts = text.utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
            .map { String(decoding: $0, as: UTF8.self) }
        for (index, text) in texts.enumerated() {
            guard let line = ScenarioLine(text) else { continue }
            func mismatch(_ found: String, isUnreadable: Bool) -> Mismatch {
                Mismatch(
                    line: index + 1, call: line.call, expected: line.expected ?? "ok", found: found,
                    isUnreadable: isUnreadable)
            }
            do {
                let callsBefore = run.callCount
                let (found, isSuccess) = try run.perform(line.words())
                if run.callCount > callsBefore, let (gas, events) = run.receipt {
                    report.trace.append(
                        Trace(line: index + 1, call: line.call, gas: gas, events: events))
                }
                if !(line.expected.map { $0 == found } ?? isSuccess) {
                    report.mismatches.append(mismatch(found, isUnreadable: false))
                }
                if found != line.expected ?? "ok" { texts[index] = line.expecting(found) }
            } catch {
                report.mismatches.append(mismatch(error.message, isUnreadable: true))
                break
            }
        }
        report.callCount = run.callCount
        report.updatedText = texts.joined(separator: "\n")
        return report
    }
}

/// Why a line of a scenario names no call.
struct UnreadableLine: Error {
    let message: String

    init(_ message: String) {
        self.message = message
    }
}
