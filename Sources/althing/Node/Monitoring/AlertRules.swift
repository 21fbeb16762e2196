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
                  summary: The node {{ $labels.instance }} does not answer.
                  description: Read why it ended in its log, then `althing doctor`.
              - alert: AlthingNoBlocks
                expr: althing_consensus_finality_age_seconds > 60
                for: 1m
                labels: {severity: critical}
                annotations:
                  summary: "{{ $labels.instance }} has had no block for {{ $value }} seconds."
                  description: >-
                    `althing node status` says whether the chain stands still, and who is missing.
              - alert: AlthingHalted
                expr: althing_consensus_halted == 1
                labels: {severity: critical}
                annotations:
                  summary: "{{ $labels.instance }} stopped for safety."
                  description: "Do not restart it by itself: `althing node status` says what to do."
              - alert: AlthingOutdated
                expr: althing_consensus_outdated == 1
                labels: {severity: critical}
                annotations:
                  summary: The chain follows rules that {{ $labels.instance }} does not know.
                  description: Install a release that knows them, and start the node again.
              - alert: AlthingBehind
                expr: althing_consensus_blocks_behind > 5
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: "{{ $labels.instance }} is {{ $value }} blocks behind the others."
                  description: >-
                    It fetches them by itself. If the number grows, look at disk and processor:
                    `althing doctor`.

              - alert: AlthingValidatorsMissing
                expr: althing_consensus_missing_validators > 0
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: "{{ $value }} validators of the chain do not vote."
                  description: >-
                    Without a third of the power no block comes. `althing validator list` says who
                    is missing; talk to the operators.

              # The validator.
              - alert: AlthingJailed
                expr: althing_consensus_validator_jailed == 1
                labels: {severity: critical}
                annotations:
                  summary: The validator of {{ $labels.instance }} is jailed.
                  description: >-
                    `althing validator status` says why, and until when. Then `althing validator
                    unjail`.
              - alert: AlthingJailNear
                expr: >-
                  althing_consensus_validator_done / althing_consensus_validator_expected < 0.7
                  and althing_consensus_validator_expected >= 20
                for: 5m
                labels: {severity: critical}
                annotations:
                  summary: >-
                    {{ $labels.instance }} has done {{ $value | humanizePercentage }} of its votes
                    and blocks in this epoch.
                  description: >-
                    With less than half at the epoch's end the validator is jailed. Look at its
                    peers, clock and disk.
              - alert: AlthingMissedVotes
                expr: >-
                  increase(althing_consensus_validator_missed_blocks[10m])
                  > 0.05 * increase(althing_consensus_height[10m])
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: >-
                    {{ $labels.instance }} missed {{ $value | humanize }} votes in ten minutes.
                  description: Look at its peers, clock and disk with `althing doctor`.
              - alert: AlthingNotVoting
                expr: althing_consensus_watching == 1
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: The validator of {{ $labels.instance }} listens and does not vote yet.
                  description: It votes when it has heard enough of the others. Are they there?
              - alert: AlthingSignerRefuses
                expr: increase(althing_consensus_refused_votes_total[10m]) > 0
                labels: {severity: critical}
                annotations:
                  summary: The signer of {{ $labels.instance }} refuses votes.
                  description: >-
                    Is this home from a backup, or does another node use its key? See `althing
                    doctor`.
              - alert: AlthingInvalidProposals
                expr: increase(althing_consensus_invalid_proposals_total[10m]) > 0
                labels: {severity: warning}
                annotations:
                  summary: "{{ $labels.instance }} finds blocks of others invalid."
                  description: Compare the release with those of the other validators.

              # The machine.
              - alert: AlthingFewPeers
                expr: althing_p2p_peers < 2 / 3 * (althing_consensus_validators - 1)
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: "{{ $labels.instance }} has {{ $value }} peers."
                  description: "Can others reach its port? `althing node peers` lists who is there."
              - alert: AlthingClockWrong
                expr: abs(althing_p2p_clock_offset_seconds) > 0.5
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: The clock of {{ $labels.instance }} is {{ $value }} seconds off.
                  description: "See whether its time is kept: `timedatectl`, `chronyc tracking`."
              - alert: AlthingDiskAlmostFull
                expr: althing_node_disk_free_bytes < 2e9
                for: 1m
                labels: {severity: critical}
                annotations:
                  summary: The disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B left.
                  description: The node ends when the disk is full. Make room.
              - alert: AlthingDiskFillsUp
                expr: predict_linear(althing_node_disk_free_bytes[6h], 3 * 86400) < 0
                for: 1h
                labels: {severity: warning}
                annotations:
                  summary: The disk of {{ $labels.instance }} is full in less than three days.
                  description: Give it a larger disk, or make room.
              - alert: AlthingSlowDisk
                expr: >-
                  rate(althing_consensus_vote_sync_seconds_sum[10m])
                  / rate(althing_consensus_vote_sync_seconds_count[10m]) > 0.1
                for: 10m
                labels: {severity: warning}
                annotations:
                  summary: >-
                    {{ $labels.instance }} takes {{ $value | humanizeDuration }} to keep a vote.
                  description: >-
                    Every vote waits for the disk. Move the home to a faster one, or what else uses
                    it elsewhere.
              - alert: AlthingQueueGrows
                expr: althing_node_queue_length > 1000
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: >-
                    {{ $value }} jobs wait for {{ $labels.queue }} on {{ $labels.instance }}.
                  description: >-
                    The machine is too slow for what is asked of it. Is its processor busy with
                    something else?
              - alert: AlthingFewFiles
                expr: process_open_fds{job="althing"} / process_max_fds{job="althing"} > 0.8
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: >-
                    {{ $labels.instance }} has {{ $value | humanizePercentage }} of its files open.
                  description: "Raise LimitNOFILE of its service, or `ulimit -Hn`."

              # The API.
              - alert: AlthingAPIErrors
                expr: rate(althing_api_requests_total{status="5xx"}[5m]) > 0.5
                for: 5m
                labels: {severity: warning}
                annotations:
                  summary: >-
                    The API of {{ $labels.instance }} fails {{ $value | humanize }} times a second.
                  description: "`/readyz?verbose` says what the node lacks."
              - alert: AlthingAPIFull
                expr: increase(althing_api_connections_refused_total[5m]) > 0
                labels: {severity: warning}
                annotations:
                  summary: The API of {{ $labels.instance }} turns clients away.
                  description: Each has a request that goes on. Put more nodes behind the proxy.
        """#
}
