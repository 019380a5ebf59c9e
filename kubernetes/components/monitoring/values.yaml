monitoring:
  enabled: true
security:
  enabled: false
