import Chain
import Foundation
import GenesisTool
import Node
import Testing

@testable import OperatorCommands

@Suite struct DoctorTests {
    @Test(arguments: Revision.allCases)
    func `every vulnerable protocol gets upgrade advice that names no draft`(revision: Revision) {
        let advice = ChainCheck.upgradeAdvice(for: revision)
        #expect((advice == nil) == (revision >= .seven))
        #expect(advice?.contains("draft") != true)
    }

    @Test(arguments: [true, false])
    func `a peer port that is taken for UDP is a fault of a node that needs it`(
        needsIt: Bool
    ) throws {
        let ports = try PortRange()
        let descriptor = socket(AF_INET, Int32(SOCK_DGRAM.rawValue), 0)
        defer { close(descriptor) }
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = UInt16(ports.first).bigEndian
        address.sin_addr.s_addr = inet_addr("127.0.0.1")
        let result = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(descriptor, $0, socklen_t(MemoryLayout<sockaddr_in>.size))
            }
        }
        try #require(result == 0)
        var settings = NodeConfiguration()
        for (key, value) in [
            ("p2p.listen", "127.0.0.1:\(ports.first)"), ("p2p.discovery", "\(needsIt)"),
            ("api.listen", "127.0.0.1:\(ports.first + 1)"),
        ] {
            #expect(settings.set(key, to: value) == nil)
        }
        var checkup = Checkup()
        MachineCheck(home: NodeHome("home"), settings: settings, process: nil).checkPorts(&checkup)
        #expect(checkup.faults.map { $0.message.contains("for UDP") } == (needsIt ? [true] : []))
        withExtendedLifetime(ports) {}
    }
}
