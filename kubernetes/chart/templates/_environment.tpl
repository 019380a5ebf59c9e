{{/* The variables of a node. Kubernetes expands $(NAME) from earlier variables, and the node expands ${NAME:default}. */}}
{{- define "rowlock.environment" -}}
- name: POD_NAME
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
- name: POD_NAMESPACE
  valueFrom:
    fieldRef:
      fieldPath: metadata.namespace
- name: POD_IP
  valueFrom:
    fieldRef:
      fieldPath: status.podIP
# The image sizes the thread pools by this number instead of the machine's CPU count.
- name: CPU_REQUEST
  valueFrom:
    resourceFieldRef:
      resource: requests.cpu
- name: ROWLOCK_NODE_ID
  valueFrom:
    fieldRef:
      fieldPath: metadata.labels['apps.kubernetes.io/pod-index']
# Kubernetes 1.35 copies this label from the machine to the pod. On older versions the node has no rack.
- name: ROWLOCK_RACK
  valueFrom:
    fieldRef:
      fieldPath: metadata.labels['topology.kubernetes.io/zone']
# The node's own Service, whose IP address outlives the pod. A node without one uses its pod's DNS name.
- name: ROWLOCK_LISTENERS_CLIENT_ADVERTISED_HOST
  value: ${SERVICE_OF_NODE_$(ROWLOCK_NODE_ID):$(POD_NAME).rowlock-nodes}.$(POD_NAMESPACE).svc
# Other nodes read this address from PostgreSQL, so replication does not depend on DNS.
- name: ROWLOCK_LISTENERS_PEER_ADVERTISED_HOST
  value: $(POD_IP)
{{- if ne .Values.postgresql.mode "embedded" }}
{{ include "rowlock.postgresqlEnvironment" . }}
{{- end }}
{{- if .Values.security.enabled }}
{{ include "rowlock.securityEnvironment" . }}
{{- else }}
- name: ROWLOCK_SECURITY_OPEN
  value: "true"
{{- end }}
{{- if (.Values.security.serviceAccounts).enabled }}
{{ include "rowlock.serviceAccountsEnvironment" . }}
{{- end }}
{{- if ne .Values.peerTls.mode "auto" }}
- name: ROWLOCK_LISTENERS_PEER_PROTOCOL
  value: {{ eq .Values.peerTls.mode "enabled" | ternary "SSL" "PLAINTEXT" }}
{{- end }}
{{- if include "rowlock.mountsPeerTls" . }}
{{ include "rowlock.peerTlsEnvironment" . }}
{{- end }}
{{- if .Values.external.enabled }}
{{ include "rowlock.externalEnvironment" . }}
{{- end }}
{{- with (.Values.objectStorage | default dict).secret }}
{{- range $key := list "access-key" "secret-key" }}
- name: ROWLOCK_OBJECT_STORAGE_{{ upper $key | replace "-" "_" }}
  valueFrom:
    secretKeyRef:
      name: {{ quote $.Values.objectStorage.secret }}
      key: {{ $key }}
{{- end }}
{{- end }}
{{ include "rowlock.settingsEnvironment" . }}
{{- with .Values.env }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "rowlock.postgresqlEnvironment" -}}
- name: POSTGRESQL_HOST
  {{- if eq .Values.postgresql.mode "bundled" }}
  value: rowlock-db-primary
  {{- else }}
  {{- include "rowlock.fromSecret" (list . "host") | nindent 2 }}
  {{- end }}
- name: POSTGRESQL_PORT
  {{- include "rowlock.fromSecret" (list . "port") | nindent 2 }}
- name: POSTGRESQL_DATABASE
  {{- include "rowlock.fromSecret" (list . "dbname") | nindent 2 }}
- name: QUARKUS_DATASOURCE_JDBC_URL
  value: jdbc:postgresql://$(POSTGRESQL_HOST):$(POSTGRESQL_PORT)/$(POSTGRESQL_DATABASE){{ with .Values.postgresql.parameters }}?{{ . }}{{ end }}
- name: QUARKUS_DATASOURCE_USERNAME
  {{- include "rowlock.fromSecret" (list . "username") | nindent 2 }}
{{- if include "rowlock.mountsPassword" . }}
# The kubelet updates this file when the secret changes.
- name: ROWLOCK_DATABASE_PASSWORD_FILE
  value: /postgresql-login/password
{{- else }}
- name: QUARKUS_DATASOURCE_PASSWORD
  {{- include "rowlock.fromSecret" (list . "password") | nindent 2 }}
{{- end }}
{{- end }}

