{{- if and (eq .Values.postgresql.mode "bundled") .Values.postgresql.bundled.createSecret }}
{{- $existing := lookup "v1" "Secret" .Release.Namespace .Values.postgresql.secret }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Values.postgresql.secret }}
  {{- with .Values.commonLabels }}
  labels:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  annotations:
    # PostgreSQL's volume survives "helm uninstall", so its password must too.
    helm.sh/resource-policy: keep
{{- if or (not $existing) $existing.immutable }}
# PostgreSQL reads the password only at its first start. A rendering without access to the cluster must not replace it.
immutable: true
{{- end }}
data:
  {{- $password := .Values.postgresql.bundled.password }}
  {{- if $existing }}
  {{- if and $password (ne (b64enc $password) $existing.data.password) }}
  {{- fail (printf "postgresql.bundled.password differs from the password in the secret %s. Remove the value, or change the role's password in PostgreSQL and delete the secret." .Values.postgresql.secret) }}
  {{- end }}
  {{- toYaml $existing.data | nindent 2 }}
  {{- else }}
  host: {{ b64enc "rowlock-db-primary" }}
  port: {{ b64enc "5432" }}
  dbname: {{ b64enc "rowlock" }}
  username: {{ b64enc "rowlock" }}
  password: {{ $password | default (randAlphaNum 32) | b64enc }}
  {{- end }}
{{- end }}
