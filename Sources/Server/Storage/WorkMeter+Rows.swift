import Metering

extension WorkMeter {
    func addRow(_ value: [UInt8]?) { addRow(byteCount: value?.count ?? 0) }

    func addRow(byteCount: Int) {
        add(1, .row)
        add(byteCount, .storedByte)
    }

    /// Charges the deleted rows that moving an iterator steps over, if there is a meter.
    static func countingTombstones(_ meter: WorkMeter?, _ move: () -> Void) {
        guard let meter else { return move() }
        let before = SkippedRows.count
        move()
        meter.add(Int(SkippedRows.count - before), .tombstone)
    }
}
