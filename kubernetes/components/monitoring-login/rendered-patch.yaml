# Rendered by kubernetes/render from the chart and values.yaml.
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: rowlock
spec:
  endpoints:
    - port: https
      path: /q/metrics
      interval: 15s
      scheme: https
      tlsConfig:
        serverName: rowlock
        ca:
          secret: {name: "rowlock-tls", key: ca.crt}
      basicAuth:
        username: {name: "rowlock-prometheus", key: username}
        password: {name: "rowlock-prometheus", key: password}
