{{/* The files for "rowlock apply", as the data of a ConfigMap. */}}
{{- define "rowlock.declarationFiles" -}}
{{- $declarations := .Values.declarations }}
{{- $kinds := dict
  "topics" (dict "apiVersion" "kafka.strimzi.io/v1" "kind" "KafkaTopic")
  "users" (dict "apiVersion" "kafka.strimzi.io/v1" "kind" "KafkaUser")
  "databases" (dict "apiVersion" "rowlock.io/v1" "kind" "Database")
  "schemas" (dict "apiVersion" "rowlock.io/v1" "kind" "Schema") }}
{{- $files := deepCopy ($declarations.files | default dict) }}
{{- range $value, $kind := $kinds }}
{{- $documents := list }}
{{- range $name, $spec := get $declarations $value | default dict }}
{{- $documents = append $documents (toYaml (merge (dict "metadata" (dict "name" $name) "spec" $spec) $kind)) }}
{{- end }}
{{- if $documents }}
{{- $_ := set $files (printf "values-%s.yaml" $value) (join "\n---\n" $documents) }}
{{- end }}
{{- end }}
{{- toYaml ($files | default (dict "values-none.yaml" "{apiVersion: v1, kind: List, items: []}")) }}
{{- end }}

{{/*
The sources of a projected volume with the passwords of users and databases, at <Secret>/<key>. Takes the files. A missing Secret is left to
"rowlock apply", which names the user.
*/}}
{{- define "rowlock.passwordSources" -}}
{{- $sources := dict }}
{{- range $name, $text := . }}
{{- if not (regexMatch "(?i)\\.ya?ml$" $name) }}
{{- if regexMatch "kafka\\.strimzi\\.io/v|rowlock\\.io/v" $text }}
{{- fail (printf "The resources in declarations.files would be ignored, because the name %s does not end with .yaml." $name) }}
{{- end }}
{{- continue }}
{{- end }}
{{- range regexSplit "(?m)^---.*$" $text -1 }}
{{- $document := fromYaml . }}
{{- range $resource := ternary $document.items (list $document) (hasSuffix "List" (toString $document.kind)) }}
{{- $authentication := (($resource).spec).authentication }}
{{- $keys := list }}
{{- if hasPrefix "scram" (lower (toString ($authentication).type)) }}
{{- $keys = list ((($authentication.password).valueFrom).secretKeyRef | default (dict "name" ($resource.metadata).name "key" "password")) }}
{{- else if eq (lower (print ($resource).apiVersion "/" ($resource).kind)) "rowlock.io/v1/database" }}
{{- $keys = compact (list ((($resource.spec).password).valueFrom).secretKeyRef (((($resource.spec).tableOwner).password).valueFrom).secretKeyRef) }}
{{- end }}
{{- range $key := $keys }}
{{- $path := printf "%v/%v" $key.name $key.key }}
{{- $items := list (dict "key" (toString $key.key) "path" $path) }}
{{- $_ := set $sources $path (dict "secret" (dict "name" (toString $key.name) "items" $items "optional" true)) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{ include "rowlock.privateFiles" . }}
sources:
{{- range $sources }}
  - {{ toJson . }}
{{- else }} []
{{- end }}
{{- end }}

{{/*
The revision is the pod's start, so the cluster rejects a delayed pod once a later one has applied its files. Helm's revision
would not do: it is always 1 under Argo CD, and goes back with a rollback or a new installation.
*/}}
{{- define "rowlock.applyScript" -}}
{{- $declarations := .Values.declarations }}
revision=$EPOCHSECONDS
echo "Waiting for a ready node."
until (: < /dev/tcp/rowlock/9092) 2> /dev/null; do sleep 1; done
rowlock apply -f /declarations --secrets-dir /secrets --owner "$OWNER" --revision "$revision" --yes
{{- if $declarations.allowDataLoss }} --allow-data-loss{{ end }}
{{- if .Values.http.expose }} --registry-url {{ include "rowlock.httpScheme" . }}://rowlock:{{ include "rowlock.httpPort" . }}/registry{{ end }}
{{- end }}
