import Chain
import Foundation
import Logging
import Networking
import ServiceLifecycle

/// The clock of one node and its ways to the others: as the machine has them, and on a development
/// chain as the node's settings and a file of `DevelopmentConditions` say.
struct Surroundings: Sendable {
    let clock: WallClock
    /// nil for a node without a file of conditions.
    private let told: (path: String, first: DevelopmentConditions)?
    private let logger: Logger

    /// - Throws: for a setting that the kind of the chain forbids, or a file that cannot be
    ///   followed.
    init(
        _ configuration: NodeConfiguration, _ genesis: Genesis, _ logger: Logger
    ) throws(NodeError) {
        self.logger = logger
        let offset = configuration.clockOffsetMilliseconds
        let path = configuration.conditions
        clock = WallClock(ownOffset: offset)
        if genesis.kind != .development {
            guard offset == 0 else {
                throw .developmentOnly(setting: NodeConfiguration.clockKey)
            }
            guard path.isEmpty else {
                throw .developmentOnly(setting: NodeConfiguration.conditionsKey)
            }
        }
        if offset != 0 {
            logger.warning(
                "Using a shifted wall clock.", metadata: ["milliseconds": "\(offset)"])
        }
        guard !path.isEmpty else {
            told = nil
            return
        }
        do throws(ConditionsError) {
            let conditions = try DevelopmentConditions(reading: path)
            clock.set(offsetMilliseconds: conditions.clockOffsetMilliseconds)
            told = (path, conditions)
        } catch {
            throw .invalidConditions(error.description)
        }
    }

    /// Makes the ways from the others what they are, before anybody is called.
    func place(_ network: Network) {
        if let told { apply(told.first, to: network) }
    }

    /// Follows the file until the node stops. One that is damaged changes nothing.
    func follow(_ network: Network) async {
        guard let told else { return }
        await cancelWhenGracefulShutdown {
            var current = told.first
            var problem: ConditionsError?
            let pause = Duration.milliseconds(DevelopmentConditions.lookMilliseconds)
            while (try? await Task.sleep(for: pause)) != nil {
                do throws(ConditionsError) {
                    let next = try DevelopmentConditions(reading: told.path)
                    problem = nil
                    guard next != current else { continue }
                    try? await Task.sleep(for: .milliseconds(Self.wait(until: next.since)))
                    apply(next, to: network)
                    current = next
                } catch {
                    if error != problem {
                        logger.warning(
                            "Cannot apply the devnet conditions; keeping the previous ones.",
                            metadata: ["problem": "\(error)"])
                    }
                    problem = error
                }
            }
        }
    }

    /// A longer time than any notice is a mistake in the file.
    private static func wait(until time: Timestamp) -> UInt64 {
        min(
            time.lowered(by: Timestamp.machine.value).value,
            2 * DevelopmentConditions.noticeMilliseconds)
    }

    private func apply(_ conditions: DevelopmentConditions, to network: Network) {
        let links = conditions.links(to: network.localID.publicKey)
        clock.set(offsetMilliseconds: conditions.clockOffsetMilliseconds)
        network.setLinks(links)
        logger.notice(
            "Applied the devnet conditions.",
            metadata: [
                "clockOffsetMilliseconds": "\(conditions.clockOffsetMilliseconds)",
                "unheardNodes": "\(links.values.count { $0.isCut })",
            ])
    }
}
