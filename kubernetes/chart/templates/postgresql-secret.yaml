{{- if and (eq .Values.postgresql.mode "bundled") .Values.postgresql.bundled.createSecret }}
{{- $existing := lookup "v1" "Secret" .Release.Namespace .Values.postgresql.secret }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Values.postgresql.secret }}
  annotations:
    # PostgreSQL's volume survives "helm uninstall", so its password must too.
    helm.sh/resource-policy: keep
data:
  {{- if $existing }}
  {{- toYaml $existing.data | nindent 2 }}
  {{- else }}
  host: {{ b64enc "rowlock-db-primary" }}
  port: {{ b64enc "5432" }}
  dbname: {{ b64enc "rowlock" }}
  username: {{ b64enc "rowlock" }}
  password: {{ randAlphaNum 32 | b64enc }}
  {{- end }}
{{- end }}
