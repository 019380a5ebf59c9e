{{/*
A Job that runs a script with the command line. Takes a dict of:
  root, name         the chart's root, and the Job's component
  script             Bash, in which "rowlock" connects to the cluster as the administrator
  helm, argo         the hooks' events
  spec, env          more fields and variables
  volumes            a dict of volume sources, each mounted at /<its name>
  content            what the Job reads besides its own spec

A Job's spec is immutable. As a hook it has a fixed name, so that each run deletes the previous one, even if that is still
retrying. Otherwise its name ends with a hash, so that "kubectl apply" creates a new Job for each change.
*/}}
{{- define "rowlock.job" -}}
{{- $hooks := dig "hooks" true (.root.Values.jobs | default dict) }}
{{- $spec := include "rowlock.jobSpec" . -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: rowlock-{{ .name }}{{ if not $hooks }}-{{ print $spec .content | sha256sum | trunc 10 }}{{ end }}
  labels:
    {{- include "rowlock.labels" .root | nindent 4 }}
    app.kubernetes.io/component: {{ .name }}
  {{- if $hooks }}
  annotations:
    helm.sh/hook: {{ .helm }}
    helm.sh/hook-delete-policy: before-hook-creation
    helm.sh/hook-output-log-policy: hook-failed
    argocd.argoproj.io/hook: {{ .argo }}
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
  {{- end }}
spec:
  {{- $spec | nindent 2 }}
{{- end }}

{{- define "rowlock.jobSpec" -}}
{{- $values := .root.Values }}
{{- $jobs := $values.jobs | default dict }}
{{- $volumes := merge (dict "tmp" (dict "emptyDir" (dict "sizeLimit" "64Mi"))) (.volumes | default dict) }}
{{- if $values.security.enabled }}
{{- /* The Secret need not have its authority, so the Job trusts the nodes' own certificate. It gets no key. */}}
{{- $certificate := list (dict "key" "tls.crt" "path" "tls.crt") }}
{{- $_ := set $volumes "tls" (dict "secret" (dict "secretName" $values.security.tlsSecret "items" $certificate "optional" true)) }}
{{- end }}
{{- toYaml .spec }}
ttlSecondsAfterFinished: 3600
template:
  metadata:
    labels:
      {{- include "rowlock.podLabels" (list .root (dict "app.kubernetes.io/name" "rowlock" "app.kubernetes.io/component" .name) $jobs.podLabels) | nindent 6 }}
    {{- with $jobs.podAnnotations }}
    annotations:
      {{- toYaml . | nindent 6 }}
    {{- end }}
  spec:
    restartPolicy: Never
    enableServiceLinks: false
    automountServiceAccountToken: false
    {{- with $jobs.serviceAccountName }}
    serviceAccountName: {{ quote . }}
    {{- end }}
    {{- with include "rowlock.podPlacement" .root }}
    {{- trim . | nindent 4 }}
    {{- end }}
    securityContext:
      {{- include "rowlock.nodePodSecurity" .root | nindent 6 }}
    containers:
      - name: rowlock
        {{- include "rowlock.image" .root | nindent 8 }}
        command:
          - bash
          - -c
          - |
            # The entry point is "start", or "start-native" in the native image.
            rowlock() { /opt/rowlock/bin/start* "$@" -b rowlock:9092{{ if $values.security.enabled }} --tls-ca /tls/tls.crt{{ end }}; }
            {{- .script | trim | nindent 12 }}
        env:
          - name: CPU_REQUEST
            value: "1"
          {{- if $values.security.enabled }}
          {{- /* The Secrets are optional, because Argo CD runs a PreSync hook before it creates them. */}}
          {{- range $variable, $key := dict "USER" "username" "PASSWORD" "password" }}
          - name: ROWLOCK_CLI_{{ $variable }}
            valueFrom:
              secretKeyRef:
                name: {{ $values.security.adminSecret }}
                key: {{ $key }}
                optional: true
          {{- end }}
          {{- end }}
          {{- with .env }}
          {{- toYaml . | nindent 10 }}
          {{- end }}
        terminationMessagePolicy: FallbackToLogsOnError
        resources:
          {{- $jobs.resources | default dict | toYaml | nindent 10 }}
        securityContext:
          {{- include "rowlock.nodeContainerSecurity" .root | nindent 10 }}
        volumeMounts:
          {{- range $name, $source := $volumes }}
          - name: {{ $name }}
            mountPath: /{{ $name }}
          {{- end }}
    volumes:
      {{- range $name, $source := $volumes }}
      - name: {{ $name }}
        {{- toYaml $source | nindent 8 }}
      {{- end }}
{{- end }}
