quorate:
  cluster: bank
  members: localhost:7101, localhost:7102, localhost:7103
  directory: data/${quorate.node}

server:
  address: 127.0.0.1
  port: 808${quorate.node}

management:
  endpoints.web.exposure.include: health, metrics, quorate
  endpoint.health:
    show-details: always
    probes.enabled: true
    group.readiness.include: readinessState, quorate
