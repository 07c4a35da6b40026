# Every optional part switched on.
image:
  repository: registry.example.com/team/loom
  digest: sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
  pullPolicy: Always
  pullSecrets: [registry]
database:
  url: {existingSecret: loom-app, key: uri}
  ownerUrl: {existingSecret: loom-owner, key: uri}
  ca: {existingSecret: loom-ca}
  pooler: transaction
  port: 6432
kafka:
  bootstrap: ["kafka-0.kafka:9093", "kafka-1.kafka:9093"]
  security: sasl_ssl
  username: loom
  password: {existingSecret: loom-kafka}
  ca: {existingSecret: kafka-ca}
  clientCertificate: {existingSecret: loom-kafka-user, certificateKey: user.crt, privateKeyKey: user.key}
  topicPrefix: team.
jobs: {createTopics: true, annotations: {example.com/owner: team}}
tracing: {endpoint: "https://collector.example.com", ratio: 0.5}
monitoring:
  podMonitor: {enabled: true, labels: {release: prometheus}}
  dashboard: {enabled: true}
  alerts: {enabled: true, labels: {release: prometheus}, namespaces: loom|payments}
archive: {volume: {persistentVolumeClaim: {claimName: loom-archive}}}
ingress:
  enabled: true
  className: nginx
  host: loom.example.com
  tlsSecret: loom-tls
  annotations: {example.com/limit: "10"}
httpRoute:
  enabled: true
  parentRefs: [{name: public, namespace: gateways}]
  hostnames: [loom.example.com]
  annotations: {example.com/owner: team}
ipv6: true
tls: {existingSecret: loom-services-tls}
networkPolicy:
  clients:
    - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ingress}}
  extraIngress:
    - ports: [{port: 15008}]
  extraEgress:
    - to: [{ipBlock: {cidr: 10.0.0.0/8}}]
defaults:
  autoscaling: {enabled: true}
  podAnnotations: {example.com/a: b}
  podLabels: {example.com/team: payments}
  nodeSelector: {kubernetes.io/arch: amd64}
  tolerations: [{key: dedicated, operator: Equal, value: loom, effect: NoSchedule}]
  affinity:
    nodeAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 1
          preference: {matchExpressions: [{key: disk, operator: In, values: [ssd]}]}
  priorityClassName: high
  extraEnv:
    - name: OTEL_EXPORTER_OTLP_HEADERS
      valueFrom: {secretKeyRef: {name: collector, key: headers}}
components:
  event-store:
    autoscaling: {maxReplicas: 20}
    settings: {LOOM_LIMITS_EVENT_BYTES: 2097152}
  retention:
    autoscaling: {enabled: false}
    settings: {LOOM_KEEP_COMPLETED: 1d, LOOM_KEEP_FAILED: 30d}
workerDefaults: {image: "registry.example.com/team/shop:7", target: shop.workflows}
workers:
  orders: {}
  reports:
    queue: reports
    keda: {enabled: true}
    drainSeconds: 600
    key: {existingSecret: reports-key, key: key}
    envFrom: [{secretRef: {name: reports}}]
    serviceAccountName: reports
    volumes: [{name: fonts, configMap: {name: fonts}}]
    volumeMounts: [{name: fonts, mountPath: /fonts}]
webhookDefaults: {provider: stripe, workflow: settle, secret: {existingSecret: signing}}
webhooks:
  issues: {provider: github, workflow: triage, secret: {key: github}}
  payments: {}
auth:
  existingSecret: loom-keys
  tokens:
    jwks: https://id.example/keys
    issuer: https://id.example
    audience: loom
    idClaim: oid
    nameClaim: email
    groupsClaim: realm_access.roles
    groupScopes: {finance: "read,decide:orders"}
