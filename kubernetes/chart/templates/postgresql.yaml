{{- if eq .Values.postgresql.mode "bundled" }}
apiVersion: v1
kind: Service
metadata:
  name: rowlock-db
  {{- with .Values.commonLabels }}
  labels:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  clusterIP: None
  selector:
    app.kubernetes.io/name: rowlock-db
  ports:
    - name: postgresql
      port: 5432
---
# The address that the nodes use. It outlives the pod, so cached DNS records stay valid.
apiVersion: v1
kind: Service
metadata:
  name: rowlock-db-primary
  {{- with .Values.commonLabels }}
  labels:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  selector:
    app.kubernetes.io/name: rowlock-db
  ports:
    - name: postgresql
      port: 5432
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rowlock-db
  {{- with .Values.commonLabels }}
  labels:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  serviceName: rowlock-db
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: rowlock-db
  template:
    metadata:
      labels:
        {{- include "rowlock.podLabels" (list . (dict "app.kubernetes.io/name" "rowlock-db") dict) | nindent 8 }}
    spec:
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        {{- include "rowlock.podSecurity" (list . "rowlock-db" 999) | nindent 8 }}
      containers:
        - name: postgresql
          image: {{ .Values.postgresql.bundled.image }}
          {{- with .Values.image.pullPolicy }}
          imagePullPolicy: {{ . }}
          {{- end }}
          {{- if .Values.security.enabled }}
          # The nodes require TLS. Their key gives the server no new power, because it already stores all users and ACLs.
          args: [postgres, -c, ssl=on, -c, ssl_cert_file=/tls/tls.crt, -c, ssl_key_file=/tls/tls.key]
          {{- end }}
          env:
            - name: PGDATA
              value: /var/lib/postgresql/data/pgdata
            - name: POSTGRES_DB
              {{- include "rowlock.fromSecret" (list . "dbname") | nindent 14 }}
            - name: POSTGRES_USER
              {{- include "rowlock.fromSecret" (list . "username") | nindent 14 }}
            - name: POSTGRES_PASSWORD
              {{- include "rowlock.fromSecret" (list . "password") | nindent 14 }}
          ports:
            - name: postgresql
              containerPort: 5432
          readinessProbe:
            exec:
              command:
                - pg_isready
                - --host=127.0.0.1
            periodSeconds: 5
          resources:
            {{- toYaml .Values.postgresql.bundled.resources | nindent 12 }}
          securityContext:
            {{- include "rowlock.containerSecurity" . | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /var/lib/postgresql/data
            - name: run
              mountPath: /var/run/postgresql
            - name: run
              mountPath: /tmp
            {{- if .Values.security.enabled }}
            - name: tls
              mountPath: /tls
              readOnly: true
            {{- end }}
      volumes:
        - name: run
          emptyDir:
            sizeLimit: 64Mi
        {{- if .Values.security.enabled }}
        - name: tls
          secret:
            secretName: {{ .Values.security.tlsSecret }}
            {{- include "rowlock.privateFiles" . | nindent 12 }}
        {{- end }}
  volumeClaimTemplates:
    {{- include "rowlock.claim" .Values.postgresql.bundled.storage | nindent 4 }}
{{- end }}
