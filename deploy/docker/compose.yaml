# A cluster of three on one machine: docker compose -f deploy/docker/compose.yaml up
# The network between the containers is not encrypted, and only ports of this machine are opened.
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
    volumes: ["data-1:/var/lib/quorate"]
    ports: ["127.0.0.1:50051:50051", "127.0.0.1:9400:9400"]
  quorate-2:
    <<: *node
    command: ["serve", "--config", "/etc/quorate/quorate.toml", "--node", "2"]
    volumes: ["data-2:/var/lib/quorate"]
    ports: ["127.0.0.1:50052:50051", "127.0.0.1:9401:9400"]
  quorate-3:
    <<: *node
    command: ["serve", "--config", "/etc/quorate/quorate.toml", "--node", "3"]
    volumes: ["data-3:/var/lib/quorate"]
    ports: ["127.0.0.1:50053:50051", "127.0.0.1:9402:9400"]

volumes:
  data-1:
  data-2:
  data-3:

configs:
  quorate:
    content: |
      [cluster]
      name = "compose"
      founding = "all"

      [[cluster.members]]
      id = 1
      address = "quorate-1:7001"
      client_address = "quorate-1:50051"
      http_address = "quorate-1:9400"

      [[cluster.members]]
      id = 2
      address = "quorate-2:7001"
      client_address = "quorate-2:50051"
      http_address = "quorate-2:9400"

      [[cluster.members]]
      id = 3
      address = "quorate-3:7001"
      client_address = "quorate-3:50051"
      http_address = "quorate-3:9400"

      [server]
      data_dir = "/var/lib/quorate"
      listen = "0.0.0.0:50051"
      insecure = true
      admin = "local"

      [http]
      listen = "0.0.0.0:9400"

      [transport.grpc]
      bind = "0.0.0.0"
      insecure = true
