{{- define "rowlock.labels" -}}
{{ merge (dict) (.Values.commonLabels | default dict) (dict "app.kubernetes.io/name" "rowlock" "app.kubernetes.io/part-of" "rowlock") | toYaml }}
{{- end }}

{{/* The labels of a pod. Takes a list of the chart's root, the labels that select the pod, and the user's own for it. */}}
{{- define "rowlock.podLabels" -}}
{{ merge (dict) (index . 1) (last . | default dict) ((first .).Values.commonLabels | default dict) | toYaml }}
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

{{/* The name of a setting's environment variable. */}}
{{- define "rowlock.variable" -}}
{{ regexReplaceAll "[^A-Z0-9]" (upper .) "_" }}
{{- end }}

{{/* What the values "settings" and "env" give a setting, or nothing. Takes a list of the chart's root and the setting's name. */}}
{{- define "rowlock.ownSetting" -}}
{{- $variables := dict }}
{{- range $name, $value := (first .).Values.settings }}
{{- $_ := set $variables (include "rowlock.variable" $name) $value }}
{{- end }}
{{- range (first .).Values.env }}
{{- $_ := set $variables .name (.value | default "") }}
{{- end }}
{{- get $variables (include "rowlock.variable" (last .)) }}
{{- end }}

{{- define "rowlock.image" -}}
{{- $image := .Values.image -}}
image: {{ $image.repository }}{{ with $image.digest }}@{{ . }}{{ else }}:{{ include "rowlock.text" $image.tag }}{{ end }}
{{- with $image.pullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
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

{{/* Makes the files of a mounted Secret readable only by the pod's fsGroup. Kubernetes' default is 0644. */}}
{{- define "rowlock.privateFiles" -}}
defaultMode: 0440
{{- end }}

{{/* How Prometheus scrapes a node. It connects to the pod's IP address, so it verifies the name of the Service instead. */}}
{{- define "rowlock.scrapeEndpoint" -}}
- port: {{ include "rowlock.httpScheme" . }}
  path: /q/metrics
  interval: 15s
  {{- if .Values.security.enabled }}
  scheme: https
  tlsConfig:
    serverName: rowlock
    ca:
      secret: {name: {{ quote .Values.security.tlsSecret }}, key: ca.crt}
  {{- end }}
  {{- with .Values.monitoring.loginSecret }}
  basicAuth:
    username: {name: {{ quote . }}, key: username}
    password: {name: {{ quote . }}, key: password}
  {{- end }}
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

{{/* A security context with the user's fields. Takes a list of the chart's context as text, and those fields. */}}
{{- define "rowlock.withOwnFields" -}}
{{- if last . }}{{ mergeOverwrite (fromYaml (first .)) (last .) | toYaml }}{{ else }}{{ first . }}{{ end }}
{{- end }}

{{- define "rowlock.nodePodSecurity" -}}
{{ include "rowlock.withOwnFields" (list (include "rowlock.podSecurity" (list . "rowlock" 10001)) .Values.podSecurityContext) }}
{{- end }}

{{- define "rowlock.nodeContainerSecurity" -}}
{{ include "rowlock.withOwnFields" (list (include "rowlock.containerSecurity" .) .Values.containerSecurityContext) }}
{{- end }}

{{- define "rowlock.containerSecurity" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop:
    - ALL
{{- end }}
