import API
import Chain
import Codec
import Cryptography

extension Client {
    /// An account's complete lists of representatives. A transaction replaces a list whole, so it
    /// must not start from the route's response, in which a node can hide the latest change.
    package func representatives(of account: Address, _ chain: ChainInfo) async throws
        -> [TopicGroup: [Representative]]
    {
        var lists: [TopicGroup: [Representative]] = [:]
        guard let check else {
            for topic in try await get(Routes.representatives, chain.text(account)).topics {
                guard let group = topic.topic.value else { continue }
                lists[group] = try topic.representatives.map {
                    Representative(account: try chain.address($0.account), weight: $0.weight)
                }
            }
            return lists
        }
        _ = try await get(Routes.representatives, chain.text(account))
        let record = try await check.lastProven(.representation(.representatives(account)))
        let table = try record.map { try RepresentativeTable(decoding: $0) }
        for group in TopicGroup.allCases { lists[group] = table?[group].entries }
        return lists
    }
}