{{/* The Kustomize component "plaintext" removes these variables. */}}
{{- define "rowlock.securityEnvironment" -}}
- name: ROWLOCK_LISTENERS_CLIENT_PROTOCOL
  value: SASL_SSL
- name: ROWLOCK_LISTENERS_CLIENT_TLS_CONFIGURATION_NAME
  value: kafka
- name: QUARKUS_TLS_KAFKA_KEY_STORE_PEM_NODE_CERT
  value: /tls/tls.crt
- name: QUARKUS_TLS_KAFKA_KEY_STORE_PEM_NODE_KEY
  value: /tls/tls.key
{{- range $key := list "username" "password" }}
- name: ROWLOCK_SECURITY_ADMIN_{{ upper $key }}
  valueFrom:
    secretKeyRef:
      name: {{ $.Values.security.adminSecret }}
      key: {{ $key }}
{{- end }}
{{- end }}

{{/*
The issuer's name differs between Kubernetes clusters. It need not be checked, because only this cluster's API server has the keys.
The Kustomize component "no-service-accounts" removes these variables.
*/}}
{{- define "rowlock.serviceAccountsEnvironment" -}}
{{- $accounts := .Values.security.serviceAccounts }}
{{- if not .Values.security.enabled }}
{{- fail "security.serviceAccounts needs security.enabled=true." }}
{{- end }}
{{- if hasKey .Values.settings "rowlock.broker.sasl.oauthbearer.jwks.endpoint.url" }}
{{- fail "A node accepts the tokens of one issuer. Set security.serviceAccounts.enabled=false to use your own JWKS URL." }}
{{- end }}
{{- if not (hasKey .Values.settings "rowlock.listeners.client.sasl-mechanisms") -}}
- name: ROWLOCK_LISTENERS_CLIENT_SASL_MECHANISMS
  value: SCRAM-SHA-256,SCRAM-SHA-512,PLAIN,OAUTHBEARER
{{ end -}}
- name: ROWLOCK_BROKER_SASL_OAUTHBEARER_JWKS_ENDPOINT_URL
  value: https://kubernetes.default.svc/openid/v1/jwks
- name: ROWLOCK_BROKER_SASL_OAUTHBEARER_JWKS_ENDPOINT_CA_FILE
  value: /kubernetes-api/ca.crt
- name: ROWLOCK_BROKER_SASL_OAUTHBEARER_JWKS_ENDPOINT_TOKEN_FILE
  value: /kubernetes-api/token
- name: ROWLOCK_BROKER_SASL_OAUTHBEARER_EXPECTED_AUDIENCE
  value: {{ $accounts.audience | default "rowlock.$(POD_NAMESPACE).svc" | quote }}
{{- if $accounts.issuer }}
- name: ROWLOCK_BROKER_SASL_OAUTHBEARER_EXPECTED_ISSUER
  value: {{ quote $accounts.issuer }}
{{- else }}
- name: ROWLOCK_BROKER_SASL_OAUTHBEARER_ALLOW_UNVERIFIED_ISSUER
  value: "true"
{{- end }}
{{- end }}

{{/* Not empty if the nodes use the Secret peerTls.secret. */}}
{{- define "rowlock.mountsPeerTls" -}}
{{- if has .Values.peerTls.mode (list "prepared" "enabled") }}true{{ end }}
{{- end }}

{{/*
Nodes connect to the IP addresses of pods, which no certificate can name in advance. The Kustomize component "peer-tls-secret"
has the same variables.
*/}}
{{- define "rowlock.peerTlsEnvironment" -}}
- name: ROWLOCK_LISTENERS_PEER_TLS_CONFIGURATION_NAME
  value: peer
- name: QUARKUS_TLS_PEER_KEY_STORE_PEM_NODE_CERT
  value: /peer-tls/tls.crt
- name: QUARKUS_TLS_PEER_KEY_STORE_PEM_NODE_KEY
  value: /peer-tls/tls.key
- name: QUARKUS_TLS_PEER_TRUST_STORE_PEM_CERTS
  value: /peer-tls/ca.crt
- name: QUARKUS_TLS_PEER_HOSTNAME_VERIFICATION_ALGORITHM
  value: NONE
{{- end }}

{{/* The node expands the references here, because a Kustomize patch puts these variables before all others. */}}
{{- define "rowlock.externalEnvironment" -}}
- name: ROWLOCK_LISTENERS_EXTERNAL_HOST
  value: 0.0.0.0
