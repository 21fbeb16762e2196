import Chain
import Cryptography
import Foundation
import Networking

/// What the nodes of a development chain are told of the world while they run: which time it is,
/// and how far they are from each other.
///
/// All of them read one file, and each follows it from the same moment on, so that no clock is
/// ahead of the others. `althing devnet` writes it; no other kind of chain takes the setting that
/// names it.
public struct DevelopmentConditions: Codable, Equatable, Sendable {
    public struct Place: Codable, Equatable, Sendable {
        /// The network key of a node.
        public var node: PublicKey
        /// Nodes of different groups do not hear each other.
        public var group: Int
        /// What messages from it and to it take longer; between two such nodes the greater counts.
        public var delayMilliseconds: Int64

        public init(node: PublicKey, group: Int = 0, delayMilliseconds: Int64 = 0) {
            self.node = node
            self.group = group
            self.delayMilliseconds = delayMilliseconds
        }
    }

    /// From when on it is so, by the clock of the machine.
    public var since: Timestamp
    /// What is added to that clock.
    public var clockOffsetMilliseconds: Int64
    public var places: [Place]

    public init(since: Timestamp, clockOffsetMilliseconds: Int64 = 0, places: [Place] = []) {
        self.since = since
        self.clockOffsetMilliseconds = clockOffsetMilliseconds
        self.places = places
    }

    /// A century: longer than any schedule of a chain, and no sum overflows.
    public static let clockOffsetMax: Int64 = 100 * 31_536_000_000
    /// Longer than a connection lives without an answer.
    public static let delayMax: Int64 = 20_000

    /// How often a node looks at the file.
    static let lookMilliseconds: Int64 = 50
    /// How long before `since` a writer has to have the file in place: every node has seen it then,
    /// also on a machine with much to do.
    public static let noticeMilliseconds: UInt64 = 250

    /// The ways from the others to a node.
    func links(to node: PublicKey) -> [PeerID: Link] {
        let own = places.first { $0.node == node } ?? Place(node: node)
        return Dictionary(
            places.filter { $0.node != node }.map { place in
                (
                    PeerID(place.node),
                    Link(
                        isCut: place.group != own.group,
                        delayMilliseconds: max(place.delayMilliseconds, own.delayMilliseconds))
                )
            }, uniquingKeysWith: { $1 })
    }

    /// - Throws: what is wrong with it.
    init(reading file: String) throws(ConditionsError) {
        guard let data = FileManager.default.contents(atPath: file) else {
            throw ConditionsError(path: file, problem: "it cannot be read")
        }
        do {
            self = try JSONDecoder().decode(DevelopmentConditions.self, from: data)
        } catch {
            throw ConditionsError(path: file, problem: "\(error)")
        }
        let offsets = -Self.clockOffsetMax...Self.clockOffsetMax
        let delays = 0...Self.delayMax
        guard offsets.contains(clockOffsetMilliseconds),
            places.allSatisfy({ delays.contains($0.delayMilliseconds) })
        else { throw ConditionsError(path: file, problem: "a duration in it is too long") }
    }
}

/// A file of conditions that cannot be followed.
struct ConditionsError: Error, Equatable, CustomStringConvertible {
    let path: String
    let problem: String

    var description: String { "\(path): \(problem)" }
}
