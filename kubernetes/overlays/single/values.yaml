nodes: 1
postgresql:
  mode: embedded
# The embedded PostgreSQL shares the container's memory.
resources:
  requests:
    memory: 2Gi
  limits:
    memory: 2Gi
security:
  enabled: false
