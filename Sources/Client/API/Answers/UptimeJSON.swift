import Chain
import Ledger

/// What a validator did, epoch by epoch, the newest last; epochs without a seat are left out.
public struct UptimeSeriesJSON: Listing {
    public let items: [ValidatorJSON.Uptime]
    /// Leads to older epochs.
    public let next: String?
    /// The first epoch of which this node knows it.
    public let completeFrom: Epoch

    public init(_ uptimes: [UptimeView], next: Epoch?, completeFrom: Epoch) {
        items = uptimes.map { ValidatorJSON.Uptime($0) }
        self.next = next.map { String($0.value) }
        self.completeFrom = completeFrom
    }
}
