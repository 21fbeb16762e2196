import CIndexer
import Foundation

/// A PostgreSQL session that holds the indexer's lock.
final class Database {
    /// Connection failure, rollback, lack of resources, shutdown, I/O error, read-only standby,
    /// idle transaction timeout and lock timeout: prefixes from the PostgreSQL manual's
    /// "Error Codes".
    private static let transientStates = ["08", "40", "53", "57", "58", "25006", "25P03", "55P03"]

    private let conninfo: String
    private var connection: OpaquePointer?
    /// Until then, a refused login or a taken lock is a configuration error and not an outage.
    private var hasHeldLock = false

    init(_ conninfo: String) {
        self.conninfo = conninfo
    }

    deinit { disconnect() }

    /// libpq's own syntax errors quote the string. An unescaped `@` or `/` in a URI's password
    /// also moves part of it into fields that connection errors print.
    static func isValid(_ conninfo: String) -> Bool {
        guard let options = PQconninfoParse(conninfo, nil) else { return false }
        PQconninfoFree(options)
        guard conninfo.hasPrefix("postgres"), let at = conninfo.lastIndex(of: "@") else {
            return true
        }
        return conninfo[..<at].filter { $0 == "/" || $0 == "@" } == "//"
    }

    /// Whether it has a login password, a key's passphrase or a client secret.
    static func hasPassword(_ conninfo: String) -> Bool {
        guard let options = PQconninfoParse(conninfo, nil) else { return false }
        defer { PQconninfoFree(options) }
        var option = options
        while option.pointee.keyword != nil {
            // libpq marks the options that a dialog must hide with an asterisk.
            if option.pointee.val != nil, String(cString: option.pointee.dispchar) == "*" {
                return true
            }
            option += 1
        }
        return false
    }

    /// Does nothing if already connected. Creates or upgrades the tables if necessary.
    func connect() throws(IndexerError) {
        guard PQstatus(connection) != CONNECTION_OK else { return }
        try logIn()
        try run(
            script: PackageResources.ingest_sql + PackageResources.committees_sql
                + PackageResources.restart_sql)
        guard try query("SELECT pg_temp.take_lock()") == ["t"] else {
            let message = "Another althing-indexer is writing to this database."
            disconnect()
            throw hasHeldLock ? .outage(message) : .fatal("\(message) Stop it first.")
        }
        hasHeldLock = true
        let version = try query("SELECT pg_temp.schema_version()").first.flatMap { Int($0) } ?? 0
        let migrations = [
            PackageResources.schema_sql, PackageResources.schema2_sql, PackageResources.schema3_sql,
        ]
        for script in migrations.dropFirst(version) {
            if version > 0 { log("Upgrading the schema, which reads all stored transactions.") }
            try run(script: script)
        }
    }

    /// Returns the first column of every row.
    @discardableResult
    func query(_ sql: String, _ parameters: String...) throws(IndexerError) -> [String] {
        try send(sql, parameters)
        return try receive()
    }

    /// Starts a statement; `receive` waits for it.
    func send(_ sql: String, _ parameters: [String]) throws(IndexerError) {
        let sent = withCStrings(parameters) {
            PQsendQueryParams(connection, sql, Int32(parameters.count), nil, $0, nil, nil, 0)
        }
        guard sent == 1 else { throw failure(nil) }
    }

    @discardableResult
    func receive() throws(IndexerError) -> [String] {
        var rows: [String] = []
        while let result = PQgetResult(connection) {
            defer { PQclear(result) }
            guard PQresultStatus(result) != PGRES_FATAL_ERROR else { throw failure(result) }
            rows = (0..<PQntuples(result)).map { String(cString: PQgetvalue(result, $0, 0)) }
        }
        return rows
    }

    func transaction(_ body: () async throws -> Void) async throws {
        try query("BEGIN")
        do {
            try await body()
        } catch {
            _ = try? query("ROLLBACK")
            throw error
        }
        try query("COMMIT")
    }

    private func logIn() throws(IndexerError) {
        // The connection string overrides the settings before it.
        let settings: KeyValuePairs = [
            "fallback_application_name": "althing-indexer", "connect_timeout": "10",
            "keepalives_idle": "30", "keepalives_interval": "10", "tcp_user_timeout": "60000",
            "dbname": conninfo, "client_encoding": "UTF8",
        ]
        disconnect()
        var isServerReady = false
        withCStrings(settings.map(\.key)) { keys in
            withCStrings(settings.map(\.value)) { values in
                isServerReady = !hasHeldLock && PQpingParams(keys, values, 1) == PQPING_OK
                connection = PQconnectdbParams(keys, values, 1)
            }
        }
        guard PQstatus(connection) != CONNECTION_OK else { return }
        let message = "Cannot connect to PostgreSQL: \(lastError)"
        throw isServerReady ? .fatal("\(message). Check --database.") : .outage(message)
    }

    /// The script's statements form one transaction.
    private func run(script: [UInt8]) throws(IndexerError) {
        guard PQsendQuery(connection, String(decoding: script, as: UTF8.self)) == 1 else {
            throw failure(nil)
        }
        try receive()
    }

    /// Also disconnects, so that a retry starts from a clean session.
    private func failure(_ result: OpaquePointer?) -> IndexerError {
        defer { disconnect() }
        // PG_DIAG_SQLSTATE and PG_DIAG_MESSAGE_PRIMARY, which Swift does not import.
        let fields = "CM".utf8.compactMap { PQresultErrorField(result, Int32($0)) }
            .map { String(cString: $0).printable }
        guard fields.count == 2 else { return .outage("Lost the database: \(lastError)") }
        let (state, text) = (fields[0], fields[1])
        // A RAISE in ingest.sql.
        if state == "P0001" { return .fatal(text) }
        let message = "PostgreSQL error \(state): \(text)."
        return Self.transientStates.contains(where: state.hasPrefix)
            ? .outage(message) : .fatal(message)
    }

    private var lastError: String { String(cString: PQerrorMessage(connection)).printable }

    private func disconnect() {
        PQfinish(connection)
        connection = nil
    }
}

/// Lends `body` a null-terminated array of C strings.
private func withCStrings<Value>(
    _ strings: [String], _ body: ([UnsafePointer<CChar>?]) -> Value
) -> Value {
    let copies = strings.map { strdup($0) }
    defer { for copy in copies { free(copy) } }
    return body(copies.map { UnsafePointer($0) } + [nil])
}
