import Cryptography
import Foundation
import HomeDirectory
import Terminal

/// What addresses begin with on the chain of a home.
///
/// A key is the same on every chain, so that its file says nothing of one. The home may: by
/// `prefix = "oak"` in `client.toml`, which `althing profile set` writes, or by its genesis.
/// Whatever is wrong with these files, an address can be printed, since every form of it is
/// accepted.
public enum ChainPrefix {
    /// A genesis names it among its first fields, and may have a hundred thousand accounts behind.
    private static let headBytes = 4_096

    /// - Parameter home: a folder, as `Home.path` gives it.
    public static func of(home: String) -> String {
        let profile = (try? GivenText.read(file: HomeEntry.profile.path(in: home))).flatMap {
            text in
            text.firstMatch(of: /(?m)^\s*prefix\s*=\s*["']?([a-z]{1,16})["']?\s*(#|$)/)?.1
        }
        let genesis = {
            head(of: HomeEntry.genesis.path(in: home)).flatMap { text in
                text.firstMatch(of: /"prefix"\s*:\s*"([a-z]{1,16})"/)?.1
            }
        }
        return (profile ?? genesis()).map(String.init) ?? Address.defaultPrefix
    }

    private static func head(of file: String) -> String? {
        guard let handle = FileHandle(forReadingAtPath: file) else { return nil }
        defer { try? handle.close() }
        let bytes = try? handle.read(upToCount: headBytes)
        // The last character may be cut.
        return bytes.map { String(decoding: $0, as: UTF8.self) }
    }
}
