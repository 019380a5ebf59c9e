{{- if eq .Values.postgresql.mode "cloudnative-pg" }}
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: rowlock-db
  annotations:
    # Deleting a Cluster deletes its volumes, so "helm uninstall" leaves it.
    helm.sh/resource-policy: keep
spec:
  {{- toYaml .Values.postgresql.cloudNativePg | nindent 2 }}
{{- end }}
