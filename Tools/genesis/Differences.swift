import Terminal

/// The places where two values differ, each as `path: old → new`.
///
/// Texts differ if their bytes do, as the hash sees them: `é` is one character or two, and the
/// Russian `а` is another than the English one.
func differences(_ old: JSON?, _ new: JSON?, at path: String = "") -> [String] {
    switch (old, new) {
    case (.object(let first), .object(let second)):
        let added = second.filter { member in !first.contains { $0.name == member.name } }
        return (first + added).flatMap { member in
            differences(
                old?[member.name], new?[member.name], at: StrictReader.path(path, member.name))
        }
    case (.array(let first), .array(let second)):
        if let lines = differences(byIdentity: first, second, at: path) { return lines }
        return (0..<max(first.count, second.count)).flatMap { index in
            differences(
                index < first.count ? first[index] : nil,
                index < second.count ? second[index] : nil, at: "\(path)[\(index)]")
        }
    default:
        let texts = [old, new].map { $0?.compact ?? "nothing" }
        guard !texts[0].utf8.elementsEqual(texts[1].utf8) else { return [] }
        let shown = areAlike(texts[0], texts[1]) ? texts.map(escaped) : texts
        return ["\(path): \(shown[0]) → \(shown[1])"]
    }
}

/// Pairs the items of two lists by their owner, key or name, so that an insertion is one line.
/// Nil for other lists, and for those with duplicates.
private func differences(byIdentity old: [JSON], _ new: [JSON], at path: String) -> [String]? {
    func identity(_ item: JSON) -> String {
        if item["members"] != nil { return printable(item["name"]?.text ?? "") }
        return ["address", "operatorKey", "delegator", "validator", "recipient", "key"].compactMap {
            item[$0]?.text
        }
        .joined(separator: " ")
    }
    let (oldIDs, newIDs) = (old.map(identity), new.map(identity))
    let before = Dictionary(zip(oldIDs, old)) { $1 }
    let after = Dictionary(zip(newIDs, new)) { $1 }
    guard before.count == old.count, after.count == new.count, before[""] == nil, after[""] == nil
    else { return nil }
    let lines = (oldIDs + newIDs.filter { before[$0] == nil }).flatMap {
        differences(before[$0], after[$0], at: "\(path)[\($0)]")
    }
    // The order is part of the genesis hash.
    let isReordered = oldIDs.filter { after[$0] != nil } != newIDs.filter { before[$0] != nil }
    return lines + (isReordered ? ["\(path): the order differs"] : [])
}

/// Whether a person may take two texts for the same: where they differ, letters of two scripts
/// stand for one another.
private func areAlike(_ first: String, _ second: String) -> Bool {
    guard first != second else { return true }
    let pairs = zip(first.unicodeScalars, second.unicodeScalars)
    return first.unicodeScalars.count == second.unicodeScalars.count
        && pairs.allSatisfy { $0 == $1 || $0.value >> 8 != $1.value >> 8 }
}

/// A text in ASCII, for two that look alike.
private func escaped(_ text: String) -> String {
    text.unicodeScalars.map { $0.isASCII ? String($0) : JSON.escape($0) }.joined()
}
