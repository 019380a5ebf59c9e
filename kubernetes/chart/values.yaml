# docs/deploy/kubernetes.md is the guide. Resource names are fixed, so a namespace holds one cluster.

# No image is published. Build docker/Dockerfile, and push it to your registry.
image:
  repository: rowlock
  tag: latest
  # Such as sha256:4f2a... It takes the place of the tag.
  digest: ""
  # Always, IfNotPresent or Never. Empty means Kubernetes' default.
  pullPolicy: ""
  pullSecrets: []

# Labels for every resource and pod, except the volume claims, which Kubernetes does not let a StatefulSet change.
commonLabels: {}

# The pod rowlock-0 is node 0. Changing this number is all that scaling takes: see docs/deploy/kubernetes.md#scale.
nodes: 3

scaling:
  # Before each upgrade, a Job empties every node whose id is "nodes" or more. If it cannot, the upgrade stops.
  # Turn this off if the cluster also has nodes that this chart does not run.
  enabled: true
  # How long the Job waits for the replicas to move. Helm's own --timeout, by default 5m, must be longer.
  timeout: 4m
  # Whether a partition may end up in fewer racks than before.
  allowFewerRacks: false
  # Rejects a decrease by "kubectl scale" or "kubectl edit". The policy is cluster-scoped, so installing it needs those rights.
  admissionPolicy: false

# Topics, users and schemas, which a Job applies after each installation and upgrade: see docs/deploy/kubernetes.md#declare-topics-users-and-schemas.
declarations:
  # Leave this on when you remove the last declaration, or its user and ACLs stay.
  enabled: false
  # The spec of each KafkaTopic, KafkaUser, Schema and Database, by its name. Schemas need http.expose.
  topics: {}
  users: {}
  schemas: {}
  databases: {}
  # The text of further files for "rowlock apply", by a name that ends with .yaml.
  files: {}
  # The Job removes only the users, ACLs, quotas and databases that this owner has declared before.
  owner: chart
  # Allows shorter retention, another cleanup policy and more partitions.
  allowDataLoss: false

# The Jobs of "scaling" and "declarations". With security.enabled, they log in with security.adminSecret.
jobs:
  # Whether they are hooks of Helm and Argo CD. Turn this off for "helm template | kubectl apply".
  hooks: true
  serviceAccountName: ""
  # Such as those that keep a service mesh's sidecar out of the pods.
  podLabels: {}
  podAnnotations: {}
  resources:
    requests:
      cpu: 100m
      memory: 512Mi
    limits:
      memory: 512Mi

# Settings by their names in docs/reference/configuration.md, such as "rowlock.broker.num.partitions: 6".
# By default, new topics get a replica on each node, up to 3. From 3 nodes on, min.insync.replicas is 2.
# A name that would have no effect fails the rendering, or the node's start.
# Kubernetes reads $$ in these values as one $. Take passwords from a Secret, with env.
settings: {}

# More variables, volumes and mounts for the nodes, in Kubernetes' syntax. Examples are JDK_JAVA_OPTIONS and a CA certificate.
env: []
volumes: []
volumeMounts: []

# The memory limit sizes the heap and the direct buffers, and the rest is page cache. The CPU request sizes the thread pools.
# Set no CPU limit, because throttling delays lease renewals.
resources:
  requests:
    cpu: 500m
    memory: 1Gi
  limits:
    memory: 1Gi

# Each node's volume. Kubernetes rejects a change after the installation.
storage:
  size: 10Gi
  # Empty means the cluster's default class.
  className: ""

# A second volume on each node for the journal, which then has its own disk throughput. Empty size means none.
# 5Gi holds the default journal. Kubernetes rejects a change after the installation.
journalStorage:
  size: ""
  className: ""

# The bucket for backups and tiered topics: see docs/manage/backup-and-restore.md#set-up-a-bucket. Empty values leave the node's defaults.
objectStorage:
  # s3://bucket/prefix, or file:///directory on a volume that all nodes share. Empty means no bucket.
  url: ""
  # The URL of an S3 server other than AWS.
  endpoint: ""
  region: ""
  # A secret with the keys access-key and secret-key. Empty means AWS's standard credential chain.
  secret: ""
  # Times such as 5m and 24h.
  backupInterval: ""
  backupRetention: ""

# An existing service account for the nodes' pods, such as one with an AWS role for the bucket. Empty means the namespace's default.
serviceAccountName: ""

# Whether the nodes run on separate machines: "preferred" or "required".
antiAffinity: preferred
nodeSelector: {}
tolerations: []
priorityClassName: ""
podLabels: {}
podAnnotations: {}

# Whether the pods name their user and group ids: true, false or "auto". OpenShift's restricted policy rejects that and assigns
# its own, so "auto" omits them in a new installation on OpenShift. Without them, the platform must assign an fsGroup.
fixedIds: auto

# Fields that add to or replace those of the nodes' and the Jobs' security contexts. Those already meet the standard "restricted".
podSecurityContext: {}
containerSecurityContext: {}

# The time for a controlled shutdown, after which Kubernetes kills the node. From 3 nodes on, a node waits up to 40 s less
# than this while its shutdown would leave a partition below min.insync.replicas.
terminationGracePeriodSeconds: 120

