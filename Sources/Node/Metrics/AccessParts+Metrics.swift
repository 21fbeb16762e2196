import APIServer
import Chain
import Cryptography
import Discovery
import Host
import Ledger
import Networking
import Replica

/// What `/metrics` says of the node. Names are CometBFT's where they mean the same, so that its
/// dashboards show them (https://docs.cometbft.com/v0.38/core/metrics).
extension AccessParts {
    func metricFamilies() -> [MetricFamily] {
        let values = metrics.current
        return aboutNode() + aboutChain(values) + aboutValidators(values)
            + aboutOwnValidator(values)
            + aboutViews(values) + aboutBlocks(values) + aboutPeers() + aboutMempool(values)
            + aboutCompactProposals(values.compact)
    }

    // MARK: The node

    private func aboutNode() -> [MetricFamily] {
        let info = [
            ("version", Node.version), ("chain_id", genesis.chainID.text),
            ("node_id", network.localID.description),
        ]
        let queues = [
            ("consensus", inputs.count), ("execution", machinery.executor.count),
            ("blocks", machinery.blocks.count), ("votes", machinery.votes.count),
            ("questions", machinery.questions.count),
        ]
        return [
            .gauge("node_info", "Always 1; who this node is.", .init(1), labels: info),
            MetricFamily(
                name: "node_queue_length", help: "Jobs that wait for a part of the node.",
                content: .gauge(
                    queues.map { MetricSample(.init($0.1), labels: [("queue", $0.0)]) })),
        ] + aboutDisk()
    }

    private func aboutDisk() -> [MetricFamily] {
        guard let disk = DataFolder.diskBytes(at: dataPath) else { return [] }
        return [
            .gauge(
                "node_disk_free_bytes", "Room that the disk of the data has left.", .init(disk.free)
            ),
            .gauge("node_disk_size_bytes", "Size of that disk.", .init(disk.size)),
        ]
    }

    // MARK: Consensus

    private func aboutChain(_ values: NodeMetrics.Values) -> [MetricFamily] {
        let head = view.current.head
        let behind = max(values.networkHeight, head.height).lowered(by: head.height.value)
        return [
            .gauge("consensus_height", "Height of the last final block.", .init(head.height.value)),
            .gauge(
                "consensus_finality_age_seconds", "Seconds since the time of the last final block.",
                .init(finalityAge(of: head) / 1_000)),
            .flag(
                "consensus_block_syncing", "1 while the node fetches blocks that others have.",
                values.isSyncing),
            .gauge(
                "consensus_blocks_behind", "Final blocks that the node knows of and does not have.",
                .init(behind.value)),
            .flag(
                "consensus_watching", "1 while the validator listens before it votes.",
                values.isWatching),
            .flag(
                "consensus_halted",
                "1 after a safety halt, an open local divergence or a loss of the only blocks.",
                halt?.notice(at: view.current) != nil),
            .flag(
                "consensus_outdated",
                "1 if the chain follows rules that the program does not know.",
                epochs.unknownVersion(over: view.current.snapshot) != nil),
            .gauge("consensus_epoch", "Epoch.", .init(view.current.instance.epoch.value)),
        ]
    }

    private func aboutValidators(_ values: NodeMetrics.Values) -> [MetricFamily] {
        let validators = view.current.instance.validators
        let missing = values.attendance.missing
        let offenders = values.lastBlock.offenders
        return [
            .gauge(
                "consensus_validators", "Validators of this epoch.",
                .init(UInt64(validators.count))),
            .gauge(
                "consensus_validators_power", "Their total power.", .init(validators.totalPower)),
            .gauge(
                "consensus_missing_validators",
                "Validators who did not vote for a block some blocks ago.", .init(missing.count)),
            .gauge(
                "consensus_missing_validators_power", "Their power.",
                .init(validators.power(of: missing))),
            .gauge(
                "consensus_byzantine_validators",
                "Validators whom the last block proves to have voted twice.",
                .init(offenders.count)),
            .gauge(
                "consensus_byzantine_validators_power", "Their power.",
                .init(validators.power(of: offenders))),
        ]
    }

