{{- $ingress := .Values.ingress | default dict }}
{{- if $ingress.enabled }}
{{- if not (and .Values.http.enabled .Values.http.expose) }}
{{- fail "ingress.enabled needs http.enabled=true and http.expose=true." }}
{{- end }}
{{- if not (or $ingress.allowInsecure (and .Values.security.enabled $ingress.tlsSecret)) }}
{{- fail "The Ingress would lack a login or TLS. Set security.enabled=true and ingress.tlsSecret, or accept that with ingress.allowInsecure=true." }}
{{- end }}
{{- if and .Values.networkPolicy.enabled (not $ingress.controllerNamespace) }}
{{- fail "The network policy would block the controller. Set ingress.controllerNamespace to the namespace of its pods." }}
{{- end }}
{{- $host := required "Set ingress.host to the name under which users open the console" $ingress.host }}
{{- $annotations := deepCopy ($ingress.annotations | default dict) }}
{{- if .Values.security.enabled }}
{{- $_ := merge $annotations (dict "nginx.ingress.kubernetes.io/backend-protocol" "HTTPS" "haproxy.org/server-ssl" "true") }}
{{- end }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: rowlock
  labels:
    {{- include "rowlock.labels" . | nindent 4 }}
  {{- with $annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with $ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with $ingress.tlsSecret }}
  tls:
    - hosts: [{{ quote $host }}]
      secretName: {{ quote . }}
  {{- end }}
  rules:
    - host: {{ quote $host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: rowlock
                port:
                  name: {{ include "rowlock.httpScheme" . }}
{{- end }}
