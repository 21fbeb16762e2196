import ArgumentParser
import Chain
import Cryptography
import Foundation
import Terminal

/// `PAGE/#/invite?chain=HASH&from=ADDRESS&checkpoint=EPOCH:HASH&secret=SEED`. Browsers never send
/// the fragment to a server.
package struct InvitationLink {
    package let page: String
    package let genesisHash: Digest
    package let funder: String
    package let checkpoint: Checkpoint?
    package var secret: [UInt8]

    package init(
        page: String, genesisHash: Digest, funder: String, checkpoint: Checkpoint?, secret: [UInt8]
    ) {
        self.page = page
        self.genesisHash = genesisHash
        self.funder = funder
        self.checkpoint = checkpoint
        self.secret = secret
    }

    package var key: PublicKey { SigningKey(seed: secret).publicKey }

    /// The secret comes last, so that a link which was cut short is recognised.
    package var text: String {
        "\(page)\(page.hasSuffix("/") ? "" : "/")#/invite?chain=\(genesisHash.hex)&from=\(funder)"
            + (checkpoint.map { "&checkpoint=\($0)" } ?? "") + "&secret=\(secret.hex)"
    }
}

extension InvitationLink {
    package init?(_ text: String) {
        // Every cell of a links file is tried, and most are too short for a hash and a secret.
        guard text.utf8.count > 128 else { return nil }
        // Mail programs wrap long lines and put links in angle brackets.
        let compact = text.filter { !$0.isWhitespace && !"<>\"".contains($0) }
            .replacing("&amp;", with: "&").replacing("%3A", with: ":")
        let markers = compact.ranges(of: "#/invite?")
        guard markers.count == 1, let marker = markers.first else { return nil }
        let pairs = compact[marker.upperBound...].split(separator: "&").map { pair in
            (pair.prefix { $0 != "=" }, String(pair.drop { $0 != "=" }.dropFirst()))
        }
        let fields = Dictionary(pairs) { $1 }
        guard let hash = fields["chain"].flatMap(Digest.init(hex:)), let funder = fields["from"],
            let secret = fields["secret"].flatMap({ Digest(hex: String($0.prefix(64))) })
        else { return nil }
        self.init(
            page: String(compact[..<marker.lowerBound]), genesisHash: hash, funder: funder,
            checkpoint: fields["checkpoint"].flatMap { Checkpoint($0) }, secret: secret.bytes)
    }

    /// Validates `--page`.
    package static func check(page: String) throws {
        guard let url = URL(string: page), ["http", "https"].contains(url.scheme),
            url.host != nil, url.user == nil, !page.contains(where: { "#<>\" ".contains($0) })
        else { throw ValidationError("--page must be a URL such as https://node.example.org") }
        if url.scheme != "https" {
            Console.note(
                "warning: links to \(page) will not work on other devices; pass an https --page"
            )
        }
    }
}
