import APIServer
import ArgumentParser
import Chain
import Cryptography
import Foundation
import GenesisTool
import HomeDirectory
import Host
import KeyTool
import Logging
import Node
import Storage
import Synchronization
import Terminal
import UnixSignals

extension SignerCommand {
    struct Start: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "start", abstract: "Run the signer until SIGTERM or SIGINT.",
            discussion: "Example:\n  althing signer start --home ~/signer")

        @Option(help: "Listen on this address instead of the one from `signer init`.")
        var listen: String?

        @OptionGroup var home: SignerHome
        @OptionGroup var password: PasswordOptions

        private final class Running: Sendable {
            let lock: FileLock
            let service: Mutex<SignerService>
            /// Apart from the service, so that the probes respond while a disk write hangs.
            let monitor = Mutex(SignerMonitor())

            init(_ lock: consuming FileLock, _ service: consuming sending SignerService) {
                self.lock = lock
                self.service = Mutex(service)
            }

            func supervise(_ home: SignerHome) {
                var current = service.withLock { $0.supervise() }
                current.checkDisk(at: home.path)
                monitor.withLock { [current] in $0 = current }
                home.publish(current.snapshot)
            }
        }

        func run() async throws {
            var settings = try home.settings()
            settings.listen = try listen.map { try listener($0) } ?? settings.listen
            // A core dump would put the decrypted keys on disk.
            var limit = rlimit(rlim_cur: 0, rlim_max: 0)
            setrlimit(__rlimit_resource_t(RLIMIT_CORE.rawValue), &limit)
            let lock = try home.lock()
            home.publish(nil)
            let (keys, secret) = try home.unlock(password)
            try home.check(keys, match: settings)
            let logger = Logger(label: "althing") {
                LogOutput(label: $0, format: .text, logLevel: .info)
            }
            let running = Running(
                lock, try SignerService(home, keys: keys, password: secret, logger: logger))
            running.supervise(home)
            signal(SIGHUP, SIG_IGN)
            let signals = await UnixSignalsSequence(trapping: .sigterm, .sigint)
            try await withThrowingTaskGroup(of: Void.self) { [settings] group in
                group.addTask { try await Self.serve(running, settings, keys.identity, logger) }
                group.addTask { for await _ in signals { return } }
                group.addTask { [home] in
                    while (try? await Task.sleep(for: .milliseconds(500))) != nil {
                        running.supervise(home)
                    }
                }
                if let endpoint = settings.metrics {
                    group.addTask {
                        await Self.serveMetrics(running, at: endpoint, settings, logger)
                    }
                }
                defer { group.cancelAll() }
                try await group.next()
            }
        }

        /// Retries instead of failing: signing matters more, and the failed scrape raises an alert.
        private static func serveMetrics(
            _ running: Running, at endpoint: NodeConfiguration.Endpoint, _ settings: SignerSettings,
            _ logger: Logger
        ) async {
            repeat {
                do {
                    try await serveProbes(
                        host: endpoint.host, port: endpoint.port,
                        namespace: settings.metricsNamespace ?? "althing"
                    ) {
                        running.monitor.withLock { ($0.health, $0.metrics) }
                    }
                } catch {
                    guard !Task.isCancelled else { return }
                    logger.error("Cannot serve metrics.", metadata: ["error": "\(error)"])
                }
            } while (try? await Task.sleep(for: .seconds(30))) != nil
        }

        private static func serve(
            _ running: Running, _ settings: SignerSettings, _ identity: [UInt8], _ logger: Logger
        ) async throws {
            let manager = ServiceManager(
                socket: ProcessInfo.processInfo.environment["NOTIFY_SOCKET"])
            do {
                try await SignerConnection.serve(
                    at: settings.listen, chain: settings.chainID, key: SigningKey(seed: identity),
                    logger: logger
                ) { port in
                    var bound = settings
                    bound.listen.port = port
                    let line = "Signer listening at \(bound.address)."
                    logger.info("\(line)", metadata: ["active": "\(settings.active ?? "none")"])
                    _ = manager?.sayReady(line)
                } respond: { request, client in
                    running.service.withLock { $0.respond(to: request, from: client) }
                }
            } catch {
                throw CommandError(
                    "signer.listen", "cannot listen on \(settings.listen): \(error)",
                    hint: "pass --listen, or change `listen` in the signer's settings file")
            }
        }
    }
}
