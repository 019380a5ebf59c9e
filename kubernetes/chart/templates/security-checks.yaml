{{/* Rejects values that would leave the cluster open, or send a password in clear text, unless the user has chosen that. */}}
{{- $secured := .Values.security.enabled }}
{{- if not (kindIs "bool" $secured) }}
{{- fail "Set security.enabled=true to require logins and TLS, or security.enabled=false to give full access to every client that reaches a node. See docs/deploy/kubernetes.md#secure-the-clients." }}
{{- end }}
{{- $client := include "rowlock.ownSetting" (list . "rowlock.listeners.client.protocol") | default (ternary "SASL_SSL" "PLAINTEXT" $secured) | upper }}

{{- if and .Values.external.enabled (not .Values.external.allowInsecure) }}
{{- $external := include "rowlock.ownSetting" (list . "rowlock.listeners.external.protocol") | default $client | upper }}
{{- $certificates := eq (include "rowlock.ownSetting" (list . "rowlock.listeners.external.client-auth") | lower) "required" }}
{{- if not (or (eq $external "SASL_SSL") (and (eq $external "SSL") $certificates)) }}
{{- fail (printf "external.enabled would open load balancers with the protocol %s, which lacks a login or TLS. Set security.enabled=true and leave the protocol at SASL_SSL, or accept that with external.allowInsecure=true." $external) }}
{{- end }}
{{- end }}

{{- if .Values.monitoring.enabled }}
{{- $login := .Values.monitoring.loginSecret }}
{{- $public := eq (include "rowlock.ownSetting" (list . "rowlock.http.metrics-login")) "false" }}
{{- if and (ne $client "PLAINTEXT") (not $login) (not $public) }}
{{- fail "Without a login, Prometheus receives the metrics of all topics and groups merged, so one can hide the problem of another. Set monitoring.loginSecret, or show their names to everyone with the setting rowlock.http.metrics-login=false. See docs/deploy/kubernetes.md#let-prometheus-log-in." }}
{{- end }}
{{- if and $login (not $secured) (hasSuffix "SSL" $client) }}
{{- fail "Prometheus would send the password of monitoring.loginSecret in clear text. Set security.enabled=true, so that it uses HTTPS." }}
{{- end }}
{{- if $secured }}
{{- with lookup "v1" "Secret" .Release.Namespace .Values.security.tlsSecret }}
{{- if not (hasKey .data "ca.crt") }}
{{- fail (printf "Prometheus cannot verify the nodes, because the Secret %s lacks the key ca.crt. Add the certificate of the authority." .metadata.name) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
