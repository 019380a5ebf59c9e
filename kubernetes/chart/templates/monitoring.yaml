{{- if .Values.monitoring.enabled }}
{{- $labels := merge (include "rowlock.labels" . | fromYaml) .Values.monitoring.labels }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: rowlock
  labels:
    {{- toYaml $labels | nindent 4 }}
spec:
  # The alerts expect the job name "rowlock".
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      app.kubernetes.io/name: rowlock
      app.kubernetes.io/component: nodes
  endpoints:
    {{- include "rowlock.scrapeEndpoint" . | nindent 4 }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: rowlock
  labels:
    {{- toYaml $labels | nindent 4 }}
spec:
  {{- .Files.Get "alerts.yaml" | fromYaml | toYaml | nindent 2 }}
{{- end }}
