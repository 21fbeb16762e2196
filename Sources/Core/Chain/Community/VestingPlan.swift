import Codec
import Cryptography

extension VestingPlan {
    public var stream: StreamPlan {
        StreamPlan(
            recipient: recipient,
            afterExecution: .linear(
                amount: amount, start: Timestamp(0), cliff: Timestamp(cliff), end: Timestamp(over)))
    }
}
