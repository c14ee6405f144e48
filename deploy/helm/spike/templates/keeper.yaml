{{- define "spike.keeper" -}}
container:
  args: [keeper]
  ports:
    - {name: api, containerPort: 8443}
    - {name: health, containerPort: 8601}
  {{- include "spike.probes" . | nindent 2 }}
env:
  {{- include "spike.serverEnv" . | nindent 2 }}
  SPIKE_KEEPER_HEALTH_PORT: "0.0.0.0:8601"
{{- with include "spike.sealerPod" . | fromYaml }}
  {{- toYaml .env | nindent 2 }}
volumes: {{ toJson .volumes }}
{{- end }}
{{- end }}

{{- $id := list . "keeper" -}}
{{- $keeper := .Values.keeper -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "spike.metadata" $id | nindent 2 }}
spec:
  serviceName: {{ include "spike.name" $id }}-headless
  replicas: {{ $keeper.replicas }}
  # No Keeper is ready before bootstrap has reached all of them.
  podManagementPolicy: Parallel
  # A Keeper is ready only while it holds its shard, so a rolling update removes one shard at a time.
  # Without a spare Keeper, even that would leave fewer than the threshold.
  updateStrategy:
    {{- if gt (int $keeper.replicas) (int $keeper.threshold) }}
    type: RollingUpdate
    # Without a partition, a pod that is deleted during a stalled rollout can return with the old template.
    rollingUpdate: {partition: 0}
    {{- else }}
    type: OnDelete
    {{- end }}
  minReadySeconds: {{ $keeper.minReadySeconds }}
  selector:
    matchLabels:
      {{- include "spike.selector" $id | nindent 6 }}
  template:
    {{- include "spike.pod" (dict "root" . "role" "keeper" "own" (include "spike.keeper" .)) | nindent 4 }}
  {{- if include "spike.sealerKind" $keeper.sealer }}
  {{- include "spike.claimTemplates" $keeper.sealer | nindent 2 }}
  {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "spike.name" $id }}-headless
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- include "spike.labels" $id | nindent 4 }}
spec:
  clusterIP: None
  # An empty Keeper is not ready, and must be reachable to get its shard.
  publishNotReadyAddresses: true
  selector:
    {{- include "spike.selector" $id | nindent 4 }}
  ports:
    - {name: api, port: 8443, targetPort: api}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "spike.metadata" $id | nindent 2 }}
spec:
  minAvailable: {{ $keeper.threshold }}
  selector:
    matchLabels:
      {{- include "spike.selector" $id | nindent 6 }}
{{- with and .Values.networkPolicy.enabled (include "spike.sealerPod" . | fromYaml).egress }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "spike.metadata" (list $ "sealer") | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "spike.selector" $id | nindent 6 }}
  policyTypes: [Egress]
  egress: {{ toJson . }}
{{- end }}
