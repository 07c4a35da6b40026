apiVersion: v2
name: loom-dev
description: Postgres, Kafka and Jaeger for trying out Loom on a cluster, without persistent storage
type: application
version: 0.12.0
kubeVersion: ">=1.30.0-0"
