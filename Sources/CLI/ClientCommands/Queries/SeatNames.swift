import API
import Chain
import CommandSupport
import Terminal

/// Names the validators that blocks refer to by their index in an epoch's set.
struct SeatNames {
    /// Each epoch costs a request.
    private static let epochsMax = 4

    private var seats: [(moniker: String, seat: ValidatorJSON.Seat)] = []

    init() {}

    /// A set that the node has pruned stays unnamed.
    init(of blocks: [(epoch: Epoch, height: Height)], _ client: Client) async {
        var asked: Set<Epoch> = []
        for block in blocks where asked.count < Self.epochsMax && asked.insert(block.epoch).inserted
        {
            // An epoch's last block already installs the next set.
            let query = [("at", "\(block.height.lowered(by: 1))")]
            let validators = try? await client.unverifiedList(
                Routes.validators, query: query, limit: ValidatorBook.validatorsMax
            ).unmarked(.advice)
            seats += (validators ?? []).compactMap { each in each.seat.map { (each.moniker, $0) } }
        }
    }

    func name(of index: UInt16, in epoch: Epoch) -> String {
        seats.first { $0.seat.epoch == epoch && $0.seat.index == index }
            .map { printable($0.moniker) } ?? "seat \(index)"
    }

    func share(of power: Amount?, in epoch: Epoch) -> String? {
        guard let power, let any = seats.first(where: { $0.seat.epoch == epoch }) else {
            return nil
        }
        return PercentText.print(power.value, of: any.seat.totalPower.value)
    }
}
