@testable import CommandSupport

/// What a node would say of its chain.
enum TestChain {
    static func info(prefix: String = "alth") throws -> ChainInfo {
        try ChainInfo(try Sample.value(changes(prefix: prefix)))
    }

    /// Of the least answer.
    static func changes(prefix: String = "alth") -> String {
        """
        {"chainID": "test-1", "kind": "dev", "prefix": "\(prefix)",
         "asset": {"symbol": "alt", "decimals": 6}}
        """
    }
}
