antiAffinity: required
security:
  enabled: true
postgresql:
  mode: existing
resources:
  requests:
    cpu: "2"
    memory: 8Gi
  limits:
    memory: 8Gi
