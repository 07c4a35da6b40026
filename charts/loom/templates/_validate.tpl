{{/* Fail with a message that says what to do, where the schema can only name a field. */}}
{{- define "loom.validate" -}}
{{- if and (.Values.kafka.clientCertificate).existingSecret (not (hasSuffix "ssl" .Values.kafka.security)) }}
{{- fail "kafka.clientCertificate needs TLS: set kafka.security to ssl or sasl_ssl" }}
{{- end }}
{{- if and .Values.shard .Values.auth.create }}
{{- fail "all shards need the same keys: set auth.create=false, and auth.existingSecret to the first shard's Secret" }}
{{- end }}
{{- with .Values.archive.s3 }}
{{- if and .url $.Values.archive.volume }}
{{- fail "archive.volume and archive.s3.url are both set: copy the volume's files into the bucket, and set only the URL" }}
{{- end }}
{{- if and (not .url) (not ($.Values.largeValues).url) (or .endpoint .region (.credentials).existingSecret .serviceAccountName) }}
{{- fail "archive.s3.url is missing, so the bucket would get no copies: set it to s3://BUCKET/PREFIX" }}
{{- end }}
{{- end }}
{{- if and (.Values.largeValues).url (.Values.largeValues).volume }}
{{- fail "largeValues.volume and largeValues.url are both set: copy the volume's files into the bucket, and set only the URL" }}
{{- end }}
{{- with .Values.auth.tokens }}
{{- if and .jwks (not (and .issuer .audience)) }}
{{- fail "auth.tokens.jwks needs auth.tokens.issuer and auth.tokens.audience: without them, Loom would accept tokens that are meant for others" }}
{{- end }}
{{- if and .groupScopes (not .groupsClaim) }}
{{- fail "auth.tokens.groupScopes needs auth.tokens.groupsClaim: name the claim that has the groups" }}
{{- end }}
{{- end }}
{{- end }}
