{{- define "spike.rotator" -}}
container:
  args: [rotator]
  ports:
    - {name: health, containerPort: 8603}
  {{- include "spike.probes" . | nindent 2 }}
env:
  {{- include "spike.clientEnv" . | nindent 2 }}
  {{- include "spike.serverEnv" . | nindent 2 }}
  SPIKE_ROTATOR_TARGETS: /etc/spike/rotator/targets.yaml
  SPIKE_ROTATOR_HEALTH_PORT: "0.0.0.0:8603"
volumes:
  - {name: targets, mountPath: /etc/spike/rotator, readOnly: true, configMap: {name: {{ include "spike.name" (list . "rotator") }}}}
{{- end }}

{{- if (.Values.rotator).enabled }}
{{- $id := list . "rotator" }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "spike.metadata" $id | nindent 2 }}
data:
  targets.yaml: {{ dict "targets" .Values.rotator.targets | toYaml | quote }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "spike.metadata" $id | nindent 2 }}
spec:
  replicas: {{ .Values.rotator.replicas }}
  # A surge pod may have no node or zone left under the spread constraints.
  strategy:
    rollingUpdate: {maxSurge: 0, maxUnavailable: 1}
  selector:
    matchLabels:
      {{- include "spike.selector" $id | nindent 6 }}
  template:
    {{- include "spike.pod" (dict "root" . "role" "rotator" "own" (include "spike.rotator" .)) | nindent 4 }}
{{- end }}