    /// Of the validator whose key this home has; nothing for a node that only follows.
    private func aboutOwnValidator(_ values: NodeMetrics.Values) -> [MetricFamily] {
        let current = view.current
        guard let key = epochs.consensusKey(in: current.instance) else { return [] }
        let seat = epochs.seat(in: current.instance)
        let counts = seat.flatMap { seat in
            Queries.participation(in: current.instance.epoch, over: current.snapshot).flatMap {
                $0.seats.indices.contains(Int(seat)) ? ($0, Int(seat)) : nil
            }
        }
        let record = Queries.validator(key: key, over: current.snapshot)
        let attendance = values.attendance
        func gauge(_ name: String, _ help: String, _ value: MetricValue) -> MetricFamily {
            .gauge(name, help, value, labels: [("validator_address", key.hex)])
        }
        return [
            gauge(
                "consensus_validator_power",
                "Power of this node's validator in this epoch; 0 without a seat.",
                .init(current.instance.validators.power(of: seat.map { [$0] } ?? []))),
            gauge(
                "consensus_validator_jailed", "1 while it is jailed.",
                .init(record?.jail == nil ? 0 : 1)),
            gauge(
                "consensus_validator_last_signed_height",
                "Last block that is known to have its vote, since the start.",
                .init(attendance.lastVotedHeight?.value ?? 0)),
            gauge(
                "consensus_validator_missed_blocks", "Blocks without its vote since the start.",
                .init(attendance.missedBlocks)),
            gauge(
                "consensus_validator_expected",
                "Votes and blocks of its own that were expected of it in this epoch.",
                .init(counts.map { $0.expected(of: $1) } ?? 0)),
            gauge(
                "consensus_validator_done",
                "How many of them came; with less than half at the epoch's end it is jailed.",
                .init(counts.map { $0.done(by: $1) } ?? 0)),
        ]
    }

    private func aboutViews(_ values: NodeMetrics.Values) -> [MetricFamily] {
        [
            .gauge("consensus_view", "View that consensus is in.", .init(values.view.value)),
            .gauge(
                "consensus_finalized_view", "Last final view.", .init(values.finalizedView.value)),
            .gauge(
                "consensus_view_voters", "Validators that have voted in it, as a validator hears.",
                .init(values.voters.count)),
            .gauge(
                "consensus_view_voters_power", "Their power.",
                .init(view.current.instance.validators.power(of: values.voters))),
            .gauge(
                "consensus_rounds", "Views without a block before the last block.",
                .init(values.lastBlock.emptyViews)),
            .counter(
                "consensus_view_timeouts_total", "Views that timed out here.",
                .init(values.timeouts)),
            .counter(
                "consensus_leaders_skipped_total",
                "Views given up at once, as their leaders were silent or may not lead.",
                .init(values.skippedLeaders)),
            .counter(
                "consensus_leaders_failed_total",
                "Views given up at once, as their leaders gave up or proposed what is not valid.",
                .init(values.failedLeaders)),
            .counter(
                "consensus_invalid_proposals_total", "Invalid blocks that leaders proposed.",
                .init(values.invalidProposals)),
            .counter(
                "consensus_refused_votes_total", "Votes that the signer refused.",
                .init(values.refusedVotes)),
            MetricFamily(
                name: "consensus_vote_sync_seconds",
                help: "What the disk takes to keep the record of votes.",
                content: .histogram(values.voteSyncs.metric)),
        ]
    }

