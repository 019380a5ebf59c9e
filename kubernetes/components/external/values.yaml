external:
  enabled: true
  domain: kafka.example.com
  podRanges:
    - 10.244.0.0/16
security:
  enabled: true