postgresql:
  # bundled:        one server without a standby, in its own pod; with security.enabled it uses the nodes' certificate
  # existing:       your own server, which the secret names
  # cloudnative-pg: a primary and standbys, run by the CloudNativePG operator, which also creates the secret
  # embedded:       inside the node's container and on its volume; only with "nodes: 1"
  mode: bundled
  # A secret with the keys host, port, dbname, username and password. CloudNativePG always uses this default name.
  secret: rowlock-db-app
  # The query string of the JDBC URL, such as sslmode=verify-full. With security.enabled and no sslmode, nodes require TLS.
  parameters: ""
  # Nodes read the password from the mounted secret, so that it can change without a restart.
  mountPassword: true
  bundled:
    # Creates the secret, which is immutable. Turn this off to provide your own.
    createSecret: true
    # Empty means a random password. Set one if your tool renders the chart without access to the cluster, as Argo CD does.
    password: ""
    # A name with a tag or a digest.
    image: postgres:17
    storage:
      size: 5Gi
      className: ""
    resources:
      requests:
        cpu: 250m
        memory: 512Mi
      limits:
        memory: 512Mi
  # The spec of CloudNativePG's Cluster. Any of its fields can be added, such as those for backups.
  cloudNativePg:
    instances: 3
    # In seconds. A smart shutdown rejects new connections while it waits for the nodes' sessions, so it only prolongs the outage.
    smartShutdownTimeout: 1
    # "recovery" or "pg_basebackup" replaces "initdb", and takes over its database and owner.
    bootstrap:
      initdb:
        database: rowlock
        owner: rowlock
    postgresql:
      # Without a synchronous standby, a failover can lose metadata and committed offsets. With 1 instance, the chart omits this.
      synchronous:
        method: any
        number: 1
        # Promotes a standby only if it certainly has every confirmed commit. With CloudNativePG 1.27, set this to false.
        failoverQuorum: true
    storage:
      size: 20Gi

security:
  # Required, so it has no default.
  # true:  clients log in and ACLs apply, and traffic is encrypted, also between nodes and to PostgreSQL
  # false: every client that reaches a node has full access, and no traffic is encrypted
  # enabled: true
  # A secret with the keys username and password, for the first administrator.
  adminSecret: rowlock-admin
  # A secret with the keys tls.crt, tls.key and ca.crt, from cert-manager or from you. Nodes reload it when it changes.
  tlsSecret: rowlock-tls
  # Lets pods log in with their service-account tokens: see docs/security/authentication.md#kubernetes-service-accounts.
  serviceAccounts:
    enabled: false
    # The audience of the pods' tokens. Empty means rowlock.<namespace>.svc.
    audience: ""
    # The required iss claim. Empty means any token that the API server's keys have signed.
    issuer: ""

# The console, the HTTP API and the schema registry. "kubectl port-forward" reaches them even if they are not exposed.
http:
  enabled: true
  # Adds them to the Service "rowlock", for the pods that may connect as clients. With security.enabled they use HTTPS on port 8443.
  # Otherwise they use port 8080, and those pods and the monitoring namespace have full access.
  expose: false
  # Further host names, such as that of an Ingress.
  hosts: []

# An Ingress for the console, the HTTP API and the schema registry. It needs http.expose.
ingress:
  enabled: false
  host: ""
  # Empty means the cluster's default class.
  className: ""
  # A secret with the keys tls.crt and tls.key for the host.
  tlsSecret: ""
  # The namespace of the controller's pods, which the network policy admits.
  controllerNamespace: ""
  # With security.enabled, the controller must use HTTPS to the nodes. The chart tells ingress-nginx and HAProxy so.
  annotations: {}
  # Allows an Ingress whose users do not log in, or send their passwords without TLS.
  allowInsecure: false

# TLS between the nodes, which always authenticate each other.
peerTls:
  # auto:     with security.enabled, TLS with keys that the nodes create themselves
  # disabled: plaintext
  # prepared: nodes listen in plaintext, and can connect to nodes that use the secret
  # enabled:  TLS with the secret
  mode: auto
  # Only for "prepared" and "enabled". A secret with the keys tls.crt, tls.key and ca.crt.
  # The authority must sign nothing else, because host names are not verified.
  secret: rowlock-peer-tls

# A load balancer for each node, for clients outside Kubernetes. It has the same security as the clients' listener inside.
external:
  enabled: false
  # Allows load balancers whose clients do not log in, or send their passwords and records without TLS.
  allowInsecure: false
  # Required. Node 0 advertises rowlock-0.<domain>:9094. external-dns creates these names, or you do.
  domain: ""
  # The client addresses that the load balancers admit.
  sourceRanges:
    - 10.0.0.0/8
  # Required with networkPolicy.enabled. The cluster's pod addresses, which the policy blocks from the external port.
  podRanges: []
  # For each load balancer's Service.
  annotations: {}

# Admits clients from this namespace, and from namespaces with the label rowlock-clients=allowed.
# The bundled PostgreSQL admits the nodes, and what has the label rowlock-db-clients=allowed: a pod of this namespace, or a namespace.
networkPolicy:
  enabled: true
  # Prometheus may scrape the nodes from this namespace.
  monitoringNamespace: monitoring
  # Lets the nodes reach only DNS, each other, the chart's PostgreSQL, and port 5432 in their own namespace and in those of clients.
  # The Jobs reach only DNS and the nodes, and the bundled PostgreSQL reaches nothing.
  egress:
    enabled: false
    # Required with security.serviceAccounts. The addresses of the API server, as "kubectl get endpointslice kubernetes" shows them.
    apiServerRanges: []
    # More rules for the nodes, in Kubernetes' syntax: for your own PostgreSQL, the bucket, links and an identity provider.
    rules: []

# A ServiceMonitor and a PrometheusRule for the Prometheus operator.
monitoring:
  enabled: false
  # kube-prometheus-stack ignores both unless they have the label "release: <its release name>".
  labels: {}
  # Required with security.enabled. A Secret with the keys username and password, of a user with DESCRIBE on the cluster.
  loginSecret: ""
