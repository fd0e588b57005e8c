# A cluster of three: kubectl apply -f deploy/kubernetes/quorate.yaml
# The pods of the namespace can reach each other without encryption; close the namespace by a
# NetworkPolicy, or give the transport certificates (transport.grpc.tls_*).
# Commands of operators run in the pod of the leader, which the status names (node 1 is pod 0):
#   kubectl exec quorate-0 -- quorate status
#   kubectl exec quorate-N -- quorate cluster members
# A pod with a new volume exits until its node is replaced; for pod 2:
#   kubectl exec quorate-N -- quorate cluster replace 3
apiVersion: v1
kind: ConfigMap
metadata:
  name: quorate
data:
  quorate.toml: |
    [cluster]
    name = "kubernetes"
    founding = "all"

    [[cluster.members]]
    id = 1
    address = "quorate-0.quorate:7001"
    client_address = "quorate-0.quorate:50051"
    http_address = "quorate-0.quorate:9400"

    [[cluster.members]]
    id = 2
    address = "quorate-1.quorate:7001"
    client_address = "quorate-1.quorate:50051"
    http_address = "quorate-1.quorate:9400"

    [[cluster.members]]
    id = 3
    address = "quorate-2.quorate:7001"
    client_address = "quorate-2.quorate:50051"
    http_address = "quorate-2.quorate:9400"

    [server]
    data_dir = "/var/lib/quorate"
    listen = "0.0.0.0:50051"
    insecure = true
    admin = "local"

    [http]
    listen = "0.0.0.0:9400"

    # A pod's DNS name resolves only some seconds after its start.
    [transport.grpc]
    bind = "0.0.0.0"
    insecure = true

    [log]
    format = "json"
---
# The names of the pods. They exist before the pods are ready: nodes find each other by them.
apiVersion: v1
kind: Service
metadata:
  name: quorate
  labels:
    app: quorate
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: quorate
  ports:
    - name: peers
      port: 7001
    - name: clients
      port: 50051
    - name: http
      port: 9400
---
# Two of three stay up while nodes of Kubernetes are drained.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quorate
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: quorate
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate
spec:
  serviceName: quorate
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: quorate
  template:
    metadata:
      labels:
        app: quorate
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9400"
    spec:
      terminationGracePeriodSeconds: 30
      # A node that hangs during shutdown kills itself, which a container's PID 1 cannot do.
      shareProcessNamespace: true
      # Nodes read variables that begin with QUORATE_; those of Services are not meant for them.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app: quorate
      containers:
        - name: quorate
          image: quorate
          imagePullPolicy: IfNotPresent
          command:
            - /bin/sh
            - -c
            - exec /opt/quorate/bin/quorate serve --config /etc/quorate/quorate.toml --node $((${HOSTNAME##*-} + 1))
          ports:
            - name: peers
              containerPort: 7001
            - name: clients
              containerPort: 50051
            - name: http
              containerPort: 9400
          # A node that has stopped by itself exits, and is restarted after a longer delay each
          # time. The probes are for one that hangs.
          startupProbe:
            httpGet:
              path: /health/live
              port: http
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet:
              path: /health/live
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /health/ready
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
          volumeMounts:
            - name: config
              mountPath: /etc/quorate
            - name: data
              mountPath: /var/lib/quorate
      volumes:
        - name: config
          configMap:
            name: quorate
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 10Gi
