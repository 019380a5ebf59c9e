monitoring:
  loginSecret: rowlock-prometheus
security:
  enabled: true
