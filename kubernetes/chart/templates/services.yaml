# The bootstrap address, which leads to any ready node.
apiVersion: v1
kind: Service
metadata:
  name: rowlock
  labels:
    {{- include "rowlock.labels" . | nindent 4 }}
spec:
  selector:
    {{- include "rowlock.nodeLabels" . | nindent 4 }}
  ports:
    - name: client
      port: 9092
      targetPort: client
    {{- if .Values.http.expose }}
    - name: {{ include "rowlock.httpScheme" . }}
      port: {{ include "rowlock.httpPort" . }}
      targetPort: {{ include "rowlock.httpScheme" . }}
    {{- end }}
---
# The pods' DNS names, such as rowlock-0.rowlock-nodes, and Prometheus' targets.
apiVersion: v1
kind: Service
metadata:
  name: rowlock-nodes
  labels:
    {{- include "rowlock.labels" . | nindent 4 }}
    app.kubernetes.io/component: nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "rowlock.nodeLabels" . | nindent 4 }}
  ports:
    - name: client
      port: 9092
      targetPort: client
    - name: peer
      port: 9093
      targetPort: peer
    - name: http
      port: 8080
      targetPort: http
    {{- if .Values.security.enabled }}
    - name: https
      port: 8443
      targetPort: https
    {{- end }}
{{- range $id := until (int .Values.nodes) }}
---
# The address of node {{ $id }} for clients. It outlives the pod, so cached DNS records stay valid.
apiVersion: v1
kind: Service
metadata:
  name: rowlock-{{ $id }}
  labels:
    {{- include "rowlock.labels" $ | nindent 4 }}
spec:
  # A node coordinates groups and can lead partitions before it is ready.
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: rowlock-{{ $id }}
  ports:
    - name: client
      port: 9092
      targetPort: client
{{- end }}
---
# Lists the nodes that have their own Service. It is not part of the pod template, so scaling restarts no node.
apiVersion: v1
kind: ConfigMap
metadata:
  name: rowlock-services
  labels:
    {{- include "rowlock.labels" . | nindent 4 }}
data:
  {{- range $id := until (int .Values.nodes) }}
  SERVICE_OF_NODE_{{ $id }}: rowlock-{{ $id }}
  {{- end }}
