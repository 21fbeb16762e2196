import ArgumentParser
import Cryptography

/// Which keystore a command uses.
public struct KeystoreOptions: ParsableArguments {
    @Option(help: "The keystore directory (default: $ALTHING_HOME or ~/.althing/default).")
    public var home: String?

    public init() {}

    public func keystore() throws -> Keystore {
        try Keystore.open(home: home)
    }

    /// What addresses begin with on the chain of the home.
    var prefix: String { ChainPrefix.of(home: Home.path(home)) }

    /// The account that a person means, and the key's name if it was named by one.
    ///
    /// - Parameter prefix: the prefix of the chain's addresses.
    public func address(
        of text: String, prefix: String = Address.defaultPrefix
    ) throws -> (address: Address, name: String?) {
        try keystore().account(text, prefix: prefix)
    }
}
