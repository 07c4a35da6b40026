{{- $values := .Values.jobs }}
{{- $jobs := dict }}
{{- if $values.migrate }}
{{- $_ := set $jobs "migrate" (list "migrate" "--application" (default "loom_app" .Values.database.role)) }}
{{- end }}
{{- if $values.createTopics }}
{{- $_ := required "jobs.createTopics needs kafka.bootstrap" (first .Values.kafka.bootstrap) }}
{{- $_ := set $jobs "topics" (list "topics" "create" "--replication" ($values.topicReplicas | toString)) }}
{{- end }}
{{- range $role, $args := $jobs }}
{{- $of := dict "root" $ "role" $role "args" $args "own" $values }}
{{- $spec := include "loom.job" $of }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- if eq $values.mode "hook" }}
  name: {{ include "loom.name" $ }}-{{ $role }}
  {{- else }}
  name: {{ include "loom.name" $ }}-{{ $role }}-{{ sha256sum $spec | trunc 8 }}  # a Job can't be changed, not even its pod's labels
  {{- end }}
  labels:
    {{- include "loom.labels" $of | nindent 4 }}
  annotations:
    {{- if eq $values.mode "hook" }}
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-weight: "-5"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
    {{- end }}
    {{- with $values.annotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- $spec | nindent 2 }}
{{- end }}

{{/* The specification of a role's Job. */}}
{{- define "loom.job" -}}
backoffLimit: 6
{{- $deadline := int64 .root.Values.jobs.deadlineSeconds }}
{{- if or (ne .role "migrate") (ne $deadline 900) }}
activeDeadlineSeconds: {{ $deadline }}
{{- end }}
podFailurePolicy:
  rules:
    - action: Ignore
      onPodConditions: [{type: DisruptionTarget, status: "True"}]
    - action: FailJob  # these exit codes of `loom` mean that another try fails as well
      onExitCodes: {containerName: {{ .role }}, operator: In, values: [1, 2, 9, 10, 11]}
template:
  metadata:
    labels:
      {{- include "loom.labels" . | nindent 6 }}
      {{- with .own.podLabels }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
    {{- with .own.podAnnotations }}
    annotations:
      {{- toYaml . | nindent 6 }}
    {{- end }}
  spec:
    {{- include "loom.task" . | nindent 4 }}
{{- end }}
