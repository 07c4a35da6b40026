apiVersion: v2
name: loom
description: Durable execution for Python, as four services over Postgres
type: application
version: 0.12.0
appVersion: 0.12.0
kubeVersion: ">=1.30.0-0"
keywords: [workflow, durable-execution, python]
