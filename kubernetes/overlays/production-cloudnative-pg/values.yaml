antiAffinity: required
postgresql:
  mode: cloudnative-pg
security:
  enabled: true
