# docs/manage/monitoring.md explains each alert and what to do about it.
groups:
  - name: rowlock
    rules:
      # Where nodes are found by a service, those that are gone are not even down.
      - alert: RowlockNoNodes
        expr: absent(up{job="rowlock"} == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No node answers"
      - alert: RowlockNodeDown
        expr: up{job="rowlock"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
      # A pod that cannot be scheduled is no target: only the number of the others tells of it.
      - alert: RowlockNodeMissing
        expr: count(up{job="rowlock"} == 1) < max_over_time(count(up{job="rowlock"} == 1)[1h:1m])
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Only {{ $value }} nodes answer, and more did within the last hour"
      - alert: RowlockPartitionsWithoutLeader
        expr: max by (job) (rowlock_partitions_without_leader) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions have no leader: nobody can write or read them"
      - alert: RowlockPartitionsUnderMinIsr
        expr: rowlock_partitions_under_min_isr > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} partitions led by {{ $labels.instance }} refuse acks=all: too few replicas are in sync"
      - alert: RowlockPartitionsOffline
        expr: rowlock_partitions{role="offline"} > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} replicas on {{ $labels.instance }} are offline: its disk or their logs failed"
      - alert: RowlockPartitionsUnderReplicated
        expr: rowlock_partitions_under_replicated > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} partitions led by {{ $labels.instance }} lack a replica in sync"
      - alert: RowlockReplicasComeAndGo
        expr: increase(rowlock_isr_changes_total{change="shrink"}[30m]) > 10 and increase(rowlock_isr_changes_total{change="expand"}[30m]) > 10
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Replicas of partitions led by {{ $labels.instance }} fall behind again and again"
      - alert: RowlockDiskFull
        expr: rowlock_disk_full == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses records: its disk is full"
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
          summary: "Syncs on {{ $labels.instance }} take up to {{ $value | humanizeDuration }}, and producers wait for them"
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
          summary: "PostgreSQL does not confirm the lease of {{ $labels.instance }}: no leader can be replaced, no offset committed"
      - alert: RowlockSqlFails
        expr: sum by (instance, threads) (rate(rowlock_sql_errors_total[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Transactions of {{ $labels.instance }} with PostgreSQL fail ({{ $labels.threads }})"
      - alert: RowlockThreadsHeldUp
        expr: >-
          histogram_quantile(0.9, sum by (instance, le) (rate(rowlock_event_loop_delay_seconds_bucket[5m]))) > 0.1
          or histogram_quantile(0.9, sum by (instance, le) (rate(rowlock_owner_delay_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Requests on {{ $labels.instance }} wait {{ $value | humanizeDuration }} before anybody looks at them"
      - alert: RowlockRequestMemoryUsedUp
        expr: rowlock_request_memory_bytes / rowlock_request_memory_max_bytes > 0.9
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Requests to {{ $labels.instance }} wait for memory"
      - alert: RowlockRecordsRefused
        expr: sum by (instance, error) (rate(rowlock_request_errors_total{api="Produce",error=~"NOT_ENOUGH_REPLICAS.*|KAFKA_STORAGE_ERROR|REQUEST_TIMED_OUT"}[5m])) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Producers hear {{ $labels.error }} from {{ $labels.instance }}"
      - alert: RowlockGroupFallsBehind
        expr: deriv(rowlock_group_lag_records[30m]) > 0 and min_over_time(rowlock_group_lag_records[30m]) > 1000
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} falls behind in {{ $labels.topic }}: {{ $value }} records more each second"
      - alert: RowlockGroupsDoNotSettle
        expr: sum by (instance) (rowlock_groups{state=~"PreparingRebalance|CompletingRebalance"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Groups coordinated by {{ $labels.instance }} rebalance all the time"
