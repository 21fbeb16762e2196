import API

/// A page of a list that is at hand as a whole; all of it, unless a limit is asked for.
package func page<Item>(of items: [Item], _ query: Query) throws(Problem) -> Page<Item> {
    let start = Int(clamping: try query.numberCursor() ?? 0)
    let size = query.text("limit") == nil ? items.count : try query.pageSize()
    let rest = items.dropFirst(start)
    return Page(
        items: Array(rest.prefix(size)), next: rest.count > size ? String(start + size) : nil)
}

/// A page of a list in the state, and the place to go on behind if the list has more.
///
/// - Parameter read: gives at most so many items behind a place, or from the start for nil.
package func readPage<Item, Place>(
    of size: Int, after start: Place?, by place: (Item) -> Place,
    _ read: (_ after: Place?, _ limit: Int) -> [Item]
) -> (found: [Item], next: Place?) {
    let found = read(start, size)
    guard found.count == size, let last = found.last.map(place), !read(last, 1).isEmpty else {
        return (found, nil)
    }
    return (found, last)
}

extension Page {
    /// - Parameter found: one more than `size` if there is a next page.
    package init(first size: Int, of found: [Item], cursor: (Item) -> String) {
        let items = Array(found.prefix(size))
        self.init(items: items, next: found.count > size ? items.last.map(cursor) : nil)
    }
}
