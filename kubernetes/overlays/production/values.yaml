antiAffinity: required
security:
  enabled: true
  serviceAccounts:
    enabled: true
postgresql:
  # The file would override a password that a user's overlay patches in. The component password-file mounts it.
  mountPassword: false
  mode: existing
resources:
  requests:
    cpu: "2"
    memory: 8Gi
  limits:
    memory: 8Gi
