import Foundation

/// The kit reads and writes files through here, so that each failure names its path.
enum Files {
    /// Leaves out hidden files, because editors keep their locks and copies in them.
    static func names(in folder: String, ending: String) -> [String] {
        let all = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        return all.filter { $0.hasSuffix(ending) && !$0.hasPrefix(".") }.sorted()
    }

    static func read(in folder: String, ending: String = "") throws(KitError) -> [String: [UInt8]] {
        var files: [String: [UInt8]] = [:]
        for name in names(in: folder, ending: ending) {
            files[name] = try read("\(folder)/\(name)")
        }
        return files
    }

    static func read(_ path: String) throws(KitError) -> [UInt8] {
        do {
            return Array(try Data(contentsOf: URL(fileURLWithPath: path)))
        } catch {
            throw .file(path: path, reason: error.localizedDescription)
        }
    }

    static func write(_ files: [String: [UInt8]], into folder: String) throws(KitError) {
        do {
            try FileManager.default.createDirectory(
                atPath: folder, withIntermediateDirectories: true)
            for (name, bytes) in files {
                try Data(bytes).write(
                    to: URL(fileURLWithPath: "\(folder)/\(name)"), options: .atomic)
            }
        } catch {
            throw .file(path: folder, reason: error.localizedDescription)
        }
    }
}
