import Codec

extension ProposalOption {
    public static let counts = 2...countMax
    private static let reserved = ["none", "rest"] + (1...counts.upperBound).map { "#\($0)" }

    /// Only ASCII is folded, because Unicode tables change between library versions.
    fileprivate var foldedLabel: [UInt8] {
        label.utf8.map { (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains($0) ? $0 | 0x20 : $0 }
    }

    /// Checks the labels of an approval vote. None starts with `#`, so that `#2` always names the
    /// second option.
    public static func check(approvalLabels: [String]) throws(CommunityRejection) {
        let labels = approvalLabels.map { ProposalOption($0).foldedLabel }
        for (index, label) in labels.enumerated() {
            guard isPlainText(approvalLabels[index], bytesMax: labelBytesMax),
                !" #".utf8.contains(label[0]), label.last != UInt8(ascii: " "),
                !labels[..<index].contains(label)
            else { throw .approvalLabel(number: UInt64(index + 1)) }
        }
    }

    /// Whether a voter can write the label in a ranking such as `b,a=c,none,rest`.
    fileprivate var isWritable: Bool {
        let (bytes, space) = (foldedLabel, UInt8(ascii: " "))
        return isPlainText(label, bytesMax: Self.labelBytesMax)
            && !bytes.contains(where: ",=".utf8.contains) && bytes.first != space
            && bytes.last != space && !Self.reserved.contains { $0.utf8.elementsEqual(bytes) }
    }
}

extension [ProposalOption] {
    static func read(from reader: inout ByteReader) throws(DecodeError) -> [ProposalOption] {
        try reader.readList(limit: ProposalOption.counts.upperBound, minimumElementSize: 2)
    }

    public func check(actionCount: Int) throws(CommunityRejection) {
        guard ProposalOption.counts.contains(count),
            reduce(0, { $0 + Int($1.actionCount) }) == actionCount
        else { throw .options }
        for (index, option) in enumerated() {
            guard option.isWritable,
                !self[..<index].contains(where: { $0.foldedLabel == option.foldedLabel })
            else { throw .optionLabel(number: UInt64(index + 1)) }
        }
    }

    /// The actions of each option. Without options, all actions form one list.
    public func split<Action>(_ actions: [Action]) -> [[Action]] {
        guard !isEmpty else { return [actions] }
        var rest = actions[...]
        return map { option in
            defer { rest = rest.dropFirst(Int(option.actionCount)) }
            return [Action](rest.prefix(Int(option.actionCount)))
        }
    }
}
