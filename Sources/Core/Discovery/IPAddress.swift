import Codec

/// An IP address as a number, so that it is the same however it was written.
///
/// An IPv4 address is the IPv6 address that stands for it (`::ffff:1.2.3.4`): a listener for both
/// kinds names its clients so.
public struct IPAddress: Hashable, Sendable {
    // Not one `UInt128`: Swift 6.3 corrupts the stack of an optimised async call on x86-64 if that
    // call passes a 128-bit integer on the stack.
    private let high: UInt64
    private let low: UInt64

    public var bits: UInt128 { UInt128(high) << 64 | UInt128(low) }

    /// `::`, which nobody has.
    public static let unknown = IPAddress(bits: 0)

    public init(bits: UInt128) {
        (high, low) = (UInt64(bits >> 64), UInt64(truncatingIfNeeded: bits))
    }

    /// From the 4 bytes of an IPv4 address or the 16 of an IPv6 address.
    public init(_ bytes: [UInt8]) {
        precondition(bytes.count == 4 || bytes.count == 16, "an address of \(bytes.count) bytes")
        self.init(bits: bytes.reduce(bytes.count == 4 ? 0xFFFF : 0) { $0 << 8 | UInt128($1) })
    }

    /// In the order of the network: 4 of an IPv4 address, else 16.
    public var bytes: [UInt8] {
        (0..<(isIPv4 ? 4 : 16)).reversed().map { UInt8(truncatingIfNeeded: bits >> (8 * $0)) }
    }

    public var isIPv4: Bool { bits >> 32 == 0xFFFF }

    /// Whether it can only be this machine.
    public var isLoopback: Bool {
        bits == 1 || (isIPv4 && UInt32(truncatingIfNeeded: bits) >> 24 == 127)
    }

    /// What counts as one client: an IPv4 address, or 64 bits of an IPv6 address, since one
    /// customer of a provider has all that begin with them.
    public var client: IPAddress { isLoopback ? self : prefix(ipv4: 32, ipv6: 64) }

    /// What one site has: 24 bits of an IPv4 address, or 48 of an IPv6 address.
    public var subnet: IPAddress { prefix(ipv4: 24, ipv6: 48) }

    /// The first bits of it, and zeros behind them.
    func prefix(ipv4: Int, ipv6: Int) -> IPAddress {
        let dropped = isIPv4 ? 32 - ipv4 : 128 - ipv6
        return IPAddress(bits: (bits >> dropped) << dropped)
    }
}

/// All addresses that begin with the same bits.
public struct IPRange: Hashable, Sendable {
    public let first: IPAddress
    /// Of the 32 bits of an IPv4 address, or the 128 of an IPv6 address.
    public let bitCount: Int

    public init(_ address: IPAddress, bitCount: Int) {
        precondition((0...(address.isIPv4 ? 32 : 128)).contains(bitCount), "\(bitCount) bits")
        first = address.prefix(ipv4: bitCount, ipv6: bitCount)
        self.bitCount = bitCount
    }

    public func contains(_ address: IPAddress) -> Bool {
        (first.bits ^ address.bits) >> ((first.isIPv4 ? 32 : 128) - bitCount) == 0
    }
}

/// Where a node listens, or where a packet comes from.
public struct IPEndpoint: CanonicalCodable, Hashable, Sendable {
    public let address: IPAddress
    public let port: UInt16

    public init(_ address: IPAddress, port: UInt16) {
        self.address = address
        self.port = port
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        let tag = try reader.readUInt8()
        guard tag <= 1 else { throw .unknownTag(type: "IPEndpoint", tag: UInt64(tag)) }
        address = IPAddress(try reader.readBytes(count: tag == 0 ? 4 : 16))
        // An IPv4 address has one form, the short one.
        guard address.isIPv4 == (tag == 0) else { throw .invalidValue(type: "IPEndpoint") }
        port = try reader.readUInt16()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(UInt8(address.isIPv4 ? 0 : 1))
        writer.writeBytes(address.bytes)
        writer.write(port)
    }
}
