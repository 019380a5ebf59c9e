# Three nodes, their PostgreSQL, Prometheus and Grafana on one machine. Run this in the root of the repository:
#   mvn -Dquickly -pl src/node -am package && docker compose -f docker/compose.yaml up --build
# Clients on this machine use 127.0.0.1:19092, :29092 or :39092. Containers in the network rowlock_default use rowlock-1:9092.
name: rowlock

x-node: &node
  image: rowlock
  build:
    context: ..
    dockerfile: docker/Dockerfile
  depends_on:
    postgresql:
      condition: service_healthy
  restart: on-failure
  stop_grace_period: 2m
  read_only: true
  tmpfs: /tmp:exec
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 1g

x-environment: &environment
  QUARKUS_DATASOURCE_JDBC_URL: jdbc:postgresql://postgresql:5432/rowlock
  QUARKUS_DATASOURCE_USERNAME: rowlock
  QUARKUS_DATASOURCE_PASSWORD: rowlock
  # A trial: clients need no login, so all ports are published on loopback only.
  ROWLOCK_SECURITY_OPEN: "true"
  # Taken from the shell. With true, the console opens at http://localhost:18080.
  ROWLOCK_HTTP_ALLOW_REMOTE:
  ROWLOCK_LISTENERS_EXTERNAL_HOST: 0.0.0.0
  ROWLOCK_LISTENERS_EXTERNAL_ADVERTISED_HOST: 127.0.0.1

services:
  rowlock-1:
    <<: *node
    environment:
      <<: *environment
      ROWLOCK_NODE_ID: "1"
      ROWLOCK_LISTENERS_CLIENT_ADVERTISED_HOST: rowlock-1
      ROWLOCK_LISTENERS_PEER_ADVERTISED_HOST: rowlock-1
      ROWLOCK_LISTENERS_EXTERNAL_PORT: "19092"
    ports: ["127.0.0.1:19092:19092", "127.0.0.1:18080:8080"]
    volumes: ["rowlock-1:/var/lib/rowlock"]

  rowlock-2:
    <<: *node
    environment:
      <<: *environment
      ROWLOCK_NODE_ID: "2"
      ROWLOCK_LISTENERS_CLIENT_ADVERTISED_HOST: rowlock-2
      ROWLOCK_LISTENERS_PEER_ADVERTISED_HOST: rowlock-2
      ROWLOCK_LISTENERS_EXTERNAL_PORT: "29092"
    ports: ["127.0.0.1:29092:29092", "127.0.0.1:28080:8080"]
    volumes: ["rowlock-2:/var/lib/rowlock"]

  rowlock-3:
    <<: *node
    environment:
      <<: *environment
      ROWLOCK_NODE_ID: "3"
      ROWLOCK_LISTENERS_CLIENT_ADVERTISED_HOST: rowlock-3
      ROWLOCK_LISTENERS_PEER_ADVERTISED_HOST: rowlock-3
      ROWLOCK_LISTENERS_EXTERNAL_PORT: "39092"
    ports: ["127.0.0.1:39092:39092", "127.0.0.1:38080:8080"]
    volumes: ["rowlock-3:/var/lib/rowlock"]

  postgresql:
    image: postgres:17
    environment:
      POSTGRES_DB: rowlock
      POSTGRES_USER: rowlock
      POSTGRES_PASSWORD: rowlock
    healthcheck:
      test: ["CMD", "pg_isready", "--host=127.0.0.1", "--username=rowlock"]
      interval: 2s
      retries: 30
    volumes: ["postgresql:/var/lib/postgresql/data"]

  prometheus:
    image: prom/prometheus:v3.5.0
    command: ["--config.file=/etc/prometheus/prometheus.yaml"]
    ports: ["127.0.0.1:9090:9090"]
    volumes: ["./prometheus:/etc/prometheus:ro", "prometheus:/prometheus"]

  grafana:
    image: grafana/grafana:12.1.0
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
    ports: ["127.0.0.1:3000:3000"]
    volumes:
      - ./grafana/provisioning:/etc/grafana/provisioning:ro
      - ./grafana/dashboards:/var/lib/grafana/dashboards:ro
      - grafana:/var/lib/grafana

volumes:
  rowlock-1:
  rowlock-2:
  rowlock-3:
  postgresql:
  prometheus:
  grafana:
