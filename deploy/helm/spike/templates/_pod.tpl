{{/*
The pod template of every role. Takes a dict:
  root, role  $ and a key of "spike.roles"
  own         YAML with what is specific to the role:
                container, spec              more fields of the main container and of the pod
                labels, resources            more labels, and resources instead of the component's
                env                          a map from each variable to its value, or to its valueFrom
                volumes                      a list of volumes, each with a mountPath
                wait                         the command of an init container, which also gets SPIKE_ADDR
*/}}
{{- define "spike.pod" -}}
{{- $ := .root -}}
{{- $role := .role -}}
{{- $id := list $ $role -}}
{{- $own := fromYaml .own -}}
{{- with $own.Error }}{{ fail . }}{{ end -}}
{{- $key := (get (include "spike.roles" $ | fromYaml) $role).values -}}
{{- $values := include "spike.componentValues" (list $ $key) | fromJson -}}
{{- with $own.resources }}{{ $_ := set $values "resources" . }}{{ end -}}
{{- $identity := include "spike.identity" $id | fromYaml -}}
{{- $env := merge $own.env $identity.env (include "spike.trustRoots" $ | fromYaml) -}}
{{- $volumes := concat ($own.volumes | default list) $identity.volumes (list (dict "name" "tmp" "mountPath" "/tmp" "emptyDir" dict)) -}}
{{- $common := include "spike.container" (list $ $values) -}}
metadata:
  labels:
    {{- merge (include "spike.selector" $id | fromYaml) ($own.labels | default dict) $values.podLabels | toYaml | nindent 4 }}
  annotations:
    {{- merge (dict "kubectl.kubernetes.io/default-container" $role) $values.podAnnotations | toYaml | nindent 4 }}
spec:
  serviceAccountName: {{ include "spike.name" $id }}
  automountServiceAccountToken: {{ eq $role "sync" }}
  {{- include "spike.podDefaults" $ | nindent 2 }}
  {{- with $own.spec }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
  {{- include "spike.scheduling" (list $ $role $values) | trim | nindent 2 }}
  {{- if or $identity.issue $own.wait $values.extraInitContainers }}
  initContainers:
    {{- with $identity.issue }}
    - name: issue-svid
      {{- $common | nindent 6 }}
      args: {{ toJson . }}
      {{- include "spike.issuerMounts" $ | nindent 6 }}
    {{- if not (has $role (list "bootstrap" "test" "recover" "restore")) }}
    - name: renew-svid
      {{- include "spike.renewal" $id | nindent 6 }}
      args: {{ toJson . }}
      {{- include "spike.issuerMounts" $ | nindent 6 }}
    {{- end }}
    {{- end }}
    {{- with $own.wait }}
    - name: wait
      {{- $common | nindent 6 }}
      command:
        {{- toYaml . | nindent 8 }}
      env:
        - {name: SPIKE_ADDR, valueFrom: {{ toJson $env.SPIKE_ADDR }}}
    {{- end }}
    {{- with $values.extraInitContainers }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- end }}
  containers:
    - name: {{ $role }}
      {{- $common | nindent 6 }}
      {{- toYaml $own.container | nindent 6 }}
      env:
        {{- range $name, $value := $env }}
        - name: {{ $name }}
          {{ if kindIs "map" $value }}valueFrom: {{ toJson $value }}{{ else }}value: {{ quote $value }}{{ end }}
        {{- end }}
        {{- range $values.extraEnv }}
        {{- if hasKey $env .name }}
          {{- fail (printf "%s.extraEnv sets %s, which the chart sets. Remove it and use the chart's value for that setting; see values.yaml." $key .name) }}
        {{- end }}
        - {{ toJson . }}
        {{- end }}
      volumeMounts:
        {{- range $volumes }}
        {{- if .mountPath }}
        - {{ pick . "name" "mountPath" "readOnly" | toJson }}
        {{- end }}
        {{- end }}
        {{- range $values.extraVolumeMounts }}
        - {{ toJson . }}
        {{- end }}
  volumes:
    {{- range concat $volumes ($values.extraVolumes | default list) }}
    {{- /* A volume without a source comes from a volumeClaimTemplate. */}}
    {{- if omit . "name" "mountPath" "readOnly" }}
    - {{ omit . "mountPath" "readOnly" | toJson }}
    {{- end }}
    {{- end }}
{{- end }}

{{/* A component's values with the settings for all pods, as JSON. Takes (list $ KEY). */}}
{{- define "spike.componentValues" -}}
{{- $ := first . -}}
{{- $values := deepCopy (get $.Values (last .)) -}}
{{- range list "priorityClassName" "runtimeClassName" "nodeSelector" "tolerations" "affinity" "podLabels" "podAnnotations" -}}
  {{- if not (hasKey $values .) }}{{ $_ := set $values . (get $.Values .) }}{{ end -}}
{{- end -}}
{{ toJson $values }}
{{- end }}

