apiVersion: v1
kind: Secret
metadata:
  {{- include "dev.metadata" (dict "root" . "server" "postgres") | nindent 2 }}
stringData:
  url: postgresql://loom_app:loom-dev@{{ .Release.Name }}-postgres/loom
  owner-url: postgresql://loom_owner:loom-dev@{{ .Release.Name }}-postgres/loom
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "dev.metadata" (dict "root" . "server" "postgres") | nindent 2 }}
data:
  start.sh: |
    export PGDATA=/data/postgres
    if [ ! -e "$PGDATA/PG_VERSION" ]; then
      echo loom-dev > /tmp/password
      initdb --username=loom_owner --pwfile=/tmp/password --auth=scram-sha-256 --encoding=UTF8 --locale=C
      echo "host all all all scram-sha-256" >> "$PGDATA/pg_hba.conf"
      echo "host replication loom_owner all scram-sha-256" >> "$PGDATA/pg_hba.conf"
      echo "CREATE DATABASE loom" | postgres --single postgres
      echo "CREATE ROLE loom_app LOGIN PASSWORD 'loom-dev'" | postgres --single postgres
    fi
    exec postgres -c listen_addresses='*' -c unix_socket_directories=/tmp -c max_connections=300
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "dev.metadata" (dict "root" . "server" "kafka") | nindent 2 }}
data:
  start.sh: |
    export KAFKA_HEAP_OPTS="-Xmx256m" LOG_DIR=/tmp/logs
    cd /opt/kafka/bin
    ./kafka-storage.sh format --ignore-formatted --cluster-id loom-dev-AAAAAAAAAAAAA --config /etc/loom-dev/server.properties
    exec ./kafka-server-start.sh /etc/loom-dev/server.properties
  server.properties: |
    process.roles=broker,controller
    node.id=1
    log.dirs=/data/kafka
    listeners=PLAINTEXT://:9092,CONTROLLER://127.0.0.1:9093
    advertised.listeners=PLAINTEXT://{{ .Release.Name }}-kafka:9092
    listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
    controller.listener.names=CONTROLLER
    controller.quorum.voters=1@127.0.0.1:9093
    auto.create.topics.enable=false
    offsets.topic.replication.factor=1
    transaction.state.log.replication.factor=1
    transaction.state.log.min.isr=1
    group.initial.rebalance.delay.ms=0
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "dev.metadata" (dict "root" . "server" "jaeger") | nindent 2 }}
data:
  jaeger.yaml: |
    service:
      extensions: [jaeger_storage, jaeger_query]
      pipelines: {traces: {receivers: [otlp], exporters: [jaeger_storage_exporter]}}
      telemetry: {metrics: {level: none}}
    extensions:
      jaeger_storage: {backends: {memory: {memory: {max_traces: 20000}}}}
      jaeger_query:
        storage: {traces: memory}
        enable_tracing: false
        max_clock_skew_adjust: 0s
        http: {endpoint: "0.0.0.0:16686"}
        grpc: {endpoint: "127.0.0.1:16685"}
    receivers:
      otlp: {protocols: {http: {endpoint: "0.0.0.0:4318"}}}
    exporters:
      jaeger_storage_exporter: {trace_storage: memory}
