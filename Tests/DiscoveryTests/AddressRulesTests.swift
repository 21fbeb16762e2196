import Testing

@testable import Discovery

@Suite struct AddressRulesTests {
    private static let special: [[UInt8]] = [
        [10, 0, 0, 0], [10, 255, 255, 255], [100, 64, 0, 0], [100, 127, 255, 255], [127, 0, 0, 1],
        [169, 254, 169, 254], [172, 16, 0, 0], [172, 31, 255, 255], [192, 0, 0, 8], [192, 0, 2, 1],
        [192, 168, 0, 1], [198, 19, 0, 1], [198, 51, 100, 1], [203, 0, 113, 1],
    ]
    private static let global: [[UInt8]] = [
        [1, 0, 0, 0], [9, 255, 255, 255], [11, 0, 0, 0], [100, 63, 255, 255], [100, 128, 0, 0],
        [172, 15, 255, 255], [172, 32, 0, 0], [192, 0, 1, 1], [198, 20, 0, 0],
        [223, 255, 255, 255],
    ]

    @Test(
        arguments: special.map { IPAddress($0) } + [
            IPAddress(bits: 1), ipv6(0xFE80), ipv6(0xFD00), ipv6(0x2001, 0xDB8),
            ipv6(0x2002, 0x0A00),
            ipv6(0x2001, 0), ipv6(0x64, 0xFF9B), IPAddress(bits: 0x0A00_0001),
        ])
    func `a special address is taken only where its range is listed`(address: IPAddress) {
        #expect(!AddressRules().allows(address))
        #expect(AddressRules(privateNetworks: [IPRange(address, bitCount: 16)]).allows(address))
    }

    @Test(arguments: global.map { IPAddress($0) } + [ipv6(0x2A00, 1), ipv6(0x2001, 0x200)])
    func `a global address is taken from port 1024 on`(address: IPAddress) {
        #expect(AddressRules().allows(IPEndpoint(address, port: 1_024)))
        #expect(!AddressRules().allows(IPEndpoint(address, port: 1_023)))
    }

    @Test(arguments: [
        IPAddress([0, 0, 0, 0]), IPAddress([224, 0, 0, 1]), IPAddress([255, 255, 255, 255]),
        ipv6(0xFF02), .unknown,
    ])
    func `an address of no single machine is never taken`(address: IPAddress) {
        #expect(!AddressRules(privateNetworks: [IPRange(.unknown, bitCount: 0)]).allows(address))
    }

    @Test func `a network is 16 bits of a global address and 24 of a private one`() {
        func areOne(_ one: IPEndpoint, _ other: IPEndpoint) -> Bool {
            AddressGroup(of: one) == AddressGroup(of: other)
        }
        #expect(areOne(place(8, 8, 0, 1), place(8, 8, 255, 1, port: 2_000)))
        #expect(!areOne(place(8, 8, 0, 1), place(8, 9, 0, 1)))
        #expect(areOne(place(10, 0, 0, 1), place(10, 0, 0, 255)))
        #expect(!areOne(place(10, 0, 0, 1), place(10, 0, 1, 1)))
        #expect(!areOne(place(127, 0, 0, 1), place(127, 0, 0, 1, port: 2_000)))
        let six = [ipv6(0x2A00, 1, 1), ipv6(0x2A00, 1, 2), ipv6(0x2A00, 2)]
            .map { IPEndpoint($0, port: 2_000) }
        #expect(areOne(six[0], six[1]) && !areOne(six[0], six[2]))
    }
}
