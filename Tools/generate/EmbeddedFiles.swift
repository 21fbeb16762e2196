import Foundation

/// The C file that embeds the web app in the binary.
enum EmbeddedFiles {
    /// Those that `PageRoutes` has a media type for.
    private static let extensions: Set = ["css", "html", "js", "svg", "webmanifest"]

    static func text(of directory: URL) throws -> String {
        let entries = try paths(in: directory).map { path in
            """
                {"\(path)", (const unsigned char[]){
            #embed "www/\(path)" suffix(, 0)
                }},
            """
        }
        return """
            // \(Generate.notice)
            // The web app is part of the binary, so that every node serves that of its own version.

            #include "PageFiles.h"

            // A zero ends each text.
            static const struct PageFile files[] = {
            \(entries.joined(separator: "\n"))
            };

            const struct PageFile *const pageFiles = files;
            const size_t pageFileCount = sizeof files / sizeof *files;

            """
    }

    private static func paths(in directory: URL) throws -> [String] {
        let names = try FileManager.default.contentsOfDirectory(atPath: directory.path)
        return try names.filter { !$0.hasPrefix(".") }.sorted().flatMap { name -> [String] in
            let entry = directory.appendingPathComponent(name)
            var isDirectory: ObjCBool = false
            _ = FileManager.default.fileExists(atPath: entry.path, isDirectory: &isDirectory)
            if isDirectory.boolValue { return try paths(in: entry).map { "\(name)/\($0)" } }
            return extensions.contains(entry.pathExtension) ? [name] : []
        }
    }
}
