{{/* A policy that limits the connections of some pods. Takes a list of the chart's root, the name, the pods' selector and the rules. */}}
{{- define "rowlock.egressPolicy" -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ index . 1 }}
  labels:
    {{- include "rowlock.labels" (first .) | nindent 4 }}
spec:
  podSelector:
    {{- index . 2 | toYaml | nindent 4 }}
  policyTypes:
    - Egress
  egress:
    {{- last . | toYaml | nindent 4 }}
{{- end }}

{{- $egress := .Values.networkPolicy.egress | default dict }}
{{- if $egress.enabled }}
{{- if not .Values.networkPolicy.enabled }}
{{- fail "networkPolicy.egress would be ignored. Set networkPolicy.enabled=true." }}
{{- end }}
{{- if and (not $egress.rules) (or (eq .Values.postgresql.mode "existing") (hasPrefix "s3:" ((.Values.objectStorage).url | default ""))) }}
{{- fail "The egress policy would block your PostgreSQL server or the bucket. Allow them in networkPolicy.egress.rules." }}
{{- end }}
{{- $nodes := dict "matchLabels" (include "rowlock.nodeLabels" . | fromYaml) }}
{{- /* The address of a cluster's DNS differs, and may be on the machine itself. OpenShift's listens on 5353. */}}
{{- $dnsPorts := list }}
{{- range $protocol := list "UDP" "TCP" }}
{{- $dnsPorts = concat $dnsPorts (list (dict "port" 53 "protocol" $protocol) (dict "port" 5353 "protocol" $protocol)) }}
{{- end }}
{{- $inside := list (dict "ports" $dnsPorts) (dict "to" (list (dict "podSelector" $nodes))) }}
{{- $clients := dict "namespaceSelector" (dict "matchLabels" (dict "rowlock-clients" "allowed")) }}
{{- $rules := append $inside (dict "to" (list (dict "podSelector" dict) $clients) "ports" (list (dict "port" 5432))) }}
{{- if (.Values.security.serviceAccounts).enabled }}
{{- if not $egress.apiServerRanges }}
{{- fail "The egress policy would block the keys of the service accounts. Set networkPolicy.egress.apiServerRanges." }}
{{- end }}
{{- range $egress.apiServerRanges }}
{{- $rules = append $rules (dict "to" (list (dict "ipBlock" (dict "cidr" .)))) }}
{{- end }}
{{- end }}
{{ include "rowlock.egressPolicy" (list . "rowlock-egress" $nodes (concat $rules ($egress.rules | default list))) }}
---
{{- $jobs := dict
  "matchLabels" (dict "app.kubernetes.io/name" "rowlock")
  "matchExpressions" (list (dict "key" "app.kubernetes.io/component" "operator" "In" "values" (list "apply" "scale"))) }}
{{ include "rowlock.egressPolicy" (list . "rowlock-jobs-egress" $jobs $inside) }}
{{- if eq .Values.postgresql.mode "bundled" }}
---
{{ include "rowlock.egressPolicy" (list . "rowlock-db-egress" (dict "matchLabels" (dict "app.kubernetes.io/name" "rowlock-db")) list) }}
{{- end }}
{{- end }}
