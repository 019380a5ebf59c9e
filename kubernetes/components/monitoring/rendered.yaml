# Rendered by kubernetes/render from the chart and values.yaml.
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: rowlock
  labels:
    app.kubernetes.io/name: rowlock
    app.kubernetes.io/part-of: rowlock
spec:
  groups:
  - name: rowlock
    rules:
    - alert: RowlockNoNodes
      annotations:
        summary: No Rowlock node is reachable
      expr: absent(up{job="rowlock"} == 1)
      for: 1m
      labels:
        severity: critical
    - alert: RowlockNodeDown
      annotations:
        summary: '{{ $labels.instance }} is unreachable'
      expr: up{job="rowlock"} == 0
      for: 1m
      labels:
        severity: critical
    - alert: RowlockNodeMissing
      annotations:
        summary: Only {{ $value }} nodes are up, fewer than within the last hour
      expr: count(up{job="rowlock"} == 1) < max_over_time(count(up{job="rowlock"} ==
        1)[1h:1m])
      for: 5m
      labels:
        severity: warning
    - alert: RowlockHasProblems
      annotations:
        summary: 'The cluster has a problem of the kind {{ $labels.kind }}: run rowlock
          doctor'
      expr: max by (job, kind) (rowlock_problems) > 0
      for: 10m
      labels:
        severity: warning
    - alert: RowlockPartitionsWithoutLeader
      annotations:
        summary: '{{ $value }} partitions have no leader: clients cannot read or write
          them'
      expr: max by (job) (rowlock_partitions_without_leader) > 0
      for: 1m
      labels:
        severity: critical
    - alert: RowlockSuperUsersOnly
      annotations:
        summary: 'Only super users are served: confirm the restored users and ACLs'
      expr: max by (job) (rowlock_super_users_only) > 0
      for: 1m
      labels:
        severity: critical
    - alert: RowlockPartitionsUnderMinIsr
      annotations:
        summary: '{{ $value }} partitions led by {{ $labels.instance }} reject writes:
          their ISR is below min.insync.replicas'
      expr: rowlock_partitions_under_min_isr > 0
      for: 1m
      labels:
        severity: critical
    - alert: RowlockPartitionsOffline
      annotations:
        summary: '{{ $value }} replicas on {{ $labels.instance }} are offline: a disk
          or a log has failed'
      expr: rowlock_partitions{role="offline"} > 0
      for: 1m
      labels:
        severity: critical
    - alert: RowlockPartitionsUnderReplicated
      annotations:
        summary: '{{ $value }} partitions led by {{ $labels.instance }} are under-replicated'
      expr: rowlock_partitions_under_replicated > 0
      for: 10m
      labels:
        severity: warning
    - alert: RowlockReplicasComeAndGo
      annotations:
        summary: The ISR of partitions led by {{ $labels.instance }} shrinks and expands
          repeatedly
      expr: increase(rowlock_isr_changes_total{change="shrink"}[30m]) > 10 and increase(rowlock_isr_changes_total{change="expand"}[30m])
        > 10
      for: 30m
      labels:
        severity: warning
    - alert: RowlockDiskFull
      annotations:
        summary: '{{ $labels.instance }} rejects produce requests: its disk is full'
      expr: rowlock_disk_full == 1
      labels:
        severity: critical
    - alert: RowlockDiskFillsUp
      annotations:
        summary: The disk of {{ $labels.instance }} will be full within a day
      expr: predict_linear(rowlock_disk_free_bytes[6h], 86400) < 0
      for: 1h
      labels:
        severity: warning
    - alert: RowlockSlowSyncs
      annotations:
        summary: The p99 disk sync time on {{ $labels.instance }} is {{ $value | humanizeDuration
          }}, which delays producers
      expr: histogram_quantile(0.99, sum by (instance, le) (rate(rowlock_log_sync_seconds_bucket[5m])))
        > 0.5
      for: 10m
      labels:
        severity: warning
    - alert: RowlockCompactionFails
      annotations:
        summary: '{{ $labels.instance }} cannot compact a log'
      expr: increase(rowlock_compactions_total{outcome="failed"}[1h]) > 0
      labels:
        severity: warning
    - alert: RowlockLeaseLapsed
      annotations:
        summary: '{{ $labels.instance }} cannot renew its lease in PostgreSQL: it cannot
          elect leaders or commit offsets'
      expr: rowlock_lease_held == 0
      for: 1m
      labels:
        severity: critical
    - alert: RowlockSqlFails
      annotations:
        summary: PostgreSQL transactions fail on {{ $labels.instance }} (thread pool
          {{ $labels.threads }})
      expr: sum by (instance, threads) (rate(rowlock_sql_errors_total[5m])) > 0.1
      for: 10m
      labels:
        severity: warning
    - alert: RowlockThreadsHeldUp
      annotations:
        summary: Requests on {{ $labels.instance }} wait {{ $value | humanizeDuration
          }} for an event loop or an owner thread (p90)
      expr: histogram_quantile(0.9, sum by (instance, le) (rate(rowlock_event_loop_delay_seconds_bucket[5m])))
        > 0.1 or histogram_quantile(0.9, sum by (instance, le) (rate(rowlock_owner_delay_seconds_bucket[5m])))
        > 0.1
      for: 10m
      labels:
        severity: warning
    - alert: RowlockRequestMemoryUsedUp
      annotations:
        summary: Request memory on {{ $labels.instance }} is more than 90% used; at
          100%, requests wait
      expr: rowlock_request_memory_bytes / rowlock_request_memory_max_bytes > 0.9
      for: 10m
      labels:
        severity: warning
    - alert: RowlockCertificateExpiresSoon
      annotations:
        summary: A certificate for {{ $labels.listener_name }} on {{ $labels.instance
          }} expires in less than 7 days; rowlock doctor names it
      expr: rowlock_certificate_expiry_timestamp_seconds - time() < 7 * 86400
      for: 15m
      labels:
        severity: warning
    - alert: RowlockRecordsRefused
      annotations:
        summary: Producers receive {{ $labels.error }} from {{ $labels.instance }}
      expr: sum by (instance, error) (rate(rowlock_request_errors_total{api="Produce",error=~"NOT_ENOUGH_REPLICAS.*|KAFKA_STORAGE_ERROR|REQUEST_TIMED_OUT"}[5m]))
        > 0
      for: 5m
      labels:
        severity: critical
    - alert: RowlockGroupFallsBehind
      annotations:
        summary: The lag of group {{ $labels.group }} on {{ $labels.topic }} grows by
          {{ $value }} records per second
      expr: deriv(rowlock_group_lag_records[30m]) > 0 and min_over_time(rowlock_group_lag_records[30m])
        > 1000
      for: 30m
      labels:
        severity: warning
    - alert: RowlockGroupBeyondEnd
      annotations:
        summary: Group {{ $labels.group }} may skip records of {{ $labels.topic }},
          because its offset is beyond the end of {{ $value }} partitions
      expr: max by (group, topic) (rowlock_group_offsets_beyond_end) > 0
      for: 1m
      labels:
        severity: critical
    - alert: RowlockDeadLetters
      annotations:
        summary: Share groups on {{ $labels.instance }} have written dead letters in
          the last 15 minutes
      expr: increase(rowlock_share_dead_letters_total[15m]) > 0
      labels:
        severity: warning
    - alert: RowlockDeadLettersFail
      annotations:
        summary: '{{ $labels.instance }} cannot write dead letters, which stops the
          affected share-partitions'
      expr: rate(rowlock_share_dead_letter_failures_total[2m]) > 0
      for: 5m
      labels:
        severity: critical
    - alert: RowlockTransactionStaysOpen
      annotations:
        summary: A transaction coordinated by {{ $labels.instance }} has been open for
          {{ $value | humanizeDuration }}, and holds back read_committed consumers
      expr: rowlock_transaction_oldest_age_seconds > 300
      labels:
        severity: warning
    - alert: RowlockGroupsDoNotSettle
      annotations:
        summary: Groups coordinated by {{ $labels.instance }} have not settled for 15
          minutes
      expr: sum by (instance) (rowlock_groups{state=~"PreparingRebalance|CompletingRebalance|Assigning|Reconciling|NotReady"})
        > 0
      for: 15m
      labels:
        severity: warning
    - alert: RowlockOutboxFallsBehind
      annotations:
        summary: The oldest row of outbox {{ $labels.source }} has waited for {{ $value
          }} seconds
      expr: max by (source) (rowlock_outbox_backlog_age_seconds) > 60
      for: 5m
      labels:
        severity: warning
    - alert: RowlockOutboxRelayFails
      annotations:
        summary: No node relays outbox {{ $labels.source }}
      expr: min by (source) (rowlock_outbox_relay_failing) == 1 or max by (source) (rowlock_outbox_relay_active)
        == 0
      for: 5m
      labels:
        severity: warning
    - alert: RowlockOutboxRowsParked
      annotations:
        summary: Outbox {{ $labels.source }} has {{ $value }} parked rows
      expr: max by (source) (rowlock_outbox_parked_records) > 0
      for: 1m
      labels:
        severity: warning
    - alert: RowlockLinkFallsBehind
      annotations:
        summary: Link {{ $labels.link }} is {{ $value | humanizeDuration }} behind its
          source
      expr: max by (link) (rowlock_link_lag_seconds) > 60
      for: 5m
      labels:
        severity: warning
    - alert: RowlockLinkHasProblems
      annotations:
        summary: Link {{ $labels.link }} has {{ $value }} problems, which rowlock link
          status lists
      expr: max by (link) (rowlock_link_problems) > 0
      for: 5m
      labels:
        severity: warning
    - alert: RowlockBackupFallsBehind
      annotations:
        summary: A restore from the bucket would lose the last {{ $value | humanizeDuration
          }}
      expr: max(rowlock_backup_age_seconds) > 900
      for: 5m
      labels:
        severity: warning
    - alert: RowlockBucketRequestsFail
      annotations:
        summary: Requests from {{ $labels.instance }} to the bucket fail
      expr: sum by (instance) (rate(rowlock_bucket_failures_total[5m])) > 0
      for: 10m
      labels:
        severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: rowlock
  labels:
    app.kubernetes.io/name: rowlock
    app.kubernetes.io/part-of: rowlock
spec:
  # The alerts expect the job name "rowlock".
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      app.kubernetes.io/name: rowlock
      app.kubernetes.io/component: nodes
  endpoints:
    - port: http
      path: /q/metrics
      interval: 15s
