import Foundation

/// Copies a node's responses to the functions in ingest.sql (<doc:Indexer>).
///
/// All progress lives in the database and is read again in each round, so recovery from a crash,
/// an outage or a commit with an unknown outcome needs no code of its own.
struct Follower {
    private struct Status: Decodable {
        let height: UInt64
        let genesisHash: String
    }

    private struct Restarts: Decodable {
        struct Ancestor: Decodable { let genesisHash: String }
        let ancestors: [Ancestor]
    }

    private let node: NodeClient
    private let database: Database
    /// The restart that the user has confirmed.
    private let genesisHash: String?
    private var reader: BlockReader
    private var nextSweep = ContinuousClock.now
    private var nextReport = ContinuousClock.now
    private var outageStart: ContinuousClock.Instant?

    init(url: String, database: Database, genesisHash: String?) {
        node = NodeClient(url: url)
        reader = BlockReader(node)
        (self.database, self.genesisHash) = (database, genesisHash)
    }

    mutating func run(once: Bool) async throws {
        while true {
            do {
                let height = try await catchUp()
                if once { return log("Up to date at block \(height).") }
                noteProgress(height, of: height)
                try await Task.sleep(for: .milliseconds(500))
            } catch IndexerError.outage(let message) {
                let start = outageStart ?? .now
                outageStart = start
                let seconds = start.duration(to: .now).components.seconds
                if once, seconds >= 60 { throw IndexerError.fatal(message) }
                let delay = min(1 + seconds / 2, 15)
                log("Retrying in \(delay) s. \(message)")
                try await Task.sleep(for: .seconds(delay))
            }
        }
    }

    /// Returns the height reached.
    private mutating func catchUp() async throws -> UInt64 {
        try database.connect()
        let status = try await node.get("status")
        let head = try status.decode(Status.self).height
        try await followRestart(to: status.decode(Status.self).genesisHash)
        try database.query("SELECT pg_temp.check_chain($1)", status.text)
        let stored = try database.query("SELECT height FROM indexer").first.flatMap { UInt64($0) }
        let height = if let stored { stored } else { try await start(status, head: head) }
        guard height <= head else {
            throw IndexerError.outage("The node is at block \(head), behind the index (\(height)).")
        }
        try await copyBlocks(after: height, through: head)
        try await copyGovernance()
        return head
    }

    /// Does nothing unless the node's chain directly continues the indexed one.
    private mutating func followRestart(to genesis: String) async throws {
        guard let indexed = try database.query("SELECT genesis_hash FROM indexer").first,
            indexed != genesis, let restarts = try await node.find("restarts"),
            try restarts.decode(Restarts.self).ancestors.last?.genesisHash == indexed
        else { return }
        try await database.transaction {
            let height = try database.query(
                "SELECT pg_temp.begin_restart($1, $2, $3)", restarts.text, genesisHash ?? "",
                genesis
            ).joined()
            try await node.list("balances", query: "&height=\(height)") {
                try database.query("SELECT pg_temp.add_restart_balances($1)", $0)
            }
            try await database.query("SELECT pg_temp.end_restart($1)", node.get("upgrade").text)
        }
        log("Followed the restart of the chain.")
        nextSweep = .now
    }

    /// Stores the oldest balances that the node has. The next block is in the same transaction:
    /// if the node prunes it meanwhile, the index must start later.
    private func start(_ status: Response, head: UInt64) async throws -> UInt64 {
        // A node that is joining by state sync reports height 0 and will never have block 1.
        guard head > 0 else { throw IndexerError.outage("The node has no blocks yet.") }
        var (height, margin): (UInt64, UInt64) = (0, 0)
        while true {
            do {
                try await database.transaction {
                    try database.query("SELECT pg_temp.start($1, $2)", status.text, "\(height)")
                    try await node.list("balances", query: "&height=\(height)") {
                        try database.query("SELECT pg_temp.add_opening_balances($1)", $0)
                    }
                    guard height < head else { return }
                    let page = try await BlockPage(height + 1...height + 1, from: node)
                    try database.query("SELECT pg_temp.add_blocks($1)", page.text)
                }
                log("Started with the balances after block \(height).")
                return height < head ? height + 1 : head
            } catch IndexerError.pruned(let oldest) {
                guard height < head, oldest <= head else {
                    throw IndexerError.outage("The node has no opening balances yet.")
                }
                // The margin grows until the download outruns the node's pruning.
                height = max(oldest, height + 1)
                height += min(margin, head - height)
                margin = 4 * margin + 1
            }
        }
    }

    private mutating func copyBlocks(after height: UInt64, through head: UInt64) async throws {
        var pages = try await reader.pages(after: height, through: head)
        while let last = pages.last?.last {
            let rows = pages.indices.map { "($\($0 + 1)::jsonb)" }.joined(separator: ", ")
            try database.send(
                "SELECT pg_temp.add_blocks(page) FROM (VALUES \(rows)) AS pages (page)",
                pages.map(\.text))
            // The node renders the next pages while PostgreSQL stores these.
            var failure: (any Error)?
            do { pages = try await reader.pages(after: last, through: head) } catch {
                failure = error
            }
            try database.receive()
            noteProgress(last, of: head)
            if let failure { throw failure }
        }
    }

    private mutating func copyGovernance() async throws {
        // No event announces a proposal older than the index, or one that the node's archive gains.
        let isSweep = nextSweep <= .now
        if isSweep {
            try await node.list("gov/proposals") {
                try database.query("SELECT pg_temp.sweep($1)", $0)
            }
            try await sweepCommittees()
        }
        for id in try database.query("SELECT pg_temp.stale_expiries($1)", "\(isSweep)") {
            guard let motion = try await node.find("motions/\(id)") else { continue }
            try database.query("SELECT pg_temp.put_expiry($1)", motion.text)
        }
        if isSweep { nextSweep = .now + .seconds(300) }
        while let id = try database.query("SELECT proposal FROM indexer_queue LIMIT 1").first {
            try await database.transaction { try await copyProposal(id) }
            outageStart = nil
        }
    }

    /// No event announces the committees of the genesis, or anything older than the index.
    private func sweepCommittees() async throws {
        var unknown: [String] = []
        try await node.list("committees") {
            unknown += try database.query("SELECT pg_temp.sweep_committees($1)", $0)
        }
        for id in unknown {
            guard let motion = try await node.find("motions/\(id)") else { continue }
            try database.query("SELECT pg_temp.put_motion($1)", motion.text)
        }
    }

    private func copyProposal(_ id: String) async throws {
        let path = "gov/proposals/\(id)"
        if try await database.query("SELECT pg_temp.put_proposal($1)", node.get(path).text) == ["t"]
        {
            try await node.list("\(path)/votes") {
                try database.query("SELECT pg_temp.put_ballots($1, $2::jsonb -> 'items')", id, $0)
            }
        } else {
            let changed = "SELECT voter FROM indexer_queue WHERE proposal = $1 AND voter <> ''"
            for voter in try database.query(changed, id) {
                try await database.query(
                    "SELECT pg_temp.put_ballots($1, jsonb_build_array($2::jsonb -> 'ballot'))",
                    id, node.get("\(path)/votes/\(voter)").text)
            }
        }
        try database.query("DELETE FROM indexer_queue WHERE proposal = $1", id)
    }

    private mutating func noteProgress(_ height: UInt64, of head: UInt64) {
        guard outageStart != nil || nextReport <= .now else { return }
        log("Indexed block \(height) of \(head).")
        outageStart = nil
        nextReport = .now + .seconds(height < head ? 10 : 60)
    }
}
