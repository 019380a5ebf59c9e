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

{{- define "rowlock.image" -}}
{{ .Values.image.repository }}:{{ include "rowlock.text" .Values.image.tag }}
{{- end }}

{{/* The fields that decide where a pod of the image can run. */}}
{{- define "rowlock.podPlacement" -}}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . }}
  {{- end }}
{{- end }}
{{- range $field := list "nodeSelector" "tolerations" "priorityClassName" }}
{{- with get $.Values $field }}
{{ dict $field . | toYaml }}
{{- end }}
{{- end }}
{{- end }}

{{- define "rowlock.postgresqlSecret" -}}
{{ eq .Values.postgresql.mode "cloudnative-pg" | ternary "rowlock-db-app" .Values.postgresql.secret }}
{{- end }}

{{/* Not empty if the nodes read PostgreSQL's password from the mounted secret. That file would override a login in the values. */}}
{{- define "rowlock.mountsPassword" -}}
{{- $own := list .Values.settings .Values.env | toJson | regexMatch "(?i)quarkus.datasource.(password|jdbc.url)|rowlock.database.password.file" }}
{{- if not (or $own (eq (toString .Values.postgresql.mountPassword) "false") (eq .Values.postgresql.mode "embedded") (regexMatch "(^|&)password=" (.Values.postgresql.parameters | default ""))) }}true{{ end }}
{{- end }}

{{/* The source of a variable. Takes a list of the chart's root and a key of PostgreSQL's secret. */}}
{{- define "rowlock.fromSecret" -}}
valueFrom:
  secretKeyRef:
    name: {{ include "rowlock.postgresqlSecret" (first .) }}
    key: {{ last . }}
{{- end }}

{{/* The claim template of a StatefulSet, which is immutable too. Takes a "storage" value. */}}
{{- define "rowlock.claim" -}}
- metadata:
    name: {{ .name | default "data" }}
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

{{/*
The security context of a pod. Takes a list of the chart's root, the StatefulSet's name and the id of the image's user.
OpenShift assigns the ids. A StatefulSet that already has fixed ids keeps them, because they own the files on its volumes.
*/}}
{{- define "rowlock.podSecurity" -}}
{{- $root := first . }}
{{- $fixed := $root.Values.fixedIds }}
{{- if not (kindIs "bool" $fixed) }}
{{- $fixed = true }}
{{- if $root.Capabilities.APIVersions.Has "security.openshift.io/v1" }}
{{- $existing := lookup "apps/v1" "StatefulSet" $root.Release.Namespace (index . 1) }}
{{- $fixed = dig "spec" "template" "spec" "securityContext" "runAsUser" false $existing }}
{{- end }}
{{- end -}}
runAsNonRoot: true
{{- if $fixed }}
runAsUser: {{ last . }}
runAsGroup: {{ last . }}
fsGroup: {{ last . }}
{{- end }}
# "Always" would change the permissions of every file at each start.
fsGroupChangePolicy: OnRootMismatch
seccompProfile:
  type: RuntimeDefault
{{- end }}

{{- define "rowlock.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop:
    - ALL
{{- end }}
