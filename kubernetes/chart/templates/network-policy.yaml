{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rowlock
  labels:
    {{- include "rowlock.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "rowlock.nodeLabels" . | nindent 6 }}
  policyTypes:
    - Ingress
  ingress:
    # Clients: the pods of this namespace, and of namespaces with the label rowlock-clients=allowed.
    - from:
        - podSelector: {}
        - namespaceSelector:
            matchLabels:
              rowlock-clients: allowed
      ports:
        - port: client
        {{- if .Values.http.expose }}
        - port: {{ include "rowlock.httpScheme" . }}
        {{- end }}
    - from:
        - podSelector:
            matchLabels:
              {{- include "rowlock.nodeLabels" . | nindent 14 }}
      ports:
        - port: peer
    {{- if (.Values.ingress).enabled }}
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: {{ quote .Values.ingress.controllerNamespace }}
      ports:
        - port: {{ include "rowlock.httpScheme" . }}
    {{- end }}
    # Health checks and metrics.
    - from:
        - podSelector: {}
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: {{ .Values.networkPolicy.monitoringNamespace }}
      ports:
        - port: http
        {{- if .Values.security.enabled }}
        - port: https
        {{- end }}
{{- if eq .Values.postgresql.mode "bundled" }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rowlock-db
  labels:
    {{- include "rowlock.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: rowlock-db
  policyTypes:
    - Ingress
  ingress:
    # The nodes, and applications that keep their tables in the cluster's database.
    - from:
        - podSelector:
            matchLabels:
              {{- include "rowlock.nodeLabels" . | nindent 14 }}
        - podSelector:
            matchLabels:
              rowlock-db-clients: allowed
        - namespaceSelector:
            matchLabels:
              rowlock-db-clients: allowed
      ports:
        - port: postgresql
{{- end }}
{{- end }}
