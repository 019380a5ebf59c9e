# Copied by kubernetes/render from docker/prometheus/alerts.yaml.
# docs/manage/monitoring.md explains each alert and what to do about it.
groups:
  - name: rowlock
    rules:
      # With service discovery, a node that is gone has no target, so up == 0 does not fire.
      - alert: RowlockNoNodes
        expr: absent(up{job="rowlock"} == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No Rowlock node is reachable"
      - alert: RowlockNodeDown
        expr: up{job="rowlock"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is unreachable"
      # A pod that cannot be scheduled has no target. Only the drop in the number of targets reveals it.
      - alert: RowlockNodeMissing
        expr: count(up{job="rowlock"} == 1) < max_over_time(count(up{job="rowlock"} == 1)[1h:1m])
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Only {{ $value }} nodes are up, fewer than within the last hour"
      - alert: RowlockHasProblems
        expr: max by (job, kind) (rowlock_problems) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The cluster has a problem of the kind {{ $labels.kind }}: run rowlock doctor"
      - alert: RowlockPartitionsWithoutLeader
        expr: max by (job) (rowlock_partitions_without_leader) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions have no leader: clients cannot read or write them"
      - alert: RowlockSuperUsersOnly
        expr: max by (job) (rowlock_super_users_only) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Only super users are served: confirm the restored users and ACLs"
      - alert: RowlockPartitionsUnderMinIsr
        expr: rowlock_partitions_under_min_isr > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions led by {{ $labels.instance }} reject writes: their ISR is below min.insync.replicas"
      - alert: RowlockPartitionsOffline
        expr: rowlock_partitions{role="offline"} > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} replicas on {{ $labels.instance }} are offline: a disk or a log has failed"
      - alert: RowlockPartitionsUnderReplicated
        expr: rowlock_partitions_under_replicated > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions led by {{ $labels.instance }} are under-replicated"
      - alert: RowlockReplicasComeAndGo
        expr: increase(rowlock_isr_changes_total{change="shrink"}[30m]) > 10 and increase(rowlock_isr_changes_total{change="expand"}[30m]) > 10
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The ISR of partitions led by {{ $labels.instance }} shrinks and expands repeatedly"
      - alert: RowlockDiskFull
        expr: rowlock_disk_full == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} rejects produce requests: its disk is full"
      - alert: RowlockDiskFillsUp
        expr: predict_linear(rowlock_disk_free_bytes[6h], 86400) < 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} will be full within a day"
      - alert: RowlockSlowSyncs
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(rowlock_log_sync_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The p99 disk sync time on {{ $labels.instance }} is {{ $value | humanizeDuration }}, which delays producers"
      - alert: RowlockCompactionFails
        expr: increase(rowlock_compactions_total{outcome="failed"}[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot compact a log"
      - alert: RowlockLeaseLapsed
        expr: rowlock_lease_held == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot renew its lease in PostgreSQL: it cannot elect leaders or commit offsets"
      - alert: RowlockSqlFails
        expr: sum by (instance, threads) (rate(rowlock_sql_errors_total[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "PostgreSQL transactions fail on {{ $labels.instance }} (thread pool {{ $labels.threads }})"
      - alert: RowlockThreadsHeldUp
        expr: >-
          histogram_quantile(0.9, sum by (instance, le) (rate(rowlock_event_loop_delay_seconds_bucket[5m]))) > 0.1
          or histogram_quantile(0.9, sum by (instance, le) (rate(rowlock_owner_delay_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Requests on {{ $labels.instance }} wait {{ $value | humanizeDuration }} for an event loop or an owner thread (p90)"
      - alert: RowlockRequestMemoryUsedUp
        expr: rowlock_request_memory_bytes / rowlock_request_memory_max_bytes > 0.9
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Request memory on {{ $labels.instance }} is more than 90% used; at 100%, requests wait"
      - alert: RowlockCertificateExpiresSoon
        expr: rowlock_certificate_expiry_timestamp_seconds - time() < 7 * 86400
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A certificate for {{ $labels.listener_name }} on {{ $labels.instance }} expires in less than 7 days; rowlock doctor names it"
      - alert: RowlockRecordsRefused
        expr: sum by (instance, error) (rate(rowlock_request_errors_total{api="Produce",error=~"NOT_ENOUGH_REPLICAS.*|KAFKA_STORAGE_ERROR|REQUEST_TIMED_OUT"}[5m])) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Producers receive {{ $labels.error }} from {{ $labels.instance }}"
      - alert: RowlockGroupFallsBehind
        expr: deriv(rowlock_group_lag_records[30m]) > 0 and min_over_time(rowlock_group_lag_records[30m]) > 1000
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The lag of group {{ $labels.group }} on {{ $labels.topic }} grows by {{ $value }} records per second"
      - alert: RowlockGroupBeyondEnd
        expr: max by (group, topic) (rowlock_group_offsets_beyond_end) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Group {{ $labels.group }} may skip records of {{ $labels.topic }}, because its offset is beyond the end of {{ $value }} partitions"
      - alert: RowlockDeadLetters
        expr: increase(rowlock_share_dead_letters_total[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "Share groups on {{ $labels.instance }} have written dead letters in the last 15 minutes"
      - alert: RowlockDeadLettersFail
        expr: rate(rowlock_share_dead_letter_failures_total[2m]) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot write dead letters, which stops the affected share-partitions"
      - alert: RowlockTransactionStaysOpen
        expr: rowlock_transaction_oldest_age_seconds > 300
        labels: {severity: warning}
        annotations:
          summary: "A transaction coordinated by {{ $labels.instance }} has been open for {{ $value | humanizeDuration }}, and holds back read_committed consumers"
      - alert: RowlockGroupsDoNotSettle
        expr: sum by (instance) (rowlock_groups{state=~"PreparingRebalance|CompletingRebalance|Assigning|Reconciling|NotReady"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Groups coordinated by {{ $labels.instance }} have not settled for 15 minutes"
      - alert: RowlockOutboxFallsBehind
        expr: max by (source) (rowlock_outbox_backlog_age_seconds) > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The oldest row of outbox {{ $labels.source }} has waited for {{ $value }} seconds"
      - alert: RowlockOutboxRelayFails
        expr: min by (source) (rowlock_outbox_relay_failing) == 1 or max by (source) (rowlock_outbox_relay_active) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "No node relays outbox {{ $labels.source }}"
      - alert: RowlockOutboxRowsParked
        expr: max by (source) (rowlock_outbox_parked_records) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Outbox {{ $labels.source }} has {{ $value }} parked rows"
      - alert: RowlockLinkFallsBehind
        expr: max by (link) (rowlock_link_lag_seconds) > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Link {{ $labels.link }} is {{ $value | humanizeDuration }} behind its source"
      - alert: RowlockLinkHasProblems
        expr: max by (link) (rowlock_link_problems) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Link {{ $labels.link }} has {{ $value }} problems, which rowlock link status lists"
      - alert: RowlockBackupFallsBehind
        expr: max(rowlock_backup_age_seconds) > 900
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A restore from the bucket would lose the last {{ $value | humanizeDuration }}"
      - alert: RowlockBucketRequestsFail
        expr: sum by (instance) (rate(rowlock_bucket_failures_total[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Requests from {{ $labels.instance }} to the bucket fail"
