{{- define "rowlock.labels" -}}
app.kubernetes.io/name: rowlock
app.kubernetes.io/part-of: rowlock
{{- end }}

{{/* Selects the nodes' pods. A StatefulSet's selector is immutable, so a change here would break upgrades. */}}
{{- define "rowlock.nodeLabels" -}}
app.kubernetes.io/name: rowlock
app.kubernetes.io/component: node
{{- end }}

{{/* A value as text. Helm reads numbers as floats, and would print 604800000 as 6.048e+08. */}}
{{- define "rowlock.text" -}}
{{ kindIs "string" . | ternary . (toJson .) }}
{{- end }}

{{/* The source of a variable. Takes a list of the chart's root and a key of PostgreSQL's secret. */}}
{{- define "rowlock.fromSecret" -}}
{{- $postgresql := (first .).Values.postgresql -}}
valueFrom:
  secretKeyRef:
    name: {{ eq $postgresql.mode "cloudnative-pg" | ternary "rowlock-db-app" $postgresql.secret }}
    key: {{ last . }}
{{- end }}

{{/* The claim template of a StatefulSet, which is immutable too. Takes a "storage" value. */}}
{{- define "rowlock.claim" -}}
- metadata:
    name: data
  spec:
    accessModes:
      - ReadWriteOnce
    {{- with .className }}
    storageClassName: {{ . }}
    {{- end }}
    resources:
      requests:
        storage: {{ .size }}
{{- end }}

{{- define "rowlock.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop:
    - ALL
{{- end }}
