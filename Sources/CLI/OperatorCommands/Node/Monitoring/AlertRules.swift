/// Rules by which Prometheus tells an operator that something needs a person, and what to do.
///
/// A binary operator drops series whose labels differ. Rules that combine metrics must ignore
/// `cause` or `validator_address` where only one side has it.
///
/// Source: https://prometheus.io/docs/prometheus/latest/configuration/alerting_rules/
enum AlertRules {
    /// - Parameters:
    ///   - namespace: what the names of the node's metrics begin with.
    ///   - job: the name of the node's job in `prometheus.yml`.
    static func text(namespace: String, job: String) -> String {
        rules.replacing("althing_", with: namespace + "_")
            .replacing("job=\"althing\"", with: "job=\"\(job)\"")
    }

    private static let rules = #"""
        groups:
          - name: althing
            rules:
              # The chain and the node.
              - alert: AlthingNodeDown
                expr: up{job="althing"} == 0
                for: 1m
                labels: {severity: critical}
                annotations:
                  summary: "{{ $labels.instance }} is unreachable."
                  description: Check the node's log, then run `althing doctor`.
              - alert: AlthingNoBlocks
                expr: >-
                  althing_consensus_finality_age_seconds
                  and ignoring (cause) althing_health_problem{cause="finality"} == 1
                for: 1m
                labels: {severity: critical}
                annotations:
                  summary: "{{ $labels.instance }} has finalized no block for {{ $value }} seconds."
                  description: >-
                    Run `althing node status` to see whether the chain is stalled and which
                    validators are offline.
              - alert: AlthingHalted
                expr: althing_health_problem{cause="halt"} == 1
                labels: {severity: critical}
                annotations:
                  summary: "{{ $labels.instance }} halted for safety or at its halt height."
                  description: >-
                    Do not restart it automatically. Run `althing node status` for instructions.
              - alert: AlthingOutdated
                expr: althing_health_problem{cause="version"} == 1
                labels: {severity: critical}
                annotations:
                  summary: "{{ $labels.instance }} does not support the chain's protocol version."
                  description: Install a release that supports it, then restart the node.
              - alert: AlthingBehind
                expr: >-
                  althing_consensus_blocks_behind
                  and ignoring (cause) althing_health_problem{cause="behind"} == 1
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: "{{ $labels.instance }} is {{ $value }} blocks behind its peers."
                  description: >-
                    The node syncs automatically. If the lag grows, check disk and CPU load and run
                    `althing doctor`.
              - alert: AlthingCheckpointMissing
                expr: althing_health_problem{cause="checkpoint_missing"} == 1
                for: 1m
                labels: {severity: critical}
                annotations:
                  summary: "{{ $labels.instance }} cannot sync without a recent checkpoint."
                  description: >-
                    Set `snapshots.checkpoint` to the checkpoint that `althing node status` prints
                    on a trusted node, then restart.
              - alert: AlthingHistoryUnverified
                expr: althing_health_problem{cause="history_unverified"} == 1
                for: 1m
                labels: {severity: warning}
                annotations:
                  summary: "{{ $labels.instance }} synced old history without a recent checkpoint."
                  description: >-
                    It may be following a forged chain. Set `snapshots.checkpoint` to the checkpoint
                    that `althing node status` prints on a trusted node, then restart.
              - alert: AlthingValidatorsMissing
                expr: althing_consensus_missing_validators > 0
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: "{{ $value }} validators are not voting."
                  description: >-
                    The chain stalls if a third of the voting power is offline. Find them with
                    `althing validator list` and contact their operators.

              # Upgrades.
              - alert: AlthingUpgradePending
                expr: althing_upgrade_pending == 1
                labels: {severity: info}
                annotations:
                  summary: >-
                    Protocol upgrade proposal {{ $labels.proposal }} is at stage
                    {{ $labels.stage }}.
                  description: Review the proposal; `althing gov list` shows the open ones.
              - alert: AlthingUpgradeUnsupported
                expr: althing_health_problem{cause="upgrade_unsupported"} == 1
                labels: {severity: warning}
                annotations:
                  summary: "{{ $labels.instance }} does not support a pending protocol upgrade."
                  description: >-
                    Install a release that supports it before it activates. `althing node status`
                    names the proposal.
              - alert: AlthingBrokenInvariant
                expr: althing_ledger_broken_invariants_total > 0
                labels: {severity: critical}
                annotations:
                  summary: "{{ $labels.instance }} ran into a ledger bug ({{ $labels.stage }})."
                  description: >-
                    The state is unchanged. Run `althing db check`, and report the log line
                    privately as a bug. A restart clears this alert.
              - alert: AlthingHaltHeightSet
                expr: althing_health_problem{cause="halt_height"} == 1
                labels: {severity: warning}
                annotations:
                  summary: "{{ $labels.instance }} will halt at its configured halt height."
                  description: >-
                    If no halt is planned, set `node.haltHeight` to 0 and restart the node.

