{{- $several := gt (int .Values.nodes) 1 }}
{{- if and $several (eq .Values.postgresql.mode "embedded") }}
{{- fail (printf "postgresql.mode=embedded supports 1 node, but nodes is %v. Set nodes=1, or choose another mode." .Values.nodes) }}
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rowlock
  labels:
    {{- include "rowlock.labels" . | nindent 4 }}
  {{- if (.Values.scaling).admissionPolicy }}
  annotations:
    rowlock.io/nodes: {{ int .Values.nodes | quote }}
  {{- end }}
spec:
  serviceName: rowlock-nodes
  replicas: {{ .Values.nodes }}
  # After a full outage, a node needs the others to become ready.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "rowlock.nodeLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "rowlock.podLabels" (list . (include "rowlock.nodeLabels" . | fromYaml) .Values.podLabels) | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      # Service links such as ROWLOCK_PORT would look like settings.
      enableServiceLinks: false
      automountServiceAccountToken: false
      {{- with .Values.serviceAccountName }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- with include "rowlock.podPlacement" . }}
      {{- trim . | nindent 6 }}
      {{- end }}
      {{- if $several }}
      affinity:
        podAntiAffinity:
          {{- if eq .Values.antiAffinity "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- include "rowlock.nodeLabels" . | nindent 18 }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- include "rowlock.nodeLabels" . | nindent 20 }}
          {{- end }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "rowlock.nodeLabels" . | nindent 14 }}
      {{- end }}
      securityContext:
        {{- include "rowlock.nodePodSecurity" . | nindent 8 }}
      containers:
        - name: rowlock
          {{- include "rowlock.image" . | nindent 10 }}
          envFrom:
            - configMapRef:
                name: rowlock-services
          env:
            {{- include "rowlock.environment" . | nindent 12 }}
            {{- if (.Values.journalStorage).size }}
            - name: ROWLOCK_LOG_JOURNAL_DIR
              value: /journal
            {{- end }}
          ports:
            - name: client
              containerPort: 9092
            - name: peer
              containerPort: 9093
            - name: http
              containerPort: 8080
            {{- if .Values.security.enabled }}
            - name: https
              containerPort: 8443
            {{- end }}
            {{- if .Values.external.enabled }}
            {{- include "rowlock.externalPort" . | nindent 12 }}
            {{- end }}
          # Allows 10 minutes for PostgreSQL to become available and for log recovery.
          startupProbe:
            httpGet:
              path: /q/health/started
              port: http
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          livenessProbe:
            httpGet:
              path: /q/health/live
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # A rolling update stops the next node once this one has caught up.
          readinessProbe:
            httpGet:
              path: /q/health/ready
              port: http
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 5
          lifecycle:
            # Lets the bootstrap Service route new clients elsewhere before the node stops.
            preStop:
              sleep:
                seconds: 5
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            {{- include "rowlock.nodeContainerSecurity" . | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /var/lib/rowlock
            {{- if (.Values.journalStorage).size }}
            - name: journal
              mountPath: /journal
            {{- end }}
            - name: tmp
              mountPath: /tmp
            {{- if .Values.security.enabled }}
            - name: tls
              mountPath: /tls
              readOnly: true
            {{- end }}
            {{- if include "rowlock.mountsPeerTls" . }}
            - name: peer-tls
              mountPath: /peer-tls
              readOnly: true
            {{- end }}
            {{- if (.Values.security.serviceAccounts).enabled }}
            - name: kubernetes-api
              mountPath: /kubernetes-api
              readOnly: true
            {{- end }}
            {{- if include "rowlock.mountsPassword" . }}
            - name: postgresql-login
              mountPath: /postgresql-login
              readOnly: true
            {{- end }}
            {{- with .Values.volumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi
        {{- if .Values.security.enabled }}
        - name: tls
          secret:
            secretName: {{ .Values.security.tlsSecret }}
            {{- include "rowlock.privateFiles" . | nindent 12 }}
        {{- end }}
        {{- if include "rowlock.mountsPeerTls" . }}
        - name: peer-tls
          secret:
            secretName: {{ .Values.peerTls.secret }}
            {{- include "rowlock.privateFiles" . | nindent 12 }}
        {{- end }}
        {{- if (.Values.security.serviceAccounts).enabled }}
        # For reading the API server's signing keys, which every service account may do.
        - name: kubernetes-api
          projected:
            {{- include "rowlock.privateFiles" . | nindent 12 }}
            sources:
              - serviceAccountToken:
                  path: token
              - configMap:
                  name: kube-root-ca.crt
        {{- end }}
        {{- if include "rowlock.mountsPassword" . }}
        - name: postgresql-login
          secret:
            secretName: {{ include "rowlock.postgresqlSecret" . }}
            {{- include "rowlock.privateFiles" . | nindent 12 }}
        {{- end }}
        {{- with .Values.volumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    {{- include "rowlock.claim" .Values.storage | nindent 4 }}
    {{- if (.Values.journalStorage).size }}
    {{- include "rowlock.claim" (merge (dict "name" "journal") .Values.journalStorage) | nindent 4 }}
    {{- end }}
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
