{{- if gt (int .Values.nodes) 1 }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rowlock
  labels:
    {{- include "rowlock.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "rowlock.nodeLabels" . | nindent 6 }}
{{- end }}
