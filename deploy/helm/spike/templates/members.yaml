{{- $name := include "spike.name" (list . "nexus") }}
{{- $members := list }}
{{- range until (int .Values.nexus.replicas) }}
  {{- $members = append $members (include "spike.member" (list $ (printf "%s-%d" $name .))) }}
{{- end }}
{{- /* Everything that depends on nexus.replicas. A container reads it when it starts, so scaling changes no pod template. */}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "spike.metadata" (list . "members") | nindent 2 }}
data:
  members: {{ join "," $members }}
  addresses: {{ include "spike.urls" (list . "nexus") }}
---
{{ include "spike.apiAccess" (list . "nexus" (dict "apiGroups" (list "apps") "resources" (list "statefulsets") "resourceNames" (list $name) "verbs" (list "get"))) }}
