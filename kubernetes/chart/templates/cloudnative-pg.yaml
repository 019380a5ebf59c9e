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
{{- /* Versions before 1.28 reject the field failoverQuorum. Later ones reject it if external standbys alone can confirm a commit. */}}
{{- $external := concat ($synchronous.standbyNamesPre | default list) ($synchronous.standbyNamesPost | default list) }}
{{- $apis := .Capabilities.APIVersions }}
{{- $before127 := and ($apis.Has "postgresql.cnpg.io/v1/Cluster") (not ($apis.Has "postgresql.cnpg.io/v1/FailoverQuorum")) }}
{{- if or (not $synchronous.failoverQuorum) $before127 (le (int $synchronous.number) (len $external)) }}
{{- $_ := unset $synchronous "failoverQuorum" }}
{{- end }}
{{- /* One failed machine must not take the primary and its synchronous standby. */}}
{{- if eq .Values.antiAffinity "required" }}
{{- $_ := merge $spec (dict "affinity" (dict "podAntiAffinityType" "required")) }}
{{- end }}
{{- with .Values.commonLabels }}
{{- $_ := merge $spec (dict "inheritedMetadata" (dict "labels" .)) }}
{{- end }}
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: rowlock-db
  {{- with .Values.commonLabels }}
  labels:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  annotations:
    # Deleting a Cluster deletes its volumes, so "helm uninstall" leaves it.
    helm.sh/resource-policy: keep
spec:
  {{- toYaml $spec | nindent 2 }}
{{- end }}
