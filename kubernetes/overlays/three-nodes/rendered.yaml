# Rendered by kubernetes/render from the chart and values.yaml.
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rowlock
  labels:
    app.kubernetes.io/name: rowlock
    app.kubernetes.io/part-of: rowlock
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: rowlock
      app.kubernetes.io/component: node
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
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: rowlock
              app.kubernetes.io/component: node
      ports:
        - port: peer
    # Health checks and metrics.
    - from:
        - podSelector: {}
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: http
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rowlock-db
  labels:
    app.kubernetes.io/name: rowlock
    app.kubernetes.io/part-of: rowlock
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
              app.kubernetes.io/name: rowlock
              app.kubernetes.io/component: node
        - podSelector:
            matchLabels:
              rowlock-db-clients: allowed
        - namespaceSelector:
            matchLabels:
              rowlock-db-clients: allowed
      ports:
        - port: postgresql
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rowlock
  labels:
    app.kubernetes.io/name: rowlock
    app.kubernetes.io/part-of: rowlock
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: rowlock
      app.kubernetes.io/component: node
---
# Lists the nodes that have their own Service. It is not part of the pod template, so scaling restarts no node.
apiVersion: v1
kind: ConfigMap
metadata:
  name: rowlock-services
  labels:
    app.kubernetes.io/name: rowlock
    app.kubernetes.io/part-of: rowlock
data:
  SERVICE_OF_NODE_0: rowlock-0
  SERVICE_OF_NODE_1: rowlock-1
  SERVICE_OF_NODE_2: rowlock-2
---
apiVersion: v1
kind: Service
metadata:
  name: rowlock-db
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
spec:
  selector:
    app.kubernetes.io/name: rowlock-db
  ports:
    - name: postgresql
      port: 5432
---
# The bootstrap address, which leads to any ready node.
apiVersion: v1
kind: Service
metadata:
  name: rowlock
  labels:
    app.kubernetes.io/name: rowlock
    app.kubernetes.io/part-of: rowlock
spec:
  selector:
    app.kubernetes.io/name: rowlock
    app.kubernetes.io/component: node
  ports:
    - name: client
      port: 9092
      targetPort: client
---
# The pods' DNS names, such as rowlock-0.rowlock-nodes, and Prometheus' targets.
apiVersion: v1
kind: Service
metadata:
  name: rowlock-nodes
  labels:
    app.kubernetes.io/name: rowlock
    app.kubernetes.io/part-of: rowlock
    app.kubernetes.io/component: nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: rowlock
    app.kubernetes.io/component: node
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
---
# The address of node 0 for clients. It outlives the pod, so cached DNS records stay valid.
apiVersion: v1
kind: Service
metadata:
  name: rowlock-0
  labels:
    app.kubernetes.io/name: rowlock
    app.kubernetes.io/part-of: rowlock
spec:
  # A node coordinates groups and can lead partitions before it is ready.
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: rowlock-0
  ports:
    - name: client
      port: 9092
      targetPort: client
---
# The address of node 1 for clients. It outlives the pod, so cached DNS records stay valid.
apiVersion: v1
kind: Service
metadata:
  name: rowlock-1
  labels:
    app.kubernetes.io/name: rowlock
    app.kubernetes.io/part-of: rowlock
spec:
  # A node coordinates groups and can lead partitions before it is ready.
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: rowlock-1
  ports:
    - name: client
      port: 9092
      targetPort: client
---
# The address of node 2 for clients. It outlives the pod, so cached DNS records stay valid.
apiVersion: v1
kind: Service
metadata:
  name: rowlock-2
  labels:
    app.kubernetes.io/name: rowlock
    app.kubernetes.io/part-of: rowlock
spec:
  # A node coordinates groups and can lead partitions before it is ready.
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: rowlock-2
  ports:
    - name: client
      port: 9092
      targetPort: client
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rowlock-db
spec:
  serviceName: rowlock-db
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: rowlock-db
  template:
    metadata:
      labels:
        app.kubernetes.io/name: rowlock-db
    spec:
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        # "Always" would change the permissions of every file at each start.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: postgresql
          image: postgres:17
          env:
            - name: PGDATA
              value: /var/lib/postgresql/data/pgdata
            - name: POSTGRES_DB
              valueFrom:
                secretKeyRef:
                  name: rowlock-db-app
                  key: dbname
            - name: POSTGRES_USER
              valueFrom:
                secretKeyRef:
                  name: rowlock-db-app
                  key: username
            - name: POSTGRES_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: rowlock-db-app
                  key: password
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
            limits:
              memory: 512Mi
            requests:
              cpu: 250m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: data
              mountPath: /var/lib/postgresql/data
            - name: run
              mountPath: /var/run/postgresql
            - name: run
              mountPath: /tmp
      volumes:
        - name: run
          emptyDir:
            sizeLimit: 64Mi
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 5Gi
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rowlock
  labels:
    app.kubernetes.io/name: rowlock
    app.kubernetes.io/part-of: rowlock
spec:
  serviceName: rowlock-nodes
  replicas: 3
  # After a full outage, a node needs the others to become ready.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: rowlock
      app.kubernetes.io/component: node
  template:
    metadata:
      labels:
        app.kubernetes.io/component: node
        app.kubernetes.io/name: rowlock
    spec:
      # Service links such as ROWLOCK_PORT would look like settings.
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 120
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: rowlock
                    app.kubernetes.io/component: node
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: rowlock
              app.kubernetes.io/component: node
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        # "Always" would change the permissions of every file at each start.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: rowlock
          image: rowlock:latest
          envFrom:
            - configMapRef:
                name: rowlock-services
          env:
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
            - name: POSTGRESQL_HOST
              value: rowlock-db-primary
            - name: POSTGRESQL_PORT
              valueFrom:
                secretKeyRef:
                  name: rowlock-db-app
                  key: port
            - name: POSTGRESQL_DATABASE
              valueFrom:
                secretKeyRef:
                  name: rowlock-db-app
                  key: dbname
            - name: QUARKUS_DATASOURCE_JDBC_URL
              value: jdbc:postgresql://$(POSTGRESQL_HOST):$(POSTGRESQL_PORT)/$(POSTGRESQL_DATABASE)
            - name: QUARKUS_DATASOURCE_USERNAME
              valueFrom:
                secretKeyRef:
                  name: rowlock-db-app
                  key: username
            - name: QUARKUS_DATASOURCE_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: rowlock-db-app
                  key: password
            - name: ROWLOCK_SECURITY_OPEN
              value: "true"
            - name: ROWLOCK_BROKER_CONTROLLED_SHUTDOWN_MIN_ISR_WAIT_MS
              value: "80000"
            - name: ROWLOCK_DATA_DIR
              value: /var/lib/rowlock/data
            - name: ROWLOCK_DATABASE_START_TIMEOUT
              value: 5m
          ports:
            - name: client
              containerPort: 9092
            - name: peer
              containerPort: 9093
            - name: http
              containerPort: 8080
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
            limits:
              memory: 1Gi
            requests:
              cpu: 500m
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: data
              mountPath: /var/lib/rowlock
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 10Gi
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
