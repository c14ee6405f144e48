{{- define "spike.caPod" -}}
{{- $id := list . "ca" -}}
{{- $values := include "spike.componentValues" (list . "bootstrap") | fromJson -}}
metadata:
  labels:
    {{- merge (include "spike.selector" $id | fromYaml) $values.podLabels | toYaml | nindent 4 }}
  annotations: {{ toJson $values.podAnnotations }}
spec:
  serviceAccountName: {{ include "spike.name" $id }}
  automountServiceAccountToken: false
  restartPolicy: OnFailure
  {{- include "spike.podDefaults" . | nindent 2 }}
  {{- include "spike.scheduling" (list . "ca" $values) | trim | nindent 2 }}
  containers:
    - name: ca
      {{- include "spike.container" (list . $values) | nindent 6 }}
      args:
        - dev
        - create-ca
        - --server={{ include "spike.apiServer" . }}
        - --credentials=/run/spike/kubernetes
        - --namespace={{ .Release.Namespace }}
        - --secret={{ include "spike.caSecret" . }}
        - --config-map={{ include "spike.name" (list . "bundle") }}
        - --trust-domain={{ .Values.trustDomain }}
      volumeMounts:
        - {name: kubernetes, mountPath: /run/spike/kubernetes, readOnly: true}
        - {name: tmp, mountPath: /tmp}
  volumes:
    - {name: tmp, emptyDir: {}}
    - {{ include "spike.apiVolume" . | fromYaml | toJson }}
{{- end }}

{{- if eq .Values.identity.mode "selfSigned" }}
{{- $id := list . "ca" }}
{{- $bundle := include "spike.name" (list . "bundle") }}
{{- $secret := lookup "v1" "Secret" .Release.Namespace (include "spike.caSecret" .) }}
{{- $generated := not .Values.identity.selfSigned.existingSecret }}
{{- /* Earlier charts generated the CA while rendering. It stays in the release, so that a rollback finds it there. */}}
{{- $inRelease := and $generated (eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $secret) .Release.Name) }}
{{- if $inRelease }}
---
apiVersion: v1
kind: Secret
metadata:
  {{- include "spike.metadata" $id | nindent 2 }}
  annotations:
    helm.sh/resource-policy: keep
type: kubernetes.io/tls
immutable: true
data:
  {{- toYaml $secret.data | nindent 2 }}
{{- end }}
{{- if and $secret (or $inRelease (not $generated)) }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "spike.metadata" (list . "bundle") | nindent 2 }}
immutable: {{ $generated }}
data:
  ca.crt: {{ get $secret.data "tls.crt" | b64dec | quote }}
{{- else if and $generated (not (and $secret (lookup "v1" "ConfigMap" .Release.Namespace $bundle))) }}
{{- /* A Job creates the CA, because every rendering of a random one would differ. Its name has a hash because its pod is immutable. */}}
{{- $pod := include "spike.caPod" . }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "spike.metadata" $id | nindent 2 }}
automountServiceAccountToken: false
---
{{- $create := dict "apiGroups" (list "") "resources" (list "secrets" "configmaps") "verbs" (list "create") }}
{{- $get := merge (dict "resourceNames" (list (include "spike.caSecret" .) $bundle) "verbs" (list "get")) (omit $create "verbs") }}
{{ include "spike.apiAccess" (list . "ca" $create $get) }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "spike.name" $id }}-{{ sha256sum $pod | trunc 8 }}
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- include "spike.labels" $id | nindent 4 }}
spec:
  template:
    {{- $pod | nindent 4 }}
{{- end }}
{{- end }}
