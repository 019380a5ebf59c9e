antiAffinity: required
security:
  enabled: true
  serviceAccounts:
    enabled: true
peerTls:
  mode: enabled
postgresql:
  mode: existing
resources:
  requests:
    cpu: "2"
    memory: 8Gi
  limits:
    memory: 8Gi
