# The values of KubeletTest's namespace "production", on top of those of the production overlay.
http:
  expose: true
scaling:
  admissionPolicy: true
declarations:
  enabled: true
  topics:
    load: {partitions: 6, replicas: 3}
    orders: {partitions: 24, replicas: 3, config: {retention.ms: 604800000}}
  users:
    system:serviceaccount:production:shop:
      authorization:
        type: simple
        acls:
          - {resource: {type: topic, name: load}, operations: [All]}
          - {resource: {type: group, name: load}, operations: [Read]}
          - {resource: {type: topic, name: orders}, operations: [Write]}
    alice:
      authentication: {type: scram-sha-512}
      authorization:
        type: simple
        acls:
          - {resource: {type: topic, name: orders}, operations: [Read]}
  schemas:
    orders-key:
      schema: '"string"'