- name: ROWLOCK_LISTENERS_EXTERNAL_PORT
  value: "9094"
- name: ROWLOCK_LISTENERS_EXTERNAL_PROTOCOL
  value: ${ROWLOCK_LISTENERS_CLIENT_PROTOCOL:PLAINTEXT}
- name: ROWLOCK_LISTENERS_EXTERNAL_TLS_CONFIGURATION_NAME
  value: ${ROWLOCK_LISTENERS_CLIENT_TLS_CONFIGURATION_NAME:}
- name: ROWLOCK_LISTENERS_EXTERNAL_ADVERTISED_HOST
  value: ${POD_NAME}.{{ required "Set external.domain to the DNS domain of the load balancers" .Values.external.domain }}
{{- end }}

{{/* The scheme of the console, the HTTP API, the schema registry and the metrics. It is also the name of their port. */}}
{{- define "rowlock.httpScheme" -}}
{{ if .Values.security.enabled }}https{{ else }}http{{ end }}
{{- end }}

{{- define "rowlock.httpPort" -}}
{{ if .Values.security.enabled }}8443{{ else }}8080{{ end }}
{{- end }}

{{- define "rowlock.externalPort" -}}
- name: external
  containerPort: 9094
{{- end }}

{{/*
The value "settings" over the chart's defaults.
- The data directory is not the volume's root, where some file systems have a directory lost+found.
- The start timeout is longer than a PostgreSQL failover, because Kubernetes restarts a failed container with a growing delay.
- The wait for min.insync.replicas leaves 40 s of the grace period for the pre-stop hook and the shutdown itself.
*/}}
{{- define "rowlock.settingsEnvironment" -}}
{{- $settings := dict "rowlock.data-dir" "/var/lib/rowlock/data" "rowlock.database.start-timeout" "5m" }}
{{- $nodes := int .Values.nodes }}
{{- if gt $nodes 2 }}
{{- $_ := set $settings "rowlock.broker.controlled.shutdown.min.isr.wait.ms" (mul 1000 (sub .Values.terminationGracePeriodSeconds 40)) }}
{{- end }}
{{- if not .Values.http.enabled }}
{{- $_ := set $settings "rowlock.http.enabled" false }}
{{- end }}
{{- $hosts := .Values.http.hosts }}
{{- if (.Values.ingress).enabled }}
{{- $hosts = append $hosts .Values.ingress.host | uniq }}
{{- end }}
{{- if and .Values.http.expose (not .Values.security.enabled) }}
{{- $_ := set $settings "rowlock.http.allow-remote" true }}
{{- $service := printf "rowlock.%s" .Release.Namespace }}
{{- $hosts = concat (list "rowlock" $service (print $service ".svc") (print $service ".svc.cluster.local")) $hosts }}
{{- end }}
{{- with $hosts }}
{{- $_ := set $settings "rowlock.http.allowed-hosts" (join "," .) }}
{{- end }}
{{- range $name, $value := omit (.Values.objectStorage | default dict) "secret" }}
{{- if $value }}
{{- $_ := required "Set objectStorage.url to the bucket, such as s3://bucket/prefix" $.Values.objectStorage.url }}
{{- $_ := set $settings (print "rowlock.object-storage." (kebabcase $name)) $value }}
{{- end }}
{{- end }}
{{- range $name, $value := .Values.settings }}
{{- if not (regexMatch "(?i)^(rowlock|quarkus|smallrye)[._]" $name) }}
{{- fail (printf "The setting %s would be ignored. Names begin with rowlock. or quarkus., and those of Kafka's brokers with rowlock.broker. Put other variables in env." $name) }}
{{- else if and (hasPrefix "rowlock.outbox.sources." $name) (not (regexMatch "^rowlock\\.outbox\\.sources\\.[A-Za-z0-9]+(-[A-Za-z0-9]+)*\\.[^.]+$" $name)) }}
{{- fail (printf "The setting %s would name another database. Use only letters, digits and single hyphens in its name." $name) }}
{{- end }}
{{- end }}
{{- $variables := list }}
{{- range $name, $value := mergeOverwrite $settings .Values.settings }}
{{- $variables = append $variables (dict "name" (include "rowlock.variable" $name) "value" (include "rowlock.text" $value)) }}
{{- end }}
{{- toYaml $variables }}
{{- end }}