{{- define "spike.podDefaults" -}}
enableServiceLinks: false
securityContext:
  {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Init containers get the main container's resources, which keeps the pod's QoS class and adds nothing to its total. */}}
{{- define "spike.container" -}}
image: {{ include "spike.image" (first .) | quote }}
imagePullPolicy: {{ (first .).Values.image.pullPolicy }}
resources: {{ toJson (last .).resources }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end }}

{{/* Takes (list $ ROLE VALUES). */}}
{{- define "spike.scheduling" -}}
{{- $ := index . 0 -}}
{{- $role := index . 1 -}}
{{- $values := index . 2 -}}
{{- if $.Values.tenancy.soleTenantNodes }}
  {{- $tenant := $.Values.tenancy.tenant }}
  {{- $key := $.Values.tenancy.nodeKey }}
  {{- $_ := set $values "tolerations" (append $values.tolerations (dict "key" $key "operator" "Equal" "value" $tenant "effect" "NoSchedule")) }}
  {{- /* Terms are alternatives, so each of them must require the label. */}}
  {{- $terms := dig "nodeAffinity" "requiredDuringSchedulingIgnoredDuringExecution" "nodeSelectorTerms" list $values.affinity | default (list dict) }}
  {{- range $terms }}
    {{- $_ := set . "matchExpressions" (append (.matchExpressions | default list) (dict "key" $key "operator" "In" "values" (list $tenant))) }}
  {{- end }}
  {{- $_ := mergeOverwrite $values.affinity (dict "nodeAffinity" (dict "requiredDuringSchedulingIgnoredDuringExecution" (dict "nodeSelectorTerms" $terms))) }}
{{- end }}
{{- if and $.Values.priorityClass.create (not $values.priorityClassName) }}
  {{- $_ := set $values "priorityClassName" (include "spike.qualifiedName" (list $ "priority")) }}
{{- end }}
{{- range $field := list "priorityClassName" "runtimeClassName" "nodeSelector" "tolerations" "affinity" }}
{{- with get $values $field }}
{{ $field }}: {{ toJson . }}
{{- end }}
{{- end }}
{{- if and $values.replicas (without (values $.Values.spread) "none") }}
topologySpreadConstraints:
  {{- range $level, $mode := $.Values.spread }}
  {{- if ne $mode "none" }}
  - topologyKey: {{ eq $level "zones" | ternary "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
    maxSkew: 1
    whenUnsatisfiable: {{ eq $mode "required" | ternary "DoNotSchedule" "ScheduleAnyway" }}
    {{- if eq $mode "required" }}
    {{- /* With fewer domains than this, each gets at most one pod. It is a constant, so that scaling restarts no pod. */}}
    minDomains: {{ eq $level "zones" | ternary 3 100000 }}
    {{- end }}
    nodeTaintsPolicy: Honor
    labelSelector:
      matchLabels:
        {{- include "spike.selector" (list $ $role) | nindent 8 }}
  {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Liveness is a TCP check: a sealed node or an empty Keeper is not ready, but restarting it would not help. */}}
{{- define "spike.probes" -}}
startupProbe: {tcpSocket: {port: health}, periodSeconds: 2, failureThreshold: 300, terminationGracePeriodSeconds: 60}
livenessProbe: {tcpSocket: {port: health}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6, terminationGracePeriodSeconds: 60}
readinessProbe: {httpGet: {path: /ready, port: health}, periodSeconds: 2, timeoutSeconds: 3, failureThreshold: 3}
{{- end }}

{{/* The variables that Nexus and Bootstrap must agree on. */}}
{{- define "spike.shardEnv" -}}
SPIKE_NEXUS_KEEPER_PEERS: {{ include "spike.urls" (list . "keeper") }}
SPIKE_NEXUS_SHAMIR_SHARES: "{{ .Values.keeper.replicas }}"
SPIKE_NEXUS_SHAMIR_THRESHOLD: "{{ .Values.keeper.threshold }}"
{{- end }}

{{- define "spike.serverEnv" -}}
SPIKE_SYSTEM_LOG_LEVEL: {{ .Values.log.level }}
SPIKE_SYSTEM_LOG_FORMAT: {{ .Values.log.format }}
SPIKE_SPIFFE_SOURCE_TIMEOUT: 5m
{{- end }}

{{/* The pods' own addresses, because the Service omits sealed and uninitialized nodes. */}}
{{- define "spike.clientEnv" -}}
SPIKE_ADDR: {configMapKeyRef: {name: {{ include "spike.name" (list . "members") }}, key: addresses}}
HOME: /tmp
{{- end }}

{{/* Takes the values with size and storageClass. */}}
{{- define "spike.claimTemplates" -}}
volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      {{- with .storageClass }}
      storageClassName: {{ quote . }}
      {{- end }}
      resources:
        requests: {storage: {{ quote .size }}}
{{- end }}
