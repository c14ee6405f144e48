{{- define "spike.nexus" -}}
{{- $backup := .Values.backup -}}
{{- $archive := (.Values.audit).archive | default dict -}}
spec:
  # A pod that is scaled away keeps voting until the leader has removed it. Any other pod stops within a minute.
  terminationGracePeriodSeconds: {{ .Values.nexus.removalTimeoutSeconds | default 3600 | int }}
container:
  args: [nexus]
  ports:
    - {name: api, containerPort: 8553}
    - {name: raft, containerPort: 8555}
    - {name: health, containerPort: 8600}
    {{- if .Values.nexus.tokenListener }}
    - {name: token, containerPort: 8200}
    {{- end }}
  {{- include "spike.probes" . | nindent 2 }}
  # Keep serving until every proxy has removed this pod from the Service.
  lifecycle: {preStop: {exec: {command: [sleep, "5"]}}}
env:
  {{- include "spike.serverEnv" . | nindent 2 }}
  {{- include "spike.shardEnv" . | nindent 2 }}
  # Variables are sorted, so these two are defined before they are expanded.
  NEXUS_MEMBERS: {configMapKeyRef: {name: {{ include "spike.name" (list . "members") }}, key: members}}
  POD_NAME: {fieldRef: {fieldPath: metadata.name}}
  # With its own entry, a member can still restart after a failed upgrade has shortened the list.
  SPIKE_NEXUS_MEMBERS: $(NEXUS_MEMBERS),{{ include "spike.member" (list . "$(POD_NAME)") }}
  SPIKE_NEXUS_STATEFULSET: {{ include "spike.apiServer" . }}/apis/apps/v1/namespaces/{{ .Release.Namespace }}/statefulsets/{{ include "spike.name" (list . "nexus") }}
  SPIKE_NEXUS_KUBERNETES_CREDENTIALS: /run/spike/kubernetes
  SPIKE_NEXUS_NODE: {fieldRef: {fieldPath: metadata.name}}
  SPIKE_NEXUS_CLUSTER: {{ include "spike.clusterId" . }}
  # A subdirectory, because the volume's root belongs to another user and may contain lost+found.
  SPIKE_NEXUS_DATA_DIR: /data/nexus
  SPIKE_NEXUS_AUTO_CREATE_TENANTS: "{{ .Values.nexus.autoCreateTenants }}"
  SPIKE_NEXUS_HEALTH_PORT: "0.0.0.0:8600"
  # Empty unless Kubernetes copies the node's topology labels to its pods.
  SPIKE_NEXUS_ZONE: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
  {{- if .Values.nexus.upgradeHold }}
  SPIKE_UPGRADE_HOLD: "true"
  {{- end }}
  {{- $accepted := .Values.nexus.acceptedProblems | default list }}
  {{- /* The scheduler puts at most a third of the replicas, rounded up, in one zone. */}}
  {{- $keepersLeft := sub .Values.keeper.replicas (div (add .Values.keeper.replicas 2) 3) }}
  {{- if and (eq .Values.spread.zones "required") (ge $keepersLeft (int64 .Values.keeper.threshold)) }}
    {{- $accepted = append $accepted "zones-not-checked" }}
  {{- end }}
  {{- with $accepted }}
  SPIKE_ACCEPTED_PROBLEMS: {{ uniq . | join "," | quote }}
  {{- end }}
  {{- with .Values.nexus.leaderZone }}
  SPIKE_NEXUS_LEADER_ZONE: {{ quote . }}
  {{- end }}
  {{- if .Values.nexus.tokenListener }}
  SPIKE_NEXUS_VAULT_PORT: "0.0.0.0:8200"
  {{- include "spike.endpointEnv" . | nindent 2 }}
  {{- end }}
  {{- include "spike.targetEnv" . | nindent 2 }}
  {{- if include "spike.target" . }}
  SPIKE_NEXUS_BACKUP_INTERVAL: {{ $backup.interval }}
  SPIKE_NEXUS_BACKUP_KEEP: "{{ $backup.keep }}"
  {{- if $backup.continuous }}
  SPIKE_BACKUP_CONTINUOUS: "true"
  {{- end }}
  {{- end }}
  # Nexus applies it only when it bootstraps a cluster, so an upgrade deletes no records.
  SPIKE_NEXUS_AUDIT_SIZE_LIMIT: {{ include "spike.auditSizeLimit" . | quote }}
  {{- if or $archive.url $archive.existingClaim }}
  SPIKE_NEXUS_AUDIT_ARCHIVE: {{ $archive.url | default "/audit-archive" | quote }}
  {{- end }}
volumes:
  - {name: data, mountPath: /data{{ if not .Values.nexus.persistence.enabled }}, emptyDir: {}{{ end }}}
  - mountPath: /run/spike/kubernetes
    readOnly: true
    {{- include "spike.apiVolume" . | nindent 4 }}
  {{- include "spike.endpointVolumes" . | nindent 2 }}
  {{- include "spike.targetVolumes" . | nindent 2 }}
  {{- with $archive.existingClaim }}
  - {name: audit-archive, mountPath: /audit-archive, persistentVolumeClaim: {claimName: {{ quote . }}}}
  {{- end }}
{{- end }}

{{- $id := list . "nexus" -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "spike.metadata" $id | nindent 2 }}
  annotations:
    # Raft membership follows this, and not spec.replicas, so "kubectl scale" only stops and starts pods.
    spike.ist/nexus-replicas: "{{ .Values.nexus.replicas }}"
    # The next upgrade is validated against these.
    {{- range $key, $value := include "spike.immutableValues" . | fromYaml }}
    spike.ist/{{ $key }}: {{ quote $value }}
    {{- end }}
spec:
  serviceName: {{ include "spike.name" $id }}-headless
  replicas: {{ .Values.nexus.replicas }}
  # No pod is ready before a quorum has started.
  podManagementPolicy: Parallel
  minReadySeconds: {{ .Values.nexus.minReadySeconds }}
  selector:
    matchLabels:
      {{- include "spike.selector" $id | nindent 6 }}
  template:
    {{- include "spike.pod" (dict "root" . "role" "nexus" "own" (include "spike.nexus" .)) | nindent 4 }}
  {{- if .Values.nexus.persistence.enabled }}
  {{- include "spike.claimTemplates" .Values.nexus.persistence | nindent 2 }}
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
  # Elections, bootstrap and restores must reach pods that are not ready.
  publishNotReadyAddresses: true
  selector:
    {{- include "spike.selector" $id | nindent 4 }}
  ports:
    - {name: api, port: 8553, targetPort: api}
    - {name: raft, port: 8555, targetPort: raft}
---
apiVersion: v1
kind: Service
metadata:
  {{- include "spike.metadata" $id | nindent 2 }}
  {{- with .Values.nexus.service.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  type: {{ .Values.nexus.service.type }}
  selector:
    {{- include "spike.selector" $id | nindent 4 }}
  ports:
    - {name: api, port: 8553, targetPort: api}
    {{- if .Values.nexus.tokenListener }}
    - {name: token, port: 8200, targetPort: token}
    {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "spike.metadata" $id | nindent 2 }}
spec:
  minAvailable: {{ div .Values.nexus.replicas 2 | add1 }}
  selector:
    matchLabels:
      {{- include "spike.selector" $id | nindent 6 }}
