{{- range $role, $component := print (include "loom.components" .) (include "loom.workers" .) | fromYaml }}
{{- $of := dict "root" $ "role" $role }}
{{- $hasKeda := not (empty ($component.keda).enabled) }}
{{- $scaling := ternary $component.keda $component.autoscaling $hasKeda }}
{{- if gt (ternary $scaling.minReplicas $component.replicas $scaling.enabled | int) 1 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "loom.metadata" $of | nindent 2 }}
spec:
  maxUnavailable: {{ $component.maxUnavailable }}
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "loom.selector" $of | nindent 6 }}
{{- end }}
{{- if and $scaling.enabled (not $hasKeda) }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  {{- include "loom.metadata" $of | nindent 2 }}
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: {{ include "loom.name" $ }}-{{ $role }}
  minReplicas: {{ $scaling.minReplicas }}
  maxReplicas: {{ $scaling.maxReplicas }}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: {{ $scaling.targetCPU }}}
{{- end }}
{{- end }}
