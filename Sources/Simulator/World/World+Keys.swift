import Chain
import Cryptography
import Host
import Ledger
import Replica

// Validators that take another network key: their operators name it on the chain and start the node
// with it. Peers learn of it from their own states, each at its own time (`PeerNames`).
extension World {
    private static let patienceMilliseconds: UInt64 = 5_000

    /// Does the next step of the operator, until the node has its new key.
    func renewKey(of node: SimulatedNode) {
        let key = cast.members[node.member].nextNetworkKey
        guard node.networkKey != key else { return }
        // A malicious node could show the operator a final block that it keeps from all others, who
        // would then not know the new key.
        let corrupted = plan.corrupted.map(\.node)
        let state = (nodes.first { $0.isUp && !corrupted.contains($0.member) } ?? node).published
        let operatorAddress = cast.members[node.member].operatorAddress
        if Queries.validator(operator: operatorAddress, over: state)?.networkKey == key {
            node.nextNetworkKey = key
            crash(node, downMilliseconds: chances.faults.within(10...2_000))
        } else if faults.newKeys.contains(node.member) {
            let height = state.height
            let edit = edit(of: node.member, to: key, at: height, over: state)
            for other in nodes where other.isUp {
                schedule(.admission([edit], from: nil), to: other, after: 0)
            }
        } else {
            return
        }
        schedule(.newNetworkKey, to: node, afterMilliseconds: World.patienceMilliseconds)
    }

    private func edit(
        of member: Int, to key: PublicKey, at height: Height, over state: DiskState
    ) -> SignedTransaction {
        let person = cast.members[member]
        let profile = ValidatorProfile(networkKey: key, endpoint: "", moniker: "node\(member)")
        let content = Transaction(
            chainID: cast.genesis.chainID, sender: person.operatorAddress,
            sequence: Queries.nextSequence(
                of: person.operatorAddress, at: height.advanced(by: 1), over: state),
            validUntil: height.advanced(by: 200), maxFee: Amount(10_000), gasLimit: 1_000_000,
            actions: [.staking(.editValidator(ValidatorEdit(profile: profile)))])
        return cast.sign(content, with: person.operatorKey)
    }

    /// A process starts with the key that its operator has put into the home.
    func takeNextKey(_ node: SimulatedNode) {
        guard let key = node.nextNetworkKey else { return }
        node.nextNetworkKey = nil
        endpoints[node.networkKey]?.removeAll { $0 == node.endpoint }
        endpoints[key, default: []].append(node.endpoint)
        node.networkKey = key
    }

    /// What a node's state says of the keys of the present seats.
    func learnKeys(of node: SimulatedNode) {
        guard let epochs = node.epochs else { return }
        let keys = epochs.newKeys(in: node.blockKeeper.instance, over: node.published)
        schedule(.newKeys(keys), to: node, after: 0)
    }

    func take(_ keys: [PublicKey: PublicKey], by node: SimulatedNode) {
        for input in node.names.take(keys) { give(input, of: nil, to: node) }
    }

    /// Where a message goes whose recipient the replica knows by a name.
    func destinations(
        of message: PeerMessage, to destination: Destination, by node: SimulatedNode,
        of sender: PublicKey?
    ) -> [Destination] {
        let names = node.names
        return switch destination {
        case .peer(let key):
            names.connections(for: message, to: key, of: sender).map { .peer($0) }
        case .peers(let keys): [.peers(keys.flatMap { names.connections(to: $0, of: nil) })]
        case .everyone(let except):
            [.everyone(except: except.map { names.connection(to: $0, of: sender) })]
        }
    }
}
