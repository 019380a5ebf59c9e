# The values with which docs/deploy/add-a-service.md begins.
image:
  repository: registry.example.com/rowlock
  tag: "1"
security:
  enabled: true
  serviceAccounts: {enabled: true}
postgresql:
  mode: existing
resources:
  requests: {cpu: 200m}
settings:
  # A stall of the busy machine must not demote a node.
  rowlock.broker.demotion.disk.latency.ms: "0"
