/// The differences between two texts, by line.
enum LineDiff {
    private static let context = 2
    /// Myers' algorithm needs quadratic memory in the worst case, and the proposer picks the case.
    private static let comparedMax = 4_000

    /// Lines marked with `- ` or `+ `, and a few unchanged ones around them. Empty if none differ.
    static func lines(from old: [String], to new: [String]) -> [String] {
        let all = marked(old, new)
        var shown: [String] = []
        for index in all.indices {
            let near = all[max(0, index - context)...min(all.count - 1, index + context)]
            if near.contains(where: { $0.mark != " " }) {
                shown.append("\(all[index].mark) \(all[index].line)")
            } else if shown.last != "  …" {
                shown.append("  …")
            }
        }
        return old == new ? [] : shown
    }

    private static func marked(_ old: [String], _ new: [String]) -> [(mark: String, line: String)] {
        guard old.count + new.count <= comparedMax else {
            return old.map { ("-", $0) } + new.map { ("+", $0) }
        }
        var (removed, inserted) = (Set<Int>(), Set<Int>())
        for change in new.difference(from: old) {
            switch change {
            case .remove(let offset, _, _): removed.insert(offset)
            case .insert(let offset, _, _): inserted.insert(offset)
            }
        }
        var (from, to) = (0, 0)
        var lines: [(mark: String, line: String)] = []
        while from < old.count || to < new.count {
            let mark = removed.contains(from) ? "-" : inserted.contains(to) ? "+" : " "
            lines.append((mark, mark == "-" ? old[from] : new[to]))
            if mark != "+" { from += 1 }
            if mark != "-" { to += 1 }
        }
        return lines
    }
}
