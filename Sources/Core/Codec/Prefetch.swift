import CPrefetch

extension Array {
    /// Has the processor fetch both ends of an element from memory while it goes on with other
    /// work. No result depends on it.
    @inline(__always)
    public func prefetch(at index: Int) {
        let (start, size) = (index * MemoryLayout<Element>.stride, MemoryLayout<Element>.size)
        // Safe because the instruction reads nothing for the program, and faults at no address.
        unsafe withUnsafeBytes { unsafe prefetchEnds($0.baseAddress?.advanced(by: start), size) }
    }
}

func prefetchEnds(_ start: UnsafeRawPointer?, _ size: Int) {
    // Safe because the instruction faults at no address.
    unsafe prefetch_line(start)
    unsafe prefetch_line(start?.advanced(by: size - 1))
}
