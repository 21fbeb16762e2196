import Chain
import CommandSupport
import Cryptography

/// `PAGE/#/invite?chain=HASH&from=ADDRESS&checkpoint=EPOCH:HASH&secret=SEED`. Browsers never send
/// the fragment to a server.
struct InvitationLink {
    let page: String
    let genesisHash: Digest
    let funder: String
    let checkpoint: Checkpoint?
    var secret: [UInt8]

    var key: PublicKey { SigningKey(seed: secret).publicKey }

    /// The secret comes last, so that a link which was cut short is recognised.
    var text: String {
        "\(page)\(page.hasSuffix("/") ? "" : "/")#/invite?chain=\(genesisHash.hex)&from=\(funder)"
            + (checkpoint.map { "&checkpoint=\($0)" } ?? "") + "&secret=\(secret.hex)"
    }
}

extension InvitationLink {
    init?(_ text: String) {
        // Mail programs wrap long lines and put links in angle brackets.
        let compact = text.filter { !$0.isWhitespace && !"<>\"".contains($0) }
            .replacing("&amp;", with: "&").replacing("%3A", with: ":")
        let markers = compact.ranges(of: "#/invite?")
        guard markers.count == 1, let marker = markers.first else { return nil }
        let pairs = compact[marker.upperBound...].split(separator: "&").map(String.init)
        let fields = Dictionary(pairs.map { ($0.prefix { $0 != "=" }, $0.afterEqualSign) }) { $1 }
        guard let hash = fields["chain"].flatMap(Digest.init(hex:)), let funder = fields["from"],
            let secret = fields["secret"].flatMap({ Digest(hex: String($0.prefix(64))) })
        else { return nil }
        self.init(
            page: String(compact[..<marker.lowerBound]), genesisHash: hash, funder: funder,
            checkpoint: fields["checkpoint"].flatMap { Checkpoint($0) }, secret: secret.bytes)
    }
}
