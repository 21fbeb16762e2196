/// The files of a node: the log of consensus and the record of its signer.
///
/// What was appended to a file is durable after its `sync`; a crash may leave a beginning of what
/// came later, the last of it as garbage. A real home has such files, and so has a simulated one.
public protocol Files {
    associatedtype File: GrowingFile

    /// The names in a folder, in order; none if there is no such folder.
    func names(in folder: String) throws(StorageError) -> [String]
    /// Nil if there is no such file.
    func read(_ path: String) throws(StorageError) -> [UInt8]?
    /// Opens a file to append to it, cut to its first `count` bytes, and makes it if it is missing.
    /// Its name and its length are durable when this returns.
    func open(_ path: String, keeping count: Int) throws(StorageError) -> File
    /// Puts a file of these bytes in the place of what may be there: after a crash there is either
    /// the old one or the new.
    func replace(_ path: String, by bytes: [UInt8]) throws(StorageError) -> File
    /// As `replace`, for a file that nothing rests on: a full disk ends no process.
    func store(_ bytes: [UInt8], at path: String) throws(StorageError)
    func remove(_ path: String) throws(StorageError)
    /// Makes a folder and those above it that are missing. The names of all are durable when this
    /// returns, also if an earlier start made them and ended before it could sync them.
    func makeFolder(_ path: String) throws(StorageError)
    /// Removes an empty folder.
    func removeFolder(_ path: String) throws(StorageError)
    /// Ends the process, as a failed write in the midst of the work does: nothing that follows
    /// could be trusted.
    func fail(_ operation: String, _ path: String, _ error: StorageError) -> Never
}

/// A file that only grows. A failed write or sync ends the process.
public protocol GrowingFile {
    func append(_ bytes: [UInt8])
    /// Returns when everything that was appended is durable.
    func sync()
}
