# Rendered by kubernetes/render from the chart and values.yaml.
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: rowlock-db
  annotations:
    # Deleting a Cluster deletes its volumes, so "helm uninstall" leaves it.
    helm.sh/resource-policy: keep
spec:
  affinity:
    podAntiAffinityType: required
  bootstrap:
    initdb:
      database: rowlock
      owner: rowlock
  instances: 3
  postgresql:
    synchronous:
      failoverQuorum: true
      method: any
      number: 1
  smartShutdownTimeout: 1
  storage:
    size: 20Gi
