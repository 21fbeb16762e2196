import Glibc
import Networking
import TestScale
import Testing

@testable import Node

@Suite(.live) struct OpenFilesTests {
    @Test func `clients of the API get what the database and the peers leave`() {
        let peers = NetworkLimits()
        func connections(_ limit: Int) -> Int {
            OpenFiles(limit: limit).connectionsOfAPI(wanted: 1_024, peers: peers)
        }
        #expect(connections(65_536) == 1_024)
        #expect((512..<1_024).contains(connections(2_400)))
        #expect(connections(2_401) == connections(2_400) + 1)
        // The tree files of a large state leave no more at this limit.
        #expect(connections(1_024) == 16)
        #expect(connections(64) == 16)
        var more = peers
        more.inboundPeersMax += 10
        #expect(
            OpenFiles(limit: 2_400).connectionsOfAPI(wanted: 1_024, peers: more)
                == connections(2_400) - 10)
    }

    @Test func `a higher limit keeps more tables open, at the expense of API clients`() {
        func left(_ limit: Int) -> Int {
            OpenFiles(limit: limit).connectionsOfAPI(wanted: .max, peers: NetworkLimits())
        }
        #expect(left(4_096) - left(2_048) == 2_048 - 256)
        #expect(left(65_536) - left(32_768) == 32_768)
    }

    /// In a process of its own, because the limit is the process's.
    @Test func `a node takes as many files as the system gives`() async {
        await #expect(processExitsWith: .success) {
            var limits = rlimit()
            let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
            getrlimit(resource, &limits)
            limits.rlim_cur = 100
            limits.rlim_max = 200
            setrlimit(resource, &limits)
            let files = OpenFiles.raiseLimit()
            getrlimit(resource, &limits)
            exit(files.limit == 200 && limits.rlim_cur == 200 ? 0 : 1)
        }
    }
}
