{{- /* New keys at the first installation, the same ones afterwards. Only the workers' key is added if it is needed and missing. */}}
{{- if .Values.auth.create }}
{{- $scopes := dict "service-key" "read,serve:*" "key" "read,start,send,work,operate,admin,decide:*" "worker-key" "read,work:*" }}
{{- $names := dict "service-key" "services" "key" "operator" "worker-key" "workers" }}
{{- $data := dict }}
{{- range $key, $value := (lookup "v1" "Secret" .Release.Namespace (include "loom.keys" .)).data }}
{{- $_ := set $data $key (b64dec $value) }}
{{- end }}
{{- $isNew := empty $data }}
{{- range $key, $scope := $scopes }}
{{- if or $isNew (and $.Values.workers (eq $key "worker-key") (not (hasKey $data $key))) }}
{{- $text := include "loom.newKey" $ }}
{{- $line := include "loom.keyLine" (list $text (get $names $key) (list $scope)) }}
{{- $_ := set $data $key $text }}
{{- $_ := set $data "keys" (printf "%s\n" (printf "%s\n%s" (get $data "keys" | trim) $line | trim)) }}
{{- end }}
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  {{- include "loom.metadata" (dict "root" . "role" "keys") | nindent 2 }}
data:
  {{- range $key, $text := $data }}
  {{ $key }}: {{ b64enc $text | quote }}
  {{- end }}
{{- end }}
