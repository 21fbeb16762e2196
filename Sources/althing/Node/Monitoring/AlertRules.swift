/// Rules by which Prometheus tells an operator that something needs a person, and what to do.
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
                expr: althing_consensus_finality_age_seconds > 60
                for: 1m
                labels: {severity: critical}
                annotations:
                  summary: "{{ $labels.instance }} has finalized no block for {{ $value }} seconds."
                  description: >-
                    Run `althing node status` to see whether the chain is stalled and which
                    validators are offline.
              - alert: AlthingHalted
                expr: althing_consensus_halted == 1
                labels: {severity: critical}
                annotations:
                  summary: "{{ $labels.instance }} halted for safety."
                  description: >-
                    Do not restart it automatically. Run `althing node status` for instructions.
              - alert: AlthingOutdated
                expr: althing_consensus_outdated == 1
                labels: {severity: critical}
                annotations:
                  summary: "{{ $labels.instance }} does not support the chain's protocol version."
                  description: Install a release that supports it, then restart the node.
              - alert: AlthingBehind
                expr: althing_consensus_blocks_behind > 5
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: "{{ $labels.instance }} is {{ $value }} blocks behind its peers."
                  description: >-
                    The node syncs automatically. If the lag grows, check disk and CPU load and run
                    `althing doctor`.

              - alert: AlthingValidatorsMissing
                expr: althing_consensus_missing_validators > 0
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: "{{ $value }} validators are not voting."
                  description: >-
                    The chain stalls if a third of the voting power is offline. Find them with
                    `althing validator list` and contact their operators.

              # The validator.
              - alert: AlthingJailed
                expr: althing_consensus_validator_jailed == 1
                labels: {severity: critical}
                annotations:
                  summary: The validator on {{ $labels.instance }} is jailed.
                  description: >-
                    Run `althing validator status` for the reason and jail term. After the term, run
                    `althing validator unjail`.
              - alert: AlthingJailNear
                expr: >-
                  althing_consensus_validator_done / althing_consensus_validator_expected < 0.7
                  and althing_consensus_validator_expected >= 20
                for: 5m
                labels: {severity: critical}
                annotations:
                  summary: >-
                    {{ $labels.instance }} has {{ $value | humanizePercentage }} uptime in this
                    epoch.
                  description: >-
                    A validator below 50% at the end of the epoch is jailed. Check its peers, clock
                    and disk.
              - alert: AlthingMissedVotes
                expr: >-
                  increase(althing_consensus_validator_missed_blocks[10m])
                  > 0.05 * increase(althing_consensus_height[10m])
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: >-
                    {{ $labels.instance }} missed {{ $value | humanize }} votes in ten minutes.
                  description: Check its peers, clock and disk with `althing doctor`.
              - alert: AlthingNotVoting
                expr: althing_consensus_watching == 1
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: The validator on {{ $labels.instance }} has not started voting.
                  description: >-
                    It is still in its startup listening period. Check that it can reach the other
                    validators.
              - alert: AlthingSignerRefuses
                expr: increase(althing_consensus_refused_votes_total[10m]) > 0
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

              # The machine.
              - alert: AlthingFewPeers
                expr: althing_p2p_peers < 2 / 3 * (althing_consensus_validators - 1)
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: "{{ $labels.instance }} has only {{ $value }} peers."
                  description: >-
                    Check that its P2P port is reachable. `althing node peers` lists its
                    connections.
              - alert: AlthingClockWrong
                expr: abs(althing_p2p_clock_offset_seconds) > 0.5
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: The clock of {{ $labels.instance }} is {{ $value }} seconds off.
                  description: Check time synchronization with `timedatectl` or `chronyc tracking`.
              - alert: AlthingDiskAlmostFull
                expr: althing_node_disk_free_bytes < 2e9
                for: 1m
                labels: {severity: critical}
                annotations:
                  summary: >-
                    {{ $labels.instance }} has {{ $value | humanize1024 }}B of disk space left.
                  description: Free disk space. The node exits when the disk is full.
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
