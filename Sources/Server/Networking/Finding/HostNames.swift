import Discovery
import Glibc
import NIOCore
import Sockets

/// What the names of hosts stood for when they were last looked up. The book knows addresses only.
struct HostNames: Sendable {
    private struct Entry {
        var addresses: [IPAddress] = []
        var failures = 0
        var foundAt = NIODeadline.distantPast
        /// Nil while it is being looked up.
        var dueAt: NIODeadline?
    }

    /// A name may stand for many nodes, as the seed of a chain does.
    static let addressesMax = 16
    static let refresh = TimeAmount.minutes(10)
    static let retry = TimeAmount.seconds(5)

    private var entries: [String: Entry] = [:]

    /// Forgets all names but these.
    mutating func keep(_ hosts: [String]) {
        let names = Set(hosts.filter { IPAddress(text: $0) == nil })
        entries = entries.filter { names.contains($0.key) }
        for name in names where entries[name] == nil { entries[name] = Entry(dueAt: .distantPast) }
    }

    func addresses(of host: String) -> [IPAddress] {
        IPAddress(text: host).map { [$0] } ?? entries[host]?.addresses ?? []
    }

    /// The names that are to be looked up now; each is given once until its result is there.
    mutating func due(at now: NIODeadline) -> [String] {
        let names = entries.compactMap { $0.value.dueAt.map { $0 <= now } == true ? $0.key : nil }
        for name in names { entries[name]?.dueAt = nil }
        return names
    }

    /// A name that cannot be looked up keeps what it had, and is tried ever more seldom.
    ///
    /// - Returns: whether it has just begun to fail.
    @discardableResult
    mutating func found(_ addresses: [IPAddress], for name: String, at now: NIODeadline) -> Bool {
        guard var entry = entries[name] else { return false }
        if addresses.isEmpty {
            entry.dueAt = now + Self.retry * (1 << min(entry.failures, 3))
            entry.failures += 1
        } else {
            entry = Entry(addresses: addresses, foundAt: now, dueAt: now + Self.refresh)
        }
        entries[name] = entry
        return entry.failures == 1
    }

    /// Nobody was at an address, so a name that stands for it may have moved.
    mutating func doubt(_ address: IPAddress) {
        for (name, entry) in entries where entry.failures == 0 && entry.addresses.contains(address)
        {
            entries[name]?.dueAt = entry.dueAt.map { min($0, entry.foundAt + Self.retry) }
        }
    }

    /// Asks the system, which may take many seconds.
    static func lookUp(_ name: String) -> [IPAddress] {
        var hints = addrinfo()
        hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
        var list: UnsafeMutablePointer<addrinfo>?
        // Safe because the list is the system's until it is freed, and is only read.
        guard unsafe getaddrinfo(name, nil, &hints, &list) == 0 else { return [] }
        defer { unsafe freeaddrinfo(list) }
        var addresses: [IPAddress] = []
        var next = list
        while let entry = next?.pointee, addresses.count < addressesMax {
            if let address = IPAddress(entry.ai_addr.flatMap { SocketAddress(system: $0) }) {
                addresses.append(address)
            }
            next = entry.ai_next
        }
        return addresses
    }
}
