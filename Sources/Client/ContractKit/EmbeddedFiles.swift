import ContractFiles

/// The files of this target that the program carries.
enum EmbeddedFiles {
    /// Gives the files of one folder by their names.
    static func inFolder(_ folder: String) -> [String: [UInt8]] {
        var found: [String: [UInt8]] = [:]
        // Safe because the table and its files are constants of the program.
        for file in UnsafeBufferPointer(start: contractFiles, count: contractFileCount) {
            let path = String(cString: file.path)
            guard path.hasPrefix(folder + "/") else { continue }
            let name = String(path.dropFirst(folder.count + 1))
            found[name] = Array(UnsafeBufferPointer(start: file.bytes, count: file.count))
        }
        return found
    }
}
