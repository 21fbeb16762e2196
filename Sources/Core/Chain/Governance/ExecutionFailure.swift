import Codec

extension ExecutionFailure {
    /// How often the chain tries by itself: at the decision's time and at three epoch starts.
    public static let attemptsMax: UInt8 = 4
}
