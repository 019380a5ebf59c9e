apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: declared
spec:
  partitions: 1
  config:
    retention.ms: 7d
    confluent.value.schema.validation: true
---
apiVersion: rowlock.io/v1
kind: Schema
metadata:
  name: prices-value
spec:
  type: json
  schema: '{"type":"object","properties":{"price":{"type":"number"}}}'
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: carol
spec:
  authentication:
    type: scram-sha-512
  authorization:
    type: simple
    acls:
      - resource: {type: topic, name: declared}
        operations: [Read]
  quotas:
    producerByteRate: 1000000
