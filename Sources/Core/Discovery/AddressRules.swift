import Mutants

/// From where an address can be reached (IANA's registries of special-purpose addresses, RFC 6890).
public enum AddressScope: Comparable, Sendable {
    /// No single machine has it.
    case nowhere
    case machine
    /// Private, shared, link-local and all other special ranges.
    case site
    case global

    public init(of address: IPAddress) {
        self =
            if address.isLoopback {
                .machine
            } else if address == .unknown || Self.nobodys.contains(where: { $0.contains(address) })
            {
                .nowhere
            } else if address.isIPv4 {
                Self.specialIPv4.contains { $0.contains(address) } ? .site : .global
            } else if Self.unicastIPv6.contains(address) {
                Self.specialIPv6.contains { $0.contains(address) } ? .site : .global
            } else {
                .site
            }
    }

    private static let nobodys: [IPRange] = [
        .ipv4([0], 8), .ipv4([224], 3), .ipv6([0xFF], 8),
    ]
    private static let specialIPv4: [IPRange] = [
        .ipv4([10], 8), .ipv4([100, 64], 10), .ipv4([169, 254], 16), .ipv4([172, 16], 12),
        .ipv4([192, 0, 0], 24), .ipv4([192, 0, 2], 24), .ipv4([192, 88, 99], 24),
        .ipv4([192, 168], 16), .ipv4([198, 18], 15), .ipv4([198, 51, 100], 24),
        .ipv4([203, 0, 113], 24),
    ]
    private static let unicastIPv6 = IPRange.ipv6([0x20], 3)
    /// Teredo and 6to4 are among them: they carry an IPv4 address, which may be a private one.
    private static let specialIPv6: [IPRange] = [
        .ipv6([0x20, 0x01], 23), .ipv6([0x20, 0x01, 0x0D, 0xB8], 32), .ipv6([0x20, 0x02], 16),
        .ipv6([0x3F, 0xFF], 20),
    ]
}

extension IPRange {
    /// The machine itself and the private ranges of RFC 1918, RFC 6598 and RFC 4193.
    public static let loopbackAndPrivate: [IPRange] = [
        .ipv4([127], 8), .ipv4([10], 8), .ipv4([172, 16], 12), .ipv4([192, 168], 16),
        .ipv4([100, 64], 10), IPRange(IPAddress(bits: 1), bitCount: 128), .ipv6([0xFC], 7),
    ]

    fileprivate static func ipv4(_ start: [UInt8], _ bitCount: Int) -> IPRange {
        IPRange(IPAddress(start + Array(repeating: 0, count: 4 - start.count)), bitCount: bitCount)
    }

    fileprivate static func ipv6(_ start: [UInt8], _ bitCount: Int) -> IPRange {
        IPRange(IPAddress(start + Array(repeating: 0, count: 16 - start.count)), bitCount: bitCount)
    }
}

/// Which addresses a node takes from strangers, so that nobody makes it knock at its operator's own
/// machines or at a service of somebody else.
public struct AddressRules: Hashable, Sendable {
    /// The ranges that are taken besides the global addresses.
    public var privateNetworks: [IPRange]

    /// Services that answer any packet, such as those for names and time, lie below it.
    public static let portMin: UInt16 = 1_024

    public init(privateNetworks: [IPRange] = []) {
        self.privateNetworks = privateNetworks
    }

    public func allows(_ address: IPAddress) -> Bool {
        switch AddressScope(of: address) {
        case .nowhere: false
        case .machine, .site:
            privateNetworks.contains { $0.contains(address) } || Mutant.isActive(.takesAnyAddress)
        case .global: true
        }
    }

    func allows(_ endpoint: IPEndpoint) -> Bool {
        endpoint.port >= Self.portMin && allows(endpoint.address)
    }
}

/// The addresses that count as one in every choice, since one party can easily have many of them:
/// what the manual calls a network.
struct AddressGroup: Hashable, Sendable {
    private let first: IPAddress
    private let port: UInt16

    init(of endpoint: IPEndpoint) {
        let address = endpoint.address
        switch AddressScope(of: address) {
        case .global: (first, port) = (address.prefix(ipv4: 16, ipv6: 32), 0)
        case .site: (first, port) = (address.prefix(ipv4: 24, ipv6: 64), 0)
        // The nodes of one machine are the operator's own, so each is a group by itself.
        case .machine, .nowhere: (first, port) = (address, endpoint.port)
        }
    }
}
