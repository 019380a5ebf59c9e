{{- $declarations := .Values.declarations | default dict }}
{{- if $declarations.enabled }}
{{- if and $declarations.schemas (not (and .Values.http.enabled .Values.http.expose)) }}
{{- fail "declarations.schemas needs the schema registry. Set http.enabled=true and http.expose=true." }}
{{- end }}
{{- $files := include "rowlock.declarationFiles" . }}
{{- /* With a fixed name, a Job that still waits would apply the next release's files with its own options. */}}
{{- $configMap := print "rowlock-declarations-" (sha256sum $files | trunc 10) }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $configMap }}
  labels:
    {{- include "rowlock.labels" . | nindent 4 }}
data:
  {{- $files | nindent 2 }}
---
{{- $volumes := dict
  "declarations" (dict "configMap" (dict "name" $configMap))
  "secrets" (dict "projected" (include "rowlock.passwordSources" (fromYaml $files) | fromYaml)) }}
{{- /* Retries outlast nodes that are still starting. Exit code 2 is an invalid declaration, which no retry fixes. */}}
{{- $invalid := dict "action" "FailJob" "onExitCodes" (dict "operator" "In" "values" (list 2)) }}
{{- $spec := dict "backoffLimit" 4 "activeDeadlineSeconds" 900 "podFailurePolicy" (dict "rules" (list $invalid)) }}
{{ include "rowlock.job" (dict
  "root" . "name" "apply" "helm" "post-install,post-upgrade,post-rollback" "argo" "PostSync"
  "script" (include "rowlock.applyScript" .) "env" (list (dict "name" "OWNER" "value" ($declarations.owner | default "chart")))
  "spec" $spec "volumes" $volumes "content" $files) }}
{{- else if or $declarations.topics $declarations.users $declarations.schemas $declarations.databases $declarations.files }}
{{- fail "The declarations would be ignored. Set declarations.enabled=true." }}
{{- end }}
