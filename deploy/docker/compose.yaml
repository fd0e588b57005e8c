# A cluster of three on one machine: docker compose -f deploy/docker/compose.yaml up
# The network between the containers is not encrypted, and only ports of this machine are opened.
# The first node serves gRPC at 50051, its page at 9400, Redis clients at 6379 and etcd clients at
# 2379, and the others at the following ports.
# Commands of operators run in the container of the leader, which the status names:
#   docker compose -f deploy/docker/compose.yaml exec quorate-1 quorate status
#   docker compose -f deploy/docker/compose.yaml exec quorate-N quorate cluster members
# It needs Docker Compose 2.23.1 or newer, for the content of the config.
x-node: &node
  image: quorate
  configs:
    - source: quorate
      target: /etc/quorate/quorate.toml
  # A node that hangs during shutdown kills itself, which a container's PID 1 cannot do.
  init: true
  stop_grace_period: 30s
  # Docker increases the delay between restarts of a node that exits at once.
  restart: unless-stopped

services:
  quorate-1:
    <<: *node
    command: ["serve", "--config", "/etc/quorate/quorate.toml", "--node", "1"]
    volumes: ["data-1:/var/lib/quorate", "founded:/var/lib/quorate-founded"]
    ports:
      - "127.0.0.1:50051:50051"
      - "127.0.0.1:9400:9400"
      - "127.0.0.1:6379:6379"
      - "127.0.0.1:2379:2379"
  quorate-2:
    <<: *node
    command: ["serve", "--config", "/etc/quorate/quorate.toml", "--node", "2"]
    volumes: ["data-2:/var/lib/quorate", "founded:/var/lib/quorate-founded"]
    ports:
      - "127.0.0.1:50052:50051"
      - "127.0.0.1:9401:9400"
      - "127.0.0.1:6380:6379"
      - "127.0.0.1:2380:2379"
  quorate-3:
    <<: *node
    command: ["serve", "--config", "/etc/quorate/quorate.toml", "--node", "3"]
    volumes: ["data-3:/var/lib/quorate", "founded:/var/lib/quorate-founded"]
    ports:
      - "127.0.0.1:50053:50051"
      - "127.0.0.1:9402:9400"
      - "127.0.0.1:6381:6379"
      - "127.0.0.1:2381:2379"

volumes:
  data-1:
  data-2:
  data-3:
  # Records that the cluster has begun, so that nodes without their volumes do not begin it again.
  founded:

configs:
  quorate:
    content: |
      [cluster]
      name = "compose"
      founded_file = "/var/lib/quorate-founded/marker"

      [[cluster.members]]
      id = 1
      address = "quorate-1:7001"
      client_address = "quorate-1:50051"
      http_address = "quorate-1:9400"
      resp_address = "quorate-1:6379"
      etcd_address = "quorate-1:2379"

      [[cluster.members]]
      id = 2
      address = "quorate-2:7001"
      client_address = "quorate-2:50051"
      http_address = "quorate-2:9400"
      resp_address = "quorate-2:6379"
      etcd_address = "quorate-2:2379"

      [[cluster.members]]
      id = 3
      address = "quorate-3:7001"
      client_address = "quorate-3:50051"
      http_address = "quorate-3:9400"
      resp_address = "quorate-3:6379"
      etcd_address = "quorate-3:2379"

      [server]
      data_dir = "/var/lib/quorate"
      bind = "0.0.0.0"
      insecure = true
      admin = "local"

      # A client of a Redis Cluster would call the members by names that only containers know.
      [resp]
      mode = "standalone"

      [transport.grpc]
      bind = "0.0.0.0"
      insecure = true
