import AlthingClient
import ArgumentParser
import Foundation
import Terminal

/// The flags of `althing notify` for e-mail.
struct MailOptions: ParsableArguments {
    @Option(help: "The mailing list's address. Repeatable.")
    var mailTo: [String] = []

    @Option(help: "The sender's address.")
    var mailFrom: String?

    @Option(help: "The mail server: smtps://HOST for TLS, or smtp://HOST:587 for STARTTLS.")
    var smtp: String?

    @Option(help: "The user name on the mail server.")
    var smtpUser: String?

    @Option(help: "A file with that user's password.")
    var smtpPasswordFile: String?

    @Flag(help: "Do not use STARTTLS. Only for a mail server on this machine.")
    var smtpPlaintext = false

    var isGiven: Bool {
        !mailTo.isEmpty || smtpPlaintext
            || [mailFrom, smtp, smtpUser, smtpPasswordFile].contains { $0 != nil }
    }

    func list() throws -> MailingList {
        guard let smtp, let mailFrom, !mailTo.isEmpty else {
            throw ValidationError("e-mail needs --smtp, --mail-from and --mail-to")
        }
        let mailbox = /[A-Za-z0-9.'+=_-]{1,64}@[A-Za-z0-9.-]{1,253}/.matchingSemantics(
            .unicodeScalar)
        for address in mailTo + [mailFrom] where address.wholeMatch(of: mailbox) == nil {
            throw ValidationError(
                "`\(printable(address))` is not one plain address; repeat --mail-to for several")
        }
        guard let server = URL(string: smtp), ["smtp", "smtps"].contains(server.scheme),
            let host = server.host, !host.isEmpty, !smtp.contains("@")
        else {
            throw ValidationError(
                "--smtp must be smtps://HOST or smtp://HOST:PORT; pass a login with --smtp-user")
        }
        guard !smtpPlaintext || ProxyExemption.isThisMachine(host) else {
            throw ValidationError("--smtp-plaintext needs a mail server on this machine")
        }
        return MailingList(
            transport: MailTransport(
                server: server, login: try login(), requiresTLS: !smtpPlaintext),
            sender: mailFrom, recipients: mailTo)
    }

    private func login() throws -> (user: String, password: String)? {
        if smtpUser == nil, smtpPasswordFile == nil { return nil }
        guard let smtpUser, let smtpPasswordFile else {
            throw ValidationError("pass both --smtp-user and --smtp-password-file")
        }
        let lines = try GivenText.read(fileOrInput: smtpPasswordFile, missing: "file.read")
            .split(whereSeparator: \.isNewline)
        guard lines.count == 1 else {
            throw ValidationError("--smtp-password-file must contain one line, the password")
        }
        return (smtpUser, String(lines[0]))
    }
}