    private func aboutBlocks(_ values: NodeMetrics.Values) -> [MetricFamily] {
        [
            .gauge(
                "consensus_num_txs", "Transactions of the last block.",
                .init(values.lastBlock.transactions)),
            .gauge(
                "consensus_block_size_bytes", "Bytes of the last block.",
                .init(values.lastBlock.bytes)),
            .counter(
                "consensus_total_txs", "Transactions committed since the start.",
                .init(values.transactions)),
            .counter(
                "consensus_blocks_total", "Blocks committed since the start.",
                .init(values.blocks)),
            .counter(
                "consensus_block_size_bytes_total", "Bytes of those blocks.",
                .init(values.blockBytes)),
            MetricFamily(
                name: "consensus_block_interval_seconds", help: "Time between two blocks.",
                content: .histogram(values.blockIntervals.metric)),
            MetricFamily(
                name: "consensus_finality_seconds",
                help: "From the time of a block until it is final here.",
                content: .histogram(values.finality.metric)),
        ]
    }

    private func aboutCompactProposals(_ counts: CompactCounts) -> [MetricFamily] {
        [
            .counter(
                "consensus_compact_proposals_total",
                "Proposals of others that named their transactions.", .init(counts.proposals)),
            .counter(
                "consensus_compact_transactions_total", "Transactions that they named.",
                .init(counts.transactions)),
            .counter(
                "consensus_compact_missing_total",
                "Named transactions that were not in the pool yet.", .init(counts.missing)),
            .counter(
                "consensus_compact_given_up_total",
                "Proposals whose blocks were fetched as a whole.", .init(counts.givenUp)),
        ]
    }

    // MARK: Others

    private func aboutMempool(_ values: NodeMetrics.Values) -> [MetricFamily] {
        [
            .gauge("mempool_size", "Transactions that wait.", .init(values.mempoolCount)),
            .gauge("mempool_size_bytes", "Their bytes.", .init(values.mempoolByteCount)),
        ]
    }

    private func aboutPeers() -> [MetricFamily] {
        let statistics = network.statistics
        let leads = network.peers.map(\.clockLead).sorted()
        return [
            .gauge("p2p_peers", "Connected peers.", .init(network.connectedPeers.count)),
            .gauge(
                "p2p_peers_reached",
                "Peers that have answered, and that this node tells to others.",
                .init(network.reachedPeers.entries.count)),
            .gauge(
                "p2p_peers_heard", "Addresses that peers named and that have not answered yet.",
                .init(network.heardCount)),
            .gauge(
                "p2p_clock_offset_seconds",
                "By how much this node's clock is ahead of the middle one of its peers.",
                .init(milliseconds: leads.isEmpty ? 0 : leads[leads.count / 2])),
            .counter(
                "p2p_peer_receive_bytes_total", "Bytes that peers sent.",
                .init(statistics.bytesReceived)),
            .counter(
                "p2p_peer_send_bytes_total", "Bytes that peers were sent.",
                .init(statistics.bytesSent)),
            .counter(
                "p2p_questions_dropped_total",
                "Questions of peers that were dropped, as too many of theirs waited.",
                .init(machinery.questions.droppedCount)),
            .counter(
                "p2p_transactions_dropped_total",
                "Transactions of peers that were dropped, as too many of theirs were refused.",
                .init(machinery.verifier.droppedCount)),
            .counter(
                "p2p_messages_dropped_outbound_total",
                "Messages to peers that their queues had no room for.",
                .init(statistics.outboundDropped)),
            .counter(
                "p2p_messages_dropped_inbound_total",
                "Messages of peers above a rate, or that there was no room for.",
                .init(statistics.inboundDropped)),
            .counter(
                "p2p_faults_total", "Connections refused or ended by what the peer did.",
                .init(statistics.faults)),
        ]
    }
}

extension ValidatorSet {
    /// Seats of another epoch's set may be missing here.
    fileprivate func power(of seats: [UInt16]) -> UInt64 {
        seats.reduce(0) { sum, seat in
            sum + (validators.indices.contains(Int(seat)) ? validators[Int(seat)].power : 0)
        }
    }
}
