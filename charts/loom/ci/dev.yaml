# Loom on the servers of the chart loom-dev, installed in the same namespace as the release `dev`.
database:
  url: {existingSecret: dev-postgres}
  ownerUrl: {existingSecret: dev-postgres}
kafka: {bootstrap: ["dev-kafka:9092"]}
jobs: {createTopics: true, topicReplicas: 1}
tracing: {endpoint: "http://dev-jaeger:4318", ratio: 1, url: "http://localhost:16686"}
auth: {create: true}
