apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: rowlock
spec:
  endpoints:
    {{- include "rowlock.scrapeEndpoint" . | nindent 4 }}
