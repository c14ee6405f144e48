{{- define "spike.sync" -}}
container:
  args: [sync]
  ports:
    - {name: health, containerPort: 8602}
  {{- include "spike.probes" . | nindent 2 }}
env:
  {{- include "spike.clientEnv" . | nindent 2 }}
  {{- include "spike.serverEnv" . | nindent 2 }}
  {{- $bindings := list }}
  {{- range $namespace, $tenant := .Values.sync.bindings }}
    {{- $bindings = append $bindings (printf "%s=%s" $namespace $tenant) }}
  {{- end }}
  {{- with $bindings }}
  SPIKE_SYNC_BINDINGS: {{ join "," . | quote }}
  {{- end }}
  {{- with .Values.sync.namespaceSelector }}
  SPIKE_SYNC_NAMESPACE_SELECTOR: {{ quote . }}
  {{- end }}
  SPIKE_SYNC_CLUSTER: {{ quote .Values.sync.cluster }}
  SPIKE_SYNC_ROLLOUT: "{{ .Values.sync.rollout }}"
  SPIKE_SYNC_METADATA_KEYS: {{ join "," .Values.sync.metadataKeys | quote }}
  SPIKE_SYNC_HEALTH_PORT: "0.0.0.0:8602"
  SPIKE_SYNC_LEASE: {{ include "spike.name" (list . "sync") }}
  SPIKE_SYNC_NAMESPACE: {fieldRef: {fieldPath: metadata.namespace}}
  SPIKE_SYNC_IDENTITY: {fieldRef: {fieldPath: metadata.name}}
{{- end }}

{{- if .Values.sync.enabled }}
{{- $id := list . "sync" }}
{{- $name := include "spike.name" $id }}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "spike.metadata" $id | nindent 2 }}
spec:
  replicas: {{ .Values.sync.replicas }}
  # A surge pod may have no node or zone left under the spread constraints.
  strategy:
    rollingUpdate: {maxSurge: 0, maxUnavailable: 1}
  selector:
    matchLabels:
      {{- include "spike.selector" $id | nindent 6 }}
  template:
    {{- include "spike.pod" (dict "root" . "role" "sync" "own" (include "spike.sync" .)) | nindent 4 }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "spike.metadata" $id | nindent 2 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "spike.selector" $id | nindent 6 }}
{{- end }}
