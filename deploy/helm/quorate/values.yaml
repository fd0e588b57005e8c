# docs/server/KUBERNETES.md explains how to install, scale, repair and restore a release.

# The name of the StatefulSet, and the prefix of all other objects. If empty, the release's name.
fullnameOverride: ""
# The setting cluster.name, which certificates and backups contain. If empty, the name above.
# It cannot change.
clusterName: ""

# The number of nodes. Change it with helm upgrade, never with kubectl scale.
replicas: 3
# The first pods vote, up to this many. Further pods are learners.
votersMax: 5
# The numbers of all nodes that were scaled away, or are to be. New pods get other numbers.
removedNodes: []

# No image is published: build one as docs/server/INSTALL.md says, and push it to your registry.
image:
  repository: quorate
  # If empty, the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # The names of Secrets for the registry.
  pullSecrets: []

# Quorate's own protocol is always served, over gRPC at port 50051.
protocols:
  # Port 6379.
  redis: false
  # Port 2379.
  etcd: false
  # Port 9090: Quorate's own protocol over Thrift.
  thrift: false

# The Service NAME-client, which leads to the nodes that are ready.
service:
  type: ClusterIP
  annotations: {}
  # The own ports of Quorate's namespaces, such as [2400].
  extraPorts: []

tls:
  # A Secret with ca.crt, and N.crt and N.key for each node N. It encrypts all traffic between
  # the nodes.
  secret: ""
  # With a Secret: whether clients and the pages use TLS too.
  clients: true

# Changes the transport between the nodes, or turns its TLS on or off, in three upgrades.
transportChange:
  # 1 or 2; 0 for no change.
  step: 0
  # The new transport. If empty, the present one.
  to: ""
  # A Secret as in tls.secret, for the new transport's TLS.
  tlsSecret: ""
  # True turns off the TLS that tls.secret gives the present transport.
  insecure: false

users:
  # A Secret with the users file in the key users, an admin's token in admin.token and, for the
  # ServiceMonitor, a token in monitor.token. It needs TLS for clients.
  secret: ""

# True lets the release run without users.secret. Then whoever reaches its ports may read, write
# and administer, and without tls.secret nothing is encrypted.
insecure: false

# Admits only the nodes to the peer port, and to the other ports only the pods of this namespace
# and the callers below. Both lists are as "from" in a NetworkPolicy.
networkPolicy:
  enabled: true
  clients: []
  # Those who may reach only the pages and metrics, such as Prometheus.
  monitors: []

# A node sizes its heap and caches by the memory limit, which must be at least 512Mi.
resources:
  requests:
    cpu: 500m
  limits:
    memory: 2Gi

# The volume of each node. Kubernetes does not let these change after the installation.
persistence:
  size: 10Gi
  # If empty, the default class.
  storageClass: ""

# Each is required, preferred or none.
spread:
  # Whether each pod gets a machine of its own.
  machines: required
  # Whether the pods are spread evenly over the zones.
  zones: preferred
# The zone of each pod, in their order, if Kubernetes does not label pods with it.
zones: []

# Lets Kubernetes evict only one pod at a time.
disruptionBudget:
  enabled: true

# Scheduled backups go to a folder or to S3.
backup:
  # The public keys to which they are encrypted, from: quorate cluster backup keygen
  recipients: []
  interval: 6h
  keep: 7d
  # For a folder: a PersistentVolumeClaim that all pods can write (ReadWriteMany).
  claim: ""
  s3:
    # Such as s3://bucket/prefix.
    url: ""
    # If empty, Amazon's.
    endpoint: ""
    region: ""
    # A Secret with the keys access-key-id and secret-access-key.
    secret: ""
    # In place of a Secret: instance, container or web_identity.
    role: ""
    # A Secret with ca.crt, if the endpoint's authority is a private one.
    caSecret: ""

# Begins a new release with the state of a backup. It does nothing once the cluster is bootstrapped.
restore:
  # The name of the cluster whose scheduled backups are in the store above, or NAME/ID.
  from: ""
  # A time such as "2027-01-31T14:05:09Z", a position, or latest.
  at: ""
  # A Secret with the secret key of the backups in backup.key.
  keySecret: ""
  # The namespaces to leave without data, such as those whose backups are damaged.
  without: []
  # In place of the four above: each pod waits until you send it a backup file.
  upload: false

monitoring:
  # These two need the Prometheus operator. Give them the labels that your Prometheus selects.
  serviceMonitor:
    enabled: false
    interval: 10s
    labels: {}
  # The alerts cover every cluster that Prometheus scrapes, so enable them in one release.
  rules:
    enabled: false
    labels: {}
  # A ConfigMap with the dashboard, for Grafana's sidecar.
  dashboard:
    enabled: false
    labels:
      grafana_dashboard: "1"

# Any setting of docs/reference/CONFIGURATION.md that the chart does not set itself, such as
#   consensus.engine: paxos
settings: {}

# The Jobs that check an upgrade, change the members, and wait for the cluster.
jobs:
  # Raise it for much data, and keep the --timeout of helm above it.
  timeoutSeconds: 240
  resources:
    requests:
      cpu: 100m
    limits:
      memory: 384Mi

serviceAccount:
  # An existing account for the nodes. If empty, the chart creates one.
  name: ""
  annotations: {}

podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]

# As in a pod. The last three hold for the Jobs too.
env: []
extraVolumes: []
extraVolumeMounts: []
podLabels: {}
podAnnotations: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []
