# Thresholds and unscaled durations of `althing node alerts`. Give each series the labels that a
# node exports. Tests/EndToEnd/Operators/health.py fires the health alerts from scraped metrics.
rule_files: [alerts.yml]
evaluation_interval: 1m

tests:
  - name: a healthy validator raises no alert
    interval: 1m
    input_series:
      - {series: 'up{job="althing"}', values: '1x720'}
      - {series: 'althing_consensus_finality_age_seconds', values: '1 0 2 1 0x716'}
      - {series: 'althing_health_problem{cause="halt"}', values: '0x720'}
      - {series: 'althing_health_problem{cause="version"}', values: '0x720'}
      - {series: 'althing_consensus_blocks_behind', values: '0 1 0 1 0x716'}
      - {series: 'althing_consensus_height', values: '0+60x720'}
      - {series: 'althing_consensus_missing_validators', values: '0 1 0 2 0x716'}
      - {series: 'althing_health_problem{cause="jailed"}', values: '0x720'}
      - {series: 'althing_health_problem{cause="jail_risk"}', values: '0 1 0x718'}
      - {series: 'althing_health_problem{cause="key_in_use"}', values: '0x720'}
      - {series: 'althing_signer_problem{cause="key_in_use"}', values: '0x720'}
      - {series: 'althing_signer_problem{cause="active_node"}', values: '1 0x719'}
      - {series: 'althing_signer_problem{cause="standby"}', values: '1x4 0x715'}
      - {series: 'althing_signer_request_seconds_sum', values: '0+36x720'}
      - {series: 'althing_signer_request_seconds_count', values: '0+240x720'}
      - {series: 'althing_signer_refusals_total', values: '2x720'}
      - {series: 'althing_signer_failovers_total', values: '1x720'}
      - {series: 'althing_signer_disk_free_bytes', values: '1.5e9x720'}
      - {series: 'althing_consensus_validator_missed_blocks{validator_address="ab"}', values: '0+1x720'}
      - {series: 'althing_health_should_vote', values: '1x720'}
      - {series: 'althing_health_voting', values: '0 1x719'}
      - {series: 'althing_consensus_refused_votes_total', values: '3x720'}
      - {series: 'althing_consensus_invalid_proposals_total', values: '1x720'}
      - {series: 'althing_consensus_vote_sync_seconds_sum', values: '0+0.6x720'}
      - {series: 'althing_consensus_vote_sync_seconds_count', values: '0+120x720'}
      - {series: 'althing_health_problem{cause="peers"}', values: '1 0x719'}
      - {series: 'althing_health_problem{cause="behind"}', values: '1 0x719'}
      - {series: 'althing_health_problem{cause="finality"}', values: '1 0x719'}
      - {series: 'althing_health_problem{cause="clock"}', values: '1 0x719'}
      - {series: 'althing_p2p_clock_offset_seconds', values: '-0.02x720'}
      - {series: 'althing_node_disk_free_bytes', values: '50e9-1e6x720'}
      - {series: 'althing_node_queue_length{queue="votes"}', values: '0 2000 0x718'}
      - {series: 'process_open_fds{job="althing"}', values: '300x720'}
      - {series: 'process_max_fds{job="althing"}', values: '65536x720'}
      - {series: 'althing_api_requests_total{status="5xx"}', values: '0+2x720'}
      - {series: 'althing_api_connections_refused_total', values: '7x720'}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[10m])', eval_time: 10m}
      - {expr: 'ALERTS', eval_time: 10m}
      - {expr: 'ALERTS', eval_time: 12h}

  - name: chain and validator faults raise alerts
    interval: 1m
    input_series:
      - {series: 'up{job="althing"}', values: '0x30'}
      - {series: 'althing_consensus_finality_age_seconds', values: '0+60x30'}
      - {series: 'althing_health_problem{cause="halt"}', values: '1x30'}
      - {series: 'althing_health_problem{cause="version"}', values: '1x30'}
      - {series: 'althing_consensus_blocks_behind', values: '0+50x30'}
      - {series: 'althing_consensus_height', values: '0+60x30'}
      - {series: 'althing_health_problem{cause="jailed"}', values: '1x30'}
      - {series: 'althing_health_problem{cause="jail_risk"}', values: '1x30'}
      - {series: 'althing_health_problem{cause="key_in_use"}', values: '1x30'}
      - {series: 'althing_health_problem{cause="tree_unwritable"}', values: '1x30'}
      - {series: 'althing_consensus_validator_missed_blocks{validator_address="ab"}', values: '0+30x30'}
      - {series: 'althing_health_should_vote', values: '1x30'}
      - {series: 'althing_health_voting', values: '0x30'}
      - {series: 'althing_health_problem{cause="finality"}', values: '1x30'}
      - {series: 'althing_health_problem{cause="behind"}', values: '1x30'}
      - {series: 'althing_consensus_refused_votes_total', values: '0+1x30'}
      - {series: 'althing_consensus_invalid_proposals_total', values: '0+1x30'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="AlthingNodeDown"}', value: 1}
          - {labels: '{alertname="AlthingNoBlocks"}', value: 1}
          - {labels: '{alertname="AlthingHalted"}', value: 1}
          - {labels: '{alertname="AlthingOutdated"}', value: 1}
          - {labels: '{alertname="AlthingBehind"}', value: 1}
          - {labels: '{alertname="AlthingJailed"}', value: 1}
          - {labels: '{alertname="AlthingJailNear"}', value: 1}
          - {labels: '{alertname="AlthingKeyInUse"}', value: 1}
          - {labels: '{alertname="AlthingTreeUnwritable"}', value: 1}
          - {labels: '{alertname="AlthingMissedVotes"}', value: 1}
          - {labels: '{alertname="AlthingNotVoting"}', value: 1}
          - {labels: '{alertname="AlthingSignerRefuses"}', value: 1}
          - {labels: '{alertname="AlthingInvalidProposals"}', value: 1}

  - name: signer faults raise alerts
    interval: 1m
    input_series:
      - {series: 'althing_signer_problem{cause="active_node"}', values: '1x30'}
      - {series: 'althing_signer_problem{cause="disk"}', values: '1x30'}
      - {series: 'althing_signer_problem{cause="stuck"}', values: '1x30'}
      - {series: 'althing_health_problem{cause="signer_key"}', values: '1x30'}
      - {series: 'althing_signer_problem{cause="standby"}', values: '1x30'}
      - {series: 'althing_signer_problem{cause="refusals"}', values: '1x30'}
      - {series: 'althing_signer_problem{cause="key_in_use"}', values: '1x30'}
      - {series: 'althing_signer_request_seconds_sum', values: '0+60x30'}
      - {series: 'althing_signer_request_seconds_count', values: '0+240x30'}
      - {series: 'althing_signer_refusals_total', values: '0+1x30'}
      - {series: 'althing_signer_failovers_total', values: '0x14 1x15'}
      - {series: 'althing_signer_disk_free_bytes', values: '0.9e9x30'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="AlthingSignerUnhealthy"}', value: 3}
          - {labels: '{alertname="AlthingStandbyNotReady"}', value: 1}
          - {labels: '{alertname="AlthingKeyInUse"}', value: 1}
          - {labels: '{alertname="AlthingSignerKeyUnavailable"}', value: 1}
          - {labels: '{alertname="AlthingSignerSlow"}', value: 1}
          - {labels: '{alertname="AlthingSignerRefuses"}', value: 1}
          - {labels: '{alertname="AlthingFailedOver"}', value: 1}
          - {labels: '{alertname="AlthingDiskAlmostFull"}', value: 1}
      - {expr: 'ALERTS{alertname="AlthingFailedOver"}', eval_time: 30m}

  - name: machine and API faults raise alerts
    interval: 1m
    input_series:
      - {series: 'althing_health_problem{cause="peers"}', values: '1x720'}
      - {series: 'althing_health_problem{cause="clock"}', values: '1x720'}
      - {series: 'althing_p2p_clock_offset_seconds', values: '-3x720'}
      - {series: 'althing_node_disk_free_bytes', values: '8e9-10e6x720'}
      - {series: 'althing_consensus_vote_sync_seconds_sum', values: '0+60x720'}
      - {series: 'althing_consensus_vote_sync_seconds_count', values: '0+120x720'}
      - {series: 'althing_node_queue_length{queue="votes"}', values: '0+100x720'}
      - {series: 'process_open_fds{job="althing"}', values: '900x720'}
      - {series: 'process_max_fds{job="althing"}', values: '1024x720'}
      - {series: 'althing_api_requests_total{status="5xx"}', values: '0+600x720'}
      - {series: 'althing_api_connections_refused_total', values: '0+10x720'}
      - {series: 'althing_ledger_broken_invariants_total{stage="building"}', values: '1x720'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11h
        exp_samples:
          - {labels: '{alertname="AlthingFewPeers"}', value: 1}
          - {labels: '{alertname="AlthingClockWrong"}', value: 1}
          - {labels: '{alertname="AlthingDiskAlmostFull"}', value: 1}
          - {labels: '{alertname="AlthingDiskFillsUp"}', value: 1}
          - {labels: '{alertname="AlthingSlowDisk"}', value: 1}
          - {labels: '{alertname="AlthingQueueGrows"}', value: 1}
          - {labels: '{alertname="AlthingFewFiles"}', value: 1}
          - {labels: '{alertname="AlthingAPIErrors"}', value: 1}
          - {labels: '{alertname="AlthingAPIFull"}', value: 1}
          - {labels: '{alertname="AlthingBrokenInvariant"}', value: 1}

  - name: annotations name the node and the fault
    interval: 1m
    input_series:
      # A step that all clocks share leaves no offset.
      - {series: 'althing_p2p_clock_offset_seconds{instance="a:7070", job="althing"}', values: '0x30'}
      - {series: 'althing_health_problem{cause="clock", instance="a:7070", job="althing"}', values: '1x30'}
    alert_rule_test:
      - alertname: AlthingClockWrong
        eval_time: 10m
        exp_alerts:
          - exp_labels: {severity: critical, cause: clock, instance: 'a:7070', job: althing}
            exp_annotations:
              summary: The clock of a:7070 or the chain's time is wrong.
              description: 'Run `althing doctor` before you restart the node.'
