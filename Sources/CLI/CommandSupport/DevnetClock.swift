import Chain
import Foundation
import KeyTool
import Terminal

/// How far `devnet warp` has advanced a devnet's clock, as its nodes' conditions file records it.
package struct DevnetClock: Decodable {
    private let clockOffsetMilliseconds: Int64

    package static func file(in directory: String) -> String {
        "\(directory)/\(DevnetDirectory.conditions)"
    }

    /// Makes this process use the devnet's time, if the home directory is a devnet.
    static func adopt(home: String?) {
        guard let text = try? GivenText.read(file: file(in: Home.path(home))),
            let clock = try? JSONDecoder().decode(DevnetClock.self, from: Data(text.utf8))
        else { return }
        Timestamp.moveNow(byMilliseconds: clock.clockOffsetMilliseconds)
    }
}
