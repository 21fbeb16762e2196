import Cryptography
import Discovery

/// One honest node of a `PeerWorld`: its book, and the machine and the line around it.
struct PeerHost {
    struct Link {
        let key: PublicKey
        let remote: IPEndpoint
        /// Nil for a liar.
        let host: Int?
        let isOutbound: Bool
        /// Before this it may be a guest's, and is worth nothing.
        let countsFrom: UInt64
    }

    let key: PublicKey
    /// As others see it.
    let endpoint: IPEndpoint
    /// Behind NAT it takes no call, and datagrams only from where it has sent one.
    let isHidden: Bool
    /// A firewall takes all its datagrams.
    let isDeaf: Bool
    let startsAt: UInt64

    var book: PeerBook
    var checker = PeerChecker()
    var isRunning = false
    var side = 0
    var links: [Link] = []
    var written: Set<IPEndpoint> = []
    var failedDials: Set<IPEndpoint> = []
    var consecutiveLosses: [IPEndpoint: Int] = [:]

    /// The first is the known one. Of the others a third are behind NAT, a tenth have no UDP, and
    /// three in ten are at ten large hosters.
    init(number: Int, _ random: inout SeededRandom) {
        let (high, low) = (UInt8(number / 200), UInt8(number % 200))
        let isHosted = random.chance(300)
        let bytes =
            isHosted ? [20, UInt8(random.below(10)), low, high + 1] : [30 + high, low, 0, 1]
        key = PeerPlan.key(number).publicKey
        endpoint = IPEndpoint(IPAddress(bytes), port: PeerPlan.port)
        isHidden = number > 0 && random.chance(333)
        isDeaf = number > 0 && random.chance(100)
        startsAt = random.below(PeerPlan.startMilliseconds)
        book = PeerBook(
            PeerBook.Configuration(key: key, chain: PeerPlan.chain, rules: AddressRules()),
            at: startsAt)
    }

    /// The first two bytes of its address.
    var network: UInt16 { UInt16(truncatingIfNeeded: endpoint.address.bits >> 16) }

    var interface: IPEndpoint {
        isHidden ? IPEndpoint(IPAddress([192, 168, 1, 2]), port: PeerPlan.port) : endpoint
    }

    func takesDatagram(from sender: IPEndpoint) -> Bool {
        isRunning && !isDeaf && (!isHidden || written.contains(sender))
    }

    var callers: Int { links.count { !$0.isOutbound } }

    var takesCalls: Bool {
        isRunning && !isHidden && callers < PeerPlan.inboundMax + PeerPlan.guestsMax
    }
}
