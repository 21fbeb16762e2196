import Cryptography

extension StateKeyRange {
    public static let streams = StateKeyRange(.stream)

    public static func streams(of account: Address) -> StateKeyRange {
        StateKeyRange(.streamOfRecipient, account)
    }
}