              # The validator.
              - alert: AlthingJailed
                expr: althing_health_problem{cause="jailed"} == 1
                labels: {severity: critical}
                annotations:
                  summary: The validator on {{ $labels.instance }} is jailed.
                  description: >-
                    Run `althing validator status` for the reason and jail term. After the term, run
                    `althing validator unjail`.
              - alert: AlthingJailNear
                expr: althing_health_problem{cause="jail_risk"} == 1
                for: 30s
                labels: {severity: critical}
                annotations:
                  summary: >-
                    The validator on {{ $labels.instance }} risks jail at the end of this epoch.
                  description: >-
                    It is missing votes or leader turns. Run `althing doctor`, and check the
                    signer's latency.
              - alert: AlthingTreeUnwritable
                expr: althing_health_problem{cause="tree_unwritable"} == 1
                labels: {severity: critical}
                annotations:
                  summary: >-
                    {{ $labels.instance }} cannot write its tree files, so its memory use grows.
                  description: Free disk space, or fix the owner of data/db/tree.
              - alert: AlthingKeyInUse
                expr: >-
                  althing_health_problem{cause="key_in_use"} == 1 or
                  althing_signer_problem{cause="key_in_use"} == 1
                labels: {severity: critical}
                annotations:
                  summary: >-
                    {{ $labels.instance }} found a vote that is not in the signing record.
                  description: >-
                    The validator can be slashed. Stop every other host with its key, then run
                    `althing signer status --home HOME`.
              - alert: AlthingMissedVotes
                expr: >-
                  increase(althing_consensus_validator_missed_blocks[10m])
                  > ignoring (validator_address) group_left ()
                  0.05 * increase(althing_consensus_height[10m])
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: >-
                    {{ $labels.instance }} missed {{ $value | humanize }} votes in ten minutes.
                  description: Check its peers, clock and disk with `althing doctor`.
              - alert: AlthingNotVoting
                expr: >-
                  (althing_health_should_vote == 1 and althing_health_voting == 0
                  unless ignoring (cause) althing_health_problem{cause="genesis"} == 1)
                  or max without (cause) (althing_health_problem{cause="missing_votes"}) == 1
                for: 2m
                labels: {severity: critical}
                annotations:
                  summary: The validator on {{ $labels.instance }} should be voting but is not.
                  description: It risks being jailed. Run `althing doctor` for the cause.
              - alert: AlthingNotElected
                expr: althing_health_problem{cause="not_elected"} == 1
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: The validator on {{ $labels.instance }} is not in the validator set.
                  description: Run `althing validator status` for the reason.
              - alert: AlthingKeyMissing
                expr: althing_health_problem{cause="key_missing"} == 1
                for: 1m
                labels: {severity: critical}
                annotations:
                  summary: "{{ $labels.instance }} lacks the consensus key that the chain expects."
                  description: >-
                    Restore the key or rotate to a new one. Run `althing doctor` for the steps.
              - alert: AlthingKeyUnreadable
                expr: althing_health_problem{cause="key_unreadable"} == 1
                for: 1m
                labels: {severity: critical}
                annotations:
                  summary: "{{ $labels.instance }} cannot read a key file."
                  description: >-
                    Run `althing node status` to find the file, then check its owner, mode and
                    contents.
              - alert: AlthingNetworkKeyWrong
                expr: althing_health_problem{cause="network_key"} == 1
                for: 1m
                labels: {severity: critical}
                annotations:
                  summary: The network key of {{ $labels.instance }} is not the registered one.
                  description: >-
                    Restore `network.json`, or register the new key with
                    `althing validator edit --network-home HOME`.
              - alert: AlthingValidatorsUnreachable
                expr: althing_health_problem{cause="validators_unreachable"} == 1
                for: 1m
                labels: {severity: critical}
                annotations:
                  summary: >-
                    {{ $labels.instance }} is not directly connected to a quorum of validators.
                  description: >-
                    Votes are not relayed, so a validator cannot run behind sentry nodes. Allow P2P
                    connections to and from the other validators.
              - alert: AlthingSignerDown
                expr: althing_health_problem{cause="signer_down"} == 1
                for: 30s
                labels: {severity: critical}
                annotations:
                  summary: "{{ $labels.instance }} cannot use its remote signer."
                  description: >-
                    Check that the signer is running and reachable, and that
                    `althing signer status --home HOME` lists this node.
              - alert: AlthingSignerKeyUnavailable
                expr: althing_health_problem{cause="signer_key"} == 1
                for: 30s
                labels: {severity: critical}
                annotations:
                  summary: The signer of {{ $labels.instance }} cannot use a key in its HSM.
                  description: Check the device, and restart its agent.
              - alert: AlthingSignerRefuses
                expr: >-
                  increase(althing_consensus_refused_votes_total[10m]) > 0
                  or increase(althing_signer_refusals_total[10m]) > 0
                labels: {severity: critical}
                annotations:
                  summary: The signer on {{ $labels.instance }} is refusing to sign votes.
                  description: >-
                    The node may have been restored from a backup, or another node may be using its
                    key. Run `althing doctor`.
              - alert: AlthingInvalidProposals
                expr: increase(althing_consensus_invalid_proposals_total[10m]) > 0
                labels: {severity: warning}
                annotations:
                  summary: "{{ $labels.instance }} is rejecting proposed blocks as invalid."
                  description: Check that it runs the same release as the other validators.

