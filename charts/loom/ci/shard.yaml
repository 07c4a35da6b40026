# A further shard beside the release `loom` of dev.yaml, while its database is still a standby.
shard: b
database:
  url: {existingSecret: b-postgres}
  ownerUrl: {existingSecret: b-postgres}
kafka: {bootstrap: ["dev-kafka:9092"]}
jobs: {migrate: false, createTopics: true, topicReplicas: 1}
tracing: {endpoint: "http://dev-jaeger:4318", ratio: 1}
auth: {existingSecret: loom-keys}
