{{- if eq .Values.postgresql.mode "cloudnative-pg" }}
{{- $spec := deepCopy .Values.postgresql.cloudNativePg }}
{{- /* Helm merges values into the defaults, but CloudNativePG accepts only one way to bootstrap. */}}
{{- $bootstrap := $spec.bootstrap | default dict }}
{{- $database := pick ($bootstrap.initdb | default dict) "database" "owner" }}
{{- range $method := list "recovery" "pg_basebackup" }}
{{- with get $bootstrap $method }}
{{- $_ := set $bootstrap $method (merge . $database) }}
{{- $_ := unset $bootstrap "initdb" }}
{{- end }}
{{- end }}
{{- /* It also rejects "synchronous" without a standby, and together with the older fields for the same purpose. */}}
{{- $synchronous := dig "postgresql" "synchronous" dict $spec | default dict }}
{{- $alone := and (eq (int $spec.instances) 1) (not $synchronous.standbyNamesPre) (not $synchronous.standbyNamesPost) }}
{{- if and $synchronous (or $alone $spec.minSyncReplicas $spec.maxSyncReplicas) }}
{{- $_ := unset $spec.postgresql "synchronous" }}
{{- end }}
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: rowlock-db
  annotations:
    # Deleting a Cluster deletes its volumes, so "helm uninstall" leaves it.
    helm.sh/resource-policy: keep
spec:
  {{- toYaml $spec | nindent 2 }}
{{- end }}
