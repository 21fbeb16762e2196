import API
import AlthingClient
import Chain
import Codec
import Cryptography
import Foundation
import FoundationNetworking
import Synchronization
import Terminal

/// Speaks to a node's API: one request, one JSON value or one error that the exit code tells.
package final class Client: Sendable {
    private static let hasWarnedOfLag = Atomic(false)

    private let connection: NodeConnection
    /// Finds out what answers about the state should be; nil with `--no-verify`.
    let check: AnswerCheck?

    /// - Parameters:
    ///   - patience: for how many seconds a node may be silent.
    ///   - check: nil to take the node's word.
    /// - Throws: `node.address` if the text is no address of an API.
    package convenience init(base: String, patience: Int = 30, check: AnswerCheck? = nil) throws {
        guard let connection = NodeConnection(base, patience: patience) else {
            throw CommandError(
                "node.address", "`\(base.withoutPassword)` is not the address of a node's API",
                hint: "use a URL such as http://127.0.0.1:7070", exit: .usage)
        }
        self.init(connection, check: check)
    }

    /// A client that verifies against a home's pin, whatever the age of the node's newest block.
    package convenience init(base: String, patience: Int, pinnedIn home: String) throws {
        try self.init(
            base: base, patience: patience, check: AnswerCheck(home: home, needsFreshBlock: false))
    }

    private init(_ connection: NodeConnection, check: AnswerCheck?) {
        self.connection = connection
        self.check = check
    }

    /// `http://127.0.0.1:7070`, without a slash at the end.
    package var base: String { connection.base }

    /// The address without its password.
    package var displayedBase: String { base.withoutPassword }

    package var isChecked: Bool { check != nil }

    /// The same node, whose word is taken: for what only it can know, such as transactions that
    /// wait.
    var trusting: Client { Client(connection, check: nil) }

    /// The same client, which warns once if the node says that it is behind.
    var warningOfLag: Client {
        var connection = connection
        connection.onLag = { lag in
            guard !Self.hasWarnedOfLag.exchange(true, ordering: .relaxed) else { return }
            Console.note(
                "warning: this node is \(lag) blocks behind, so its data may be out of date")
        }
        return Client(connection, check: check)
    }

    /// The same client, which reports the bytes of a response as they arrive.
    func reporting(_ onProgress: @escaping @Sendable (Int) -> Void) -> Client {
        var connection = connection
        connection.onProgress = onProgress
        return Client(connection, check: check)
    }

    /// Asks for what stands at a path.
    ///
    /// - Parameter names: what stands for each parameter of the path, in order.
    package func get<Answer: ProvableResponse>(
        _ route: Route<Answer>, _ names: any CustomStringConvertible...,
        query: [(String, String)] = []
    ) async throws -> Answered<Answer> {
        try Answered(try await answer(route, names, query))
    }

    /// Like `get`, but nil if the record does not exist.
    package func find<Answer: ProvableResponse>(
        _ route: Route<Answer>, _ name: any CustomStringConvertible
    ) async throws -> Answer? {
        do {
            return try await get(route, name).value
        } catch let error as CommandError where error.exit == .notFound {
            return nil
        }
    }

    /// What stands at a path that has no JSON.
    package func bytes(
        _ route: Route<String>, _ names: any CustomStringConvertible...,
        query: [(String, String)] = []
    ) async throws -> [UInt8] {
        let request = try request(route, names, query)
        return Array(try await reached { try await success(request) })
    }

    /// The items of all pages of a list, at most `limit`.
    package func list<List: Listing & ProvableResponse>(
        _ route: Route<List>, _ names: any CustomStringConvertible...,
        query: [(String, String)] = [], from cursor: String? = nil, limit: Int
    ) async throws -> [Answered<List.Item>] {
        try await items(route, names, query, from: cursor, limit: limit)
    }

    /// Like `get`, for what only the node can know, such as its history and its mempool.
    package func unverified<Answer>(
        _ route: Route<Answer>, _ names: any CustomStringConvertible...,
        query: [(String, String)] = []
    ) async throws -> Unverified<Answered<Answer>> {
        wrap(try Answered(try await trusting.answer(route, names, query)), from: route)
    }

    package func unverifiedList<List: Listing>(
        _ route: Route<List>, _ names: any CustomStringConvertible...,
        query: [(String, String)] = [], from cursor: String? = nil, limit: Int
    ) async throws -> Unverified<[Answered<List.Item>]> {
        wrap(try await trusting.items(route, names, query, from: cursor, limit: limit), from: route)
    }

    private func wrap<Value, Answer>(_ value: Value, from route: Route<Answer>) -> Unverified<Value>
    {
        let path = route.description.path
        return Unverified(value) { self.noteUnverified(path) }
    }

    /// - Parameter route: its path, with placeholders.
    func noteUnverified(_ route: String) {
        if let subject = UnverifiedSubject.of(route) { check?.say("not verified: \(subject)") }
    }

    private func items<List: Listing>(
        _ route: Route<List>, _ names: [any CustomStringConvertible], _ query: [(String, String)],
        from cursor: String?, limit: Int
    ) async throws -> [Answered<List.Item>] {
        var items: [Answered<List.Item>] = []
        var next = cursor
        repeat {
            let part =
                [("limit", String(min(100, limit - items.count)))]
                + (next.map { [("cursor", $0)] } ?? [])
            let page = try Answered<List>(try await answer(route, names, query + part))
            items += page.each(\.items)
            next = page.items.isEmpty ? nil : page.next
        } while next != nil && items.count < limit
        return items
    }

    /// What a transaction would do now; nobody needs to have signed it.
    package func simulate(_ transaction: Transaction) async throws
        -> Unverified<Answered<SimulationJSON>>
    {
        let unsigned = SignedTransaction(transaction: transaction, signatures: [])
        let json = try await call(connection.request(Routes.simulate, carrying: unsigned))
        return wrap(try Answered(json), from: Routes.simulate)
    }

    /// What a motion that is not yet open would do if it were executed now.
    package func simulate(_ motion: MotionDraftJSON) async throws
        -> Unverified<Answered<SimulationJSON>>
    {
        var request = try request(Routes.motionDraftDryRun)
        request.post(API.json(motion), as: "application/json")
        return wrap(try Answered(try await call(request)), from: Routes.motionDraftDryRun)
    }

    /// What became of a transaction or of any copy with other signatures.
    package func status(of signed: SignedTransaction) async throws
        -> Unverified<Answered<TransactionStatusJSON>>
    {
        let json = try await call(connection.request(Routes.statusOfCopies, carrying: signed))
        return wrap(try Answered(json), from: Routes.statusOfCopies)
    }

    /// Runs a method of a contract on the node, which keeps nothing.
    package func query(
        _ contract: String, _ query: ContractQueryJSON
    ) async throws -> Answered<QueryResultJSON> {
        var request = try request(Routes.contractQuery, [contract])
        request.post(API.json(query), as: "application/json")
        noteUnverified(Routes.contractQuery.description.path)
        return try Answered(try await call(request))
    }

    /// Gives the node a chunk of a document that its state names.
    package func put(_ chunk: DocumentChunk, at index: Int, of document: Document) async throws {
        var request = try request(Routes.documentChunk, [document.root, document.length, index])
        request.post(chunk.encoded(), as: "application/octet-stream")
        request.httpMethod = "PUT"
        _ = try await call(request)
    }

    /// Sends a transaction and does not wait for what becomes of it.
    package func send(_ transaction: SignedTransaction) async throws {
        do {
            _ = try await call(connection.request(Routes.submit, carrying: transaction))
        } catch let error as CommandError where error.isOutage || error.exit == .timedOut {
            throw CommandError(
                error.code, error.message,
                hint: "the transaction may have arrived; before you create a new one, run: "
                    + NextCommand.text(["tx", "status", transaction.id.hex]), exit: error.exit)
        }
    }

    /// Sends a transaction and waits until it is final.
    ///
    /// - Parameter milliseconds: for how long the node may take; it may be silent for longer.
    /// - Returns: the transaction with its receipt; nil if the node has it, or may have it, and
    ///   said no more.
    package func submit(
        _ transaction: SignedTransaction, waitingFor milliseconds: UInt64
    ) async throws -> Answered<TransactionJSON>? {
        async let _ = announceWait()
        let wait = [("wait", "final"), ("timeout", String(max(1, milliseconds)))]
        do {
            return try Answered(
                try await exchange(connection.request(Routes.submit, carrying: transaction, wait)))
        } catch let error as CommandError where error.code == "tx.too_many_waiting" {
            try await send(transaction)
            return nil
        } catch let error as CommandError
            where error.exit == .timedOut || error.code == "node.answer"
            || error.code.hasPrefix("http.5")
        {
            // The time was over, or a proxy lost the node.
            return nil
        } catch  where !(error is CommandError) {
            let code = (error as? URLError)?.code
            guard code != .cannotConnectToHost, code != .cannotFindHost else {
                throw unreachable(error)
            }
            return nil
        }
    }

    private func request<Answer>(
        _ route: Route<Answer>, _ names: [any CustomStringConvertible] = [],
        _ query: [(String, String)] = []
    ) throws -> URLRequest {
        guard let request = try? connection.request(route, names, query) else {
            throw CommandError(
                "node.address", "`\(base.withoutPassword)` is not an address", exit: .usage)
        }
        return request
    }

    private func call(_ request: URLRequest) async throws -> JSON {
        try await reached { try await exchange(request) }
    }

    /// The answer to a question, checked if that is wanted.
    private func answer<Answer>(
        _ route: Route<Answer>, _ names: [any CustomStringConvertible], _ query: [(String, String)]
    ) async throws -> JSON {
        guard let check else { return try await call(try request(route, names, query)) }
        // A node can be a few blocks behind the one that took your transaction.
        var pauses = [50, 100, 200, 400, 800, 1_500, 2_000][...]
        while true {
            do {
                return try await verified(route, names, query, by: check)
            } catch let transient as AnswerCheck.Transient {
                guard let pause = pauses.popFirst() else { throw transient.error }
                try await Task.sleep(for: .milliseconds(pause))
            }
        }
    }

    private func verified<Answer>(
        _ route: Route<Answer>, _ names: [any CustomStringConvertible], _ query: [(String, String)],
        by check: AnswerCheck
    ) async throws -> JSON {
        let floor = await check.newest?.height ?? .genesis
        let proving = try request(route, names, query + [("proof", "1")])
        let (status, data) = try await reached { try await connection.reply(to: proving) }
        let checked: StateRequest<Answer>.Outcome
        do {
            // That there is nothing is proven, too.
            guard (200..<300).contains(status) || status == 404 else {
                throw Client.error(status: status, body: data)
            }
            checked = try await check.answer(
                in: try? JSON(parsing: Array(data)),
                to: StateRequest(route, names.map(\.description), query), floor: floor,
                through: trusting)
        } catch let error as CommandError
            where error.exit == .notFound || error.code.hasSuffix("not_found")
        {
            // Callers would take this unverified error for a proof of absence.
            throw AnswerCheck.missing(error.message)
        }
        switch checked {
        case .value(let value): return JSON(sent: value)
        case .problem(let problem):
            throw Client.error(status: Int(problem.status), body: Data(API.json(problem)))
        }
    }

    private func reached<Result>(_ exchange: () async throws -> Result) async throws -> Result {
        do {
            return try await exchange()
        } catch  where !(error is CommandError) {
            throw unreachable(error)
        }
    }

    private func unreachable(_ error: any Error) -> CommandError {
        let hint =
            switch (error as? URLError)?.code {
            case .serverCertificateUntrusted?:
                "check the host name; to trust a private CA, set SSL_CERT_FILE to its certificate"
            case .secureConnectionFailed?: "if the node does not use TLS, write http://"
            case .unsupportedURL?, .httpTooManyRedirects?: "use the node's final URL"
            case .cannotFindHost?: "check the host name"
            default:
                NextCommand.start(nodeAt: base).map { "start it: \($0)" }
                    ?? "check that the node is running, or select another with --node"
            }
        return CommandError(
            "node.unreachable",
            "cannot reach the node at \(displayedBase): \(printable(error.localizedDescription))",
            hint: hint, exit: .notReached)
    }

    /// - Throws: a `CommandError` for an answer that is no success; another error if none comes.
    private func exchange(_ request: URLRequest) async throws -> JSON {
        try value(of: try await success(request))
    }

    private func success(_ request: URLRequest) async throws -> Data {
        let (status, data) = try await connection.reply(to: request)
        return try Client.success(status, data)
    }

    private static func success(_ status: Int, _ data: Data) throws -> Data {
        guard (200..<300).contains(status) else { throw error(status: status, body: data) }
        return data
    }

    private func value(of data: Data) throws -> JSON {
        guard let body = try? JSON(parsing: Array(data)) else {
            throw CommandError(
                "node.answer", "the node at \(displayedBase) did not return JSON",
                hint: "check that the URL is a node's API", exit: .notReached)
        }
        return body
    }

    /// What an answer that is no success says (RFC 9457); a proxy's may say less than a node's.
    private struct Problem: Decodable {
        var code: String?
        var title: String?
        var detail: String?
        var hint: String?
    }

    /// Callers pass these on as the client's own findings, so a node must not be able to send them.
    private static let ownCodes: Set = [
        "node.unreachable", "node.answer", "tx.unconfirmed", "proof.fork", "proof.stale",
        "light.restarted", "light.other_chain", "light.expired",
    ]

    /// The error that a problem stands for.
    static func error(status: Int, body: Data) -> CommandError {
        var problem = (try? JSONDecoder().decode(Problem.self, from: body)) ?? Problem()
        if ownCodes.contains(problem.code ?? "") { problem = Problem() }
        // A timeout or an outage leaves the outcome open, so the advice must be the client's.
        if status == 504 || problem.code?.hasPrefix("http.") == true { problem.hint = nil }
        if status == 401, problem.code == nil {
            return CommandError(
                "http.401", "the server requires a valid user name and password (HTTP 401)",
                hint: "set ALTHING_NODE to https://USER:PASSWORD@HOST")
        }
        let exit: CommandError.Exit =
            switch status {
            case 404, 410: .notFound
            case 504: .timedOut
            case 502, 503: .notReached
            default: .failed
            }
        // The node's own hint for an unknown route is meant for users who type URLs.
        let hint =
            problem.code == ProblemKind.unknownRoute.code
            ? "check that you use the node's base URL, and that the node runs this CLI's release"
            : problem.hint.map { "the node suggests: \($0)" }
        // A node may lie, so its sentences must not pass for the CLI's.
        let message = (problem.detail ?? problem.title).map { "the node reports: \($0)" }
        return CommandError(
            printable(problem.code ?? "http.\(status)"),
            printable(message ?? "the node returned status \(status)"),
            hint: hint.map(printable), exit: exit)
    }
}

extension String {
    /// A URL as messages show it.
    package var withoutPassword: String {
        let start = firstRange(of: "://")?.upperBound ?? startIndex
        guard let end = lastIndex(of: "@"), start < end,
            let colon = self[start..<end].firstIndex(of: ":")
        else { return self }
        return self[...colon] + "PASSWORD" + self[end...]
    }
}
