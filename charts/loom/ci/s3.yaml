# The archive is in a bucket.
database:
  url: {existingSecret: loom-database}
  ownerUrl: {existingSecret: loom-database}
auth: {existingSecret: loom-keys}
archive:
  s3:
    url: s3://loom/production
    endpoint: https://objects.example:9000
    region: eu-central-1
    credentials: {existingSecret: loom-archive}
