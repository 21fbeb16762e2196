import APIServer
import Chain
import Cryptography
import Discovery
import Host
import Ledger
import Networking
import Replica
import Storage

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
            .gauge("node_info", "Always 1; the labels identify the node.", .init(1), labels: info),
            MetricFamily(
                name: "node_queue_length", help: "Queued jobs per node component.",
                content: .gauge(
                    queues.map { MetricSample(.init($0.1), labels: [("queue", $0.0)]) })),
            violations.metric,
        ] + aboutDisk()
    }

    private func aboutDisk() -> [MetricFamily] {
        guard let disk = FileSystem.diskBytes(at: dataPath) else { return [] }
        return [
            .gauge(
                "node_disk_free_bytes", "Free space on the data disk.", .init(disk.free)
            ),
            .gauge("node_disk_size_bytes", "Size of the data disk.", .init(disk.size)),
        ]
    }

    // MARK: Consensus

    private func aboutChain(_ values: NodeMetrics.Values) -> [MetricFamily] {
        let head = view.current.head
        let behind = max(values.networkHeight, head.height).lowered(by: head.height.value)
        return [
            .gauge(
                "consensus_height", "Height of the latest finalized block.",
                .init(head.height.value)),
            .gauge(
                "consensus_finality_age_seconds", "Age of the latest finalized block, in seconds.",
                .init(finalityAge / 1_000)),
            .flag(
                "consensus_block_syncing", "1 while the node is catching up.",
                values.isSyncing),
            .gauge(
                "consensus_blocks_behind",
                "Known finalized blocks that the node has not synced yet.",
                .init(behind.value)),
            .flag(
                "consensus_watching", "1 while the validator checks for a duplicate signer.",
                values.isWatching),
            .flag(
                "consensus_halted",
                "1 after a safety halt, local divergence or a sole validator's loss of blocks.",
                halt?.notice(at: view.current) != nil),
            .flag(
                "consensus_outdated",
                "1 if this binary does not support the chain's protocol version.",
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
                "consensus_validators", "Validators in the current epoch.",
                .init(UInt64(validators.count))),
            .gauge(
                "consensus_validators_power", "Total voting power in the current epoch.",
                .init(validators.totalPower)),
            .gauge(
                "consensus_missing_validators",
                "Validators that missed a recent block.", .init(missing.count)),
            .gauge(
                "consensus_missing_validators_power", "Voting power that missed a recent block.",
                .init(validators.power(of: missing))),
            .gauge(
                "consensus_byzantine_validators",
                "Validators with double-signing evidence in the latest block.",
                .init(offenders.count)),
            .gauge(
                "consensus_byzantine_validators_power",
                "Voting power with double-signing evidence in the latest block.",
                .init(validators.power(of: offenders))),
        ]
    }

    /// Of the validator whose key this home has; nothing for a node that only follows.
    private func aboutOwnValidator(_ values: NodeMetrics.Values) -> [MetricFamily] {
        let current = view.current
        guard let key = epochs.consensusKey(in: current.instance, over: current.snapshot) else {
            return []
        }
        let seat = epochs.assignedSeat(in: current.instance, over: current.snapshot)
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
                "This validator's voting power; 0 outside the validator set.",
                .init(current.instance.validators.power(of: seat.map { [$0] } ?? []))),
            gauge(
                "consensus_validator_jailed", "1 while this validator is jailed.",
                .init(record?.jail == nil ? 0 : 1)),
            gauge(
                "consensus_validator_last_signed_height",
                "Latest block known to have this validator's vote, since startup.",
                .init(attendance.lastVotedHeight?.value ?? 0)),
            gauge(
                "consensus_validator_missed_blocks",
                "Blocks that this validator missed since startup.",
                .init(attendance.missedBlocks)),
            gauge(
                "consensus_validator_expected",
                "Votes and blocks expected from this validator in this epoch.",
                .init(counts.map { $0.expected(of: $1) } ?? 0)),
            gauge(
                "consensus_validator_done",
                "Votes and blocks delivered in this epoch; ending below half means jail.",
                .init(counts.map { $0.done(by: $1) } ?? 0)),
            gauge(
                "consensus_validator_turns", "This validator's leader turns in this epoch.",
                .init(counts.map { Int($0.seats[$1].slots) } ?? 0)),
            gauge(
                "consensus_validator_turns_led", "Leader turns in which it produced a block.",
                .init(counts.map { Int($0.seats[$1].led) } ?? 0)),
        ]
    }

    private func aboutViews(_ values: NodeMetrics.Values) -> [MetricFamily] {
        [
            .gauge("consensus_view", "Current consensus view.", .init(values.view.value)),
            .gauge(
                "consensus_finalized_view", "Latest finalized view.",
                .init(values.finalizedView.value)),
            .gauge(
                "consensus_view_voters", "Validators seen voting in the current view.",
                .init(values.voters.count)),
            .gauge(
                "consensus_view_voters_power", "Voting power seen voting in the current view.",
                .init(view.current.instance.validators.power(of: values.voters))),
            .gauge(
                "consensus_rounds", "Skipped views before the latest block.",
                .init(values.lastBlock.emptyViews)),
            .counter(
                "consensus_view_timeouts_total", "Views that timed out on this node.",
                .init(values.timeouts)),
            .counter(
                "consensus_leaders_skipped_total",
                "Views skipped because the leader was inactive or ineligible.",
                .init(values.skippedLeaders)),
            .counter(
                "consensus_leaders_failed_total",
                "Views skipped because the leader nullified or proposed an invalid block.",
                .init(values.failedLeaders)),
            .counter(
                "consensus_invalid_proposals_total", "Invalid blocks that leaders proposed.",
                .init(values.invalidProposals)),
            .counter(
                "consensus_refused_votes_total", "Votes that the signer refused.",
                .init(values.refusedVotes)),
            MetricFamily(
                name: "consensus_vote_sync_seconds",
                help: "Time to sync a vote to disk.",
                content: .histogram(values.voteSyncs.metric)),
            MetricFamily(
                name: "signer_request_seconds", help: "Time for the remote signer to sign a vote.",
                content: .histogram(values.signerRequests.metric)),
        ]
    }

    private func aboutBlocks(_ values: NodeMetrics.Values) -> [MetricFamily] {
        [
            .gauge(
                "consensus_num_txs", "Transactions in the latest block.",
                .init(values.lastBlock.transactions)),
            .gauge(
                "consensus_block_size_bytes", "Size of the latest block.",
                .init(values.lastBlock.bytes)),
            .counter(
                "consensus_total_txs", "Transactions committed since startup.",
                .init(values.transactions)),
            .counter(
                "consensus_blocks_total", "Blocks committed since startup.",
                .init(values.blocks)),
            .counter(
                "consensus_block_size_bytes_total", "Block bytes committed since startup.",
                .init(values.blockBytes)),
            MetricFamily(
                name: "consensus_block_interval_seconds", help: "Time between two blocks.",
                content: .histogram(values.blockIntervals.metric)),
            MetricFamily(
                name: "consensus_finality_seconds",
                help: "Time from a block's timestamp to local finalization.",
                content: .histogram(values.finality.metric)),
        ]
    }

    private func aboutCompactProposals(_ counts: CompactCounts) -> [MetricFamily] {
        [
            .counter(
                "consensus_compact_proposals_total",
                "Compact block proposals received.", .init(counts.proposals)),
            .counter(
                "consensus_compact_transactions_total",
                "Transactions referenced by compact proposals.",
                .init(counts.transactions)),
            .counter(
                "consensus_compact_missing_total",
                "Referenced transactions that were missing from the mempool.", .init(counts.missing)
            ),
            .counter(
                "consensus_compact_given_up_total",
                "Proposals whose full block had to be fetched.", .init(counts.givenUp)),
        ]
    }

    // MARK: Others

    private func aboutMempool(_ values: NodeMetrics.Values) -> [MetricFamily] {
        [
            .gauge("mempool_size", "Transactions in the mempool.", .init(values.mempoolCount)),
            .gauge(
                "mempool_size_bytes", "Size of the mempool in bytes.",
                .init(values.mempoolByteCount)),
        ]
    }

    private func aboutPeers() -> [MetricFamily] {
        let statistics = network.statistics
        return [
            .gauge("p2p_peers", "Connected peers.", .init(network.connectedPeers.count)),
            .gauge(
                "p2p_peers_reached",
                "Verified peers that this node advertises.",
                .init(network.reachedPeers.entries.count)),
            .gauge(
                "p2p_peers_heard", "Discovered addresses that are not verified yet.",
                .init(network.heardCount)),
            .gauge(
                "p2p_clock_offset_seconds",
                "Clock offset from the median peer; positive when ahead.",
                .init(milliseconds: network.clockLead)),
            .counter(
                "p2p_peer_receive_bytes_total", "Bytes received from peers.",
                .init(statistics.bytesReceived)),
            .counter(
                "p2p_peer_send_bytes_total", "Bytes sent to peers.",
                .init(statistics.bytesSent)),
            .counter(
                "p2p_questions_dropped_total",
                "Peer requests dropped because too many were queued.",
                .init(machinery.questions.droppedCount)),
            .counter(
                "p2p_transactions_dropped_total",
                "Peer transactions dropped after too many rejections.",
                .init(machinery.verifier.droppedCount)),
            .counter(
                "p2p_messages_dropped_outbound_total",
                "Outbound messages dropped because a queue was full.",
                .init(statistics.outboundDropped)),
            .counter(
                "p2p_messages_dropped_inbound_total",
                "Inbound messages dropped by a rate limit or a full queue.",
                .init(statistics.inboundDropped)),
            .counter(
                "p2p_faults_total", "Connections refused or closed for peer faults.",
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
