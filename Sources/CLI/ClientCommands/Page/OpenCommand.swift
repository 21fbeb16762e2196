import API
import APIServer
import ArgumentParser
import CommandSupport
import Foundation
import Terminal

/// `althing open`: the page, from this program, in front of any node.
package struct OpenCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "open", abstract: "Open the web wallet and block explorer in your browser.",
        discussion: """
            This binary serves the web app and forwards its requests, so the node cannot alter the \
            app. Browsers allow signing only on localhost or over HTTPS.

            The server runs until interrupted. Browsers store wallet keys per origin, so use the \
            same --port every time.

            Example:
              althing open --node https://node.example.org
            """)

    @Option(help: "The local port.")
    var port = 7071

    @Flag(help: "Do not start a browser.")
    var noBrowser = false

    @OptionGroup var options: ClientOptions

    package init() {}

    package func validate() throws {
        guard (1...65_535).contains(port) else {
            throw ValidationError("--port must be 1 to 65535")
        }
    }

    package func run() async throws {
        let node = try options.unverifiedClient()
        let forwarder = NodeForwarder(node)
        if let target = await forwarder.redirectTarget() {
            throw CommandError(
                "page.redirect",
                "the node redirects to \(printable(target)); the web wallet follows no redirects",
                hint: "if you trust that URL, pass it to --node", exit: .refused)
        }
        let chain = try await node.get(Routes.chain).chainID
        let address =
            "http://localhost:\(port)/" + (options.checkpoint.map { "?checkpoint=\($0)" } ?? "")
        let server = PageServer(port: port, ask: forwarder.ask) { [noBrowser] in
            Console.write(address)
            Console.note("serving the web app for \(printable(chain)); press Ctrl-C to stop")
            if !noBrowser { Browser.open(address) }
        }
        do {
            try await server.run()
        } catch let error as ServerError {
            let free = (port..<65_536).dropFirst().first(where: LocalPort.isFree) ?? 7071
            throw CommandError(
                "page.port", error.description,
                hint: "choose another port: "
                    + Shell.command(["open", "--port", "\(free)"]),
                exit: .refused)
        }
    }
}

/// The person's browser.
enum Browser {
    /// Does nothing on a machine without a desktop: the address is printed anyway.
    static func open(_ address: String) {
        let environment = ProcessInfo.processInfo.environment
        guard environment["DISPLAY"] != nil || environment["WAYLAND_DISPLAY"] != nil else { return }
        let process = Process()
        process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
        process.arguments = ["xdg-open", address]
        process.standardOutput = FileHandle.nullDevice
        process.standardError = FileHandle.nullDevice
        try? process.run()
    }
}