              # The remote signer.
              - alert: AlthingSignerSlow
                expr: >-
                  rate(althing_signer_request_seconds_sum[5m]) /
                  rate(althing_signer_request_seconds_count[5m]) > 0.2
                for: 2m
                labels: {severity: warning}
                annotations:
                  summary: >-
                    {{ $labels.instance }} waits {{ $value | humanizeDuration }} for each signature.
                  description: >-
                    A slow signer costs leader turns. Check its disk and its link to the node.
              - alert: AlthingSignerUnhealthy
                expr: althing_signer_problem{cause=~"active_node|agent|disk|settings|stuck"} == 1
                for: 1m
                labels: {severity: critical}
                annotations:
                  summary: >-
                    The signer {{ $labels.instance }} reports {{ $labels.cause }}.
                  description: Run `althing signer status --home HOME` for details.
              - alert: AlthingStandbyNotReady
                expr: althing_signer_problem{cause="standby"} == 1
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: >-
                    A standby of the signer {{ $labels.instance }} cannot take over.
                  description: Run `althing signer status --home HOME` for details.
              - alert: AlthingFailedOver
                expr: increase(althing_signer_failovers_total[10m]) > 0
                labels: {severity: warning}
                annotations:
                  summary: >-
                    The signer {{ $labels.instance }} promoted a standby.
                  description: Find the reason in the signer's log, and repair the other node.

              # The machine.
              - alert: AlthingFewPeers
                expr: althing_health_problem{cause="peers"} == 1
                for: 1m
                labels: {severity: critical}
                annotations:
                  summary: "{{ $labels.instance }} has no peers."
                  description: >-
                    Check `p2p.peers` and the firewall. `althing node peers` lists its connections.
              - alert: AlthingClockWrong
                expr: althing_health_problem{cause="clock"} == 1
                for: 1m
                labels: {severity: critical}
                annotations:
                  summary: The clock of {{ $labels.instance }} or the chain's time is wrong.
                  description: Run `althing doctor` before you restart the node.
              - alert: AlthingDiskAlmostFull
                expr: althing_node_disk_free_bytes < 2e9 or althing_signer_disk_free_bytes < 1e9
                for: 1m
                labels: {severity: critical}
                annotations:
                  summary: >-
                    {{ $labels.instance }} has {{ $value | humanize1024 }}B of disk space left.
                  description: Free disk space. The process exits when the disk is full.
              - alert: AlthingDiskFillsUp
                expr: predict_linear(althing_node_disk_free_bytes[6h], 3 * 86400) < 0
                for: 1h
                labels: {severity: warning}
                annotations:
                  summary: "{{ $labels.instance }} will run out of disk space within three days."
                  description: Free disk space or enlarge the disk.
              - alert: AlthingSlowDisk
                expr: >-
                  rate(althing_consensus_vote_sync_seconds_sum[10m])
                  / rate(althing_consensus_vote_sync_seconds_count[10m]) > 0.1
                for: 10m
                labels: {severity: warning}
                annotations:
                  summary: >-
                    {{ $labels.instance }} takes {{ $value | humanizeDuration }} to sync a vote to
                    disk.
                  description: >-
                    Every vote waits for this sync. Move the home directory to a faster disk, or
                    move other workloads off this disk.
              - alert: AlthingQueueGrows
                expr: althing_node_queue_length > 1000
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: >-
                    {{ $value }} jobs are queued for {{ $labels.queue }} on {{ $labels.instance }}.
                  description: >-
                    The node is overloaded. Check whether other processes are using the CPU.
              - alert: AlthingFewFiles
                expr: process_open_fds{job="althing"} / process_max_fds{job="althing"} > 0.8
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: >-
                    {{ $labels.instance }} is at {{ $value | humanizePercentage }} of its open file
                    limit.
                  description: Raise the service's LimitNOFILE, or `ulimit -Hn`.

              # The API.
              - alert: AlthingAPIErrors
                expr: rate(althing_api_requests_total{status="5xx"}[5m]) > 0.5
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: >-
                    The API on {{ $labels.instance }} returns {{ $value | humanize }} server errors
                    per second.
                  description: Request `/readyz?verbose` to see which checks fail.
              - alert: AlthingAPIFull
                expr: increase(althing_api_connections_refused_total[5m]) > 0
                labels: {severity: warning}
                annotations:
                  summary: The API on {{ $labels.instance }} is refusing connections.
                  description: All connection slots are busy. Add nodes behind the reverse proxy.
        """#
}
