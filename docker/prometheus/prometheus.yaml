# For the open cluster of compose.yaml. A secured cluster needs HTTPS and a login: see docs/manage/monitoring.md.
global:
  scrape_interval: 15s
rule_files:
  - alerts.yaml
scrape_configs:
  # The alerts know the nodes by this name of their job.
  - job_name: rowlock
    metrics_path: /q/metrics
    static_configs:
      - targets: ["rowlock-1:8080", "rowlock-2:8080", "rowlock-3:8080"]
