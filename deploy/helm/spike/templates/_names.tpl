{{/* Templates that concern one role take (list $ ROLE). The others take $. */}}

{{- define "spike.prefix" -}}
{{ .Values.fullnameOverride | default .Release.Name }}
{{- end }}

{{- define "spike.name" -}}
{{ include "spike.prefix" (first .) }}-{{ last . }}
{{- end }}

{{/* For objects outside the release's namespace, where releases of the same name would collide. */}}
{{- define "spike.qualifiedName" -}}
{{ (first .).Release.Namespace }}.{{ include "spike.name" . }}
{{- end }}

{{- define "spike.releaseSelector" -}}
app.kubernetes.io/name: spike
app.kubernetes.io/instance: {{ include "spike.prefix" . | quote }}
{{- end }}

{{- define "spike.selector" -}}
{{ include "spike.releaseSelector" (first .) }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{- define "spike.labels" -}}
{{- $ := first . -}}
{{ include "spike.selector" . }}
app.kubernetes.io/version: {{ $.Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ $.Release.Service }}
helm.sh/chart: {{ printf "%s-%s" $.Chart.Name $.Chart.Version | replace "+" "_" }}
{{- end }}

{{/* Ends within the labels, so that a caller can add more. */}}
{{- define "spike.metadata" -}}
name: {{ include "spike.name" . }}
namespace: {{ (first .).Release.Namespace | quote }}
labels:
  {{- include "spike.labels" . | nindent 2 }}
{{- end }}

{{/* The enabled roles as YAML. Each has the path of its SPIFFE ID, and the key of its values. */}}
{{- define "spike.roles" -}}
nexus: {path: nexus, values: nexus}
keeper: {path: keeper, values: keeper}
test: {path: pilot/role/auditor, values: pilot}
{{- if .Values.bootstrap.enabled }}
bootstrap: {path: bootstrap, values: bootstrap}
{{- end }}
{{- if or .Values.pilot.enabled .Values.pilot.onDemand }}
pilot: {path: pilot/role/superuser, values: pilot}
{{- end }}
{{- if .Values.recovery.enabled }}
recover: {path: pilot/role/recover, values: recovery}
restore: {path: pilot/role/restore, values: recovery}
{{- end }}
{{- if .Values.sync.enabled }}
sync: {path: sync, values: sync}
{{- end }}
{{- if (.Values.rotator).enabled }}
rotator: {path: rotator, values: rotator}
{{- end }}
{{- end }}

{{/*
"true" or "false". An installed release keeps its IDs, and a new one gets its own unless it creates its own CA.
The result replaces "auto" in the values, so that the cluster is asked only once. Charts up to 0.3.0 have neither
the value nor the annotation.
*/}}
{{- define "spike.perNamespace" -}}
{{- $identity := .Values.identity }}
{{- if not (kindIs "bool" $identity.perNamespace) }}
  {{- $nexus := include "spike.name" (list . "nexus") }}
  {{- $installed := lookup "apps/v1" "StatefulSet" .Release.Namespace $nexus }}
  {{- $own := or (ne $identity.mode "selfSigned") (not (empty $identity.selfSigned.existingSecret)) }}
  {{- if $installed }}
    {{- $own = eq (dig "metadata" "annotations" "spike.ist/identity.perNamespace" "false" $installed) "true" }}
  {{- else if $own }}
    {{- $choice := "so set identity.perNamespace: to true for a new release, and otherwise to the value that it was installed with. Before chart 0.5.0, the default was false." }}
    {{- /* A cluster returns a list even if it has no items. */}}
    {{- if not (lookup "apps/v1" "StatefulSet" .Release.Namespace "") }}
      {{- fail (print "The SPIFFE IDs of a release cannot change. Without a cluster, as under Argo CD, the chart cannot see whether this one exists, " $choice) }}
    {{- else if or .Release.IsUpgrade (lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-0" $nexus)) }}
      {{- fail (print "This release may have data, but no StatefulSet shows which SPIFFE IDs it had, " $choice) }}
    {{- else if not .Values.bootstrap.enabled }}
      {{- fail "Without a bootstrap, this release gets its data from a backup, whose policies and clients expect the original's SPIFFE IDs, so set identity.perNamespace: to the original's value, or to true for a rehearsal. Before chart 0.5.0, the default was false." }}
    {{- end }}
  {{- end }}
  {{- $_ := set $identity "perNamespace" $own }}
{{- end }}
{{- $identity.perNamespace }}
{{- end }}

{{/* What precedes /spike in the paths of this release's SPIFFE IDs. The namespace is first, so that the IDs are no tenant's workloads in another release. */}}
{{- define "spike.idPrefix" -}}
{{ if eq (include "spike.perNamespace" .) "true" }}/release/{{ .Release.Namespace }}{{ end }}{{ with .Values.tenancy.tenant }}/tenant/{{ . }}{{ end }}
{{- end }}

{{- define "spike.spiffeId" -}}
{{- $ := first . -}}
{{- $role := get (include "spike.roles" $ | fromYaml) (last .) -}}
spiffe://{{ $.Values.trustDomain }}{{ include "spike.idPrefix" $ }}/spike/{{ $role.path }}
{{- end }}

{{- define "spike.svidSecret" -}}
{{ get (first .).Values.identity.files.secrets (last .) | default (printf "%s-svid" (include "spike.name" .)) }}
{{- end }}

{{- define "spike.caSecret" -}}
{{ .Values.identity.selfSigned.existingSecret | default (include "spike.name" (list . "ca")) }}
{{- end }}

{{- define "spike.image" -}}
{{- with .Values.image -}}
{{ .repository }}{{ if .digest }}@{{ .digest }}{{ else }}:{{ toString .tag | default $.Chart.AppVersion }}{{ end }}
{{- end }}
{{- end }}

{{/* A hash instead of a random UUID, so that every rendering gives the same result. */}}
{{- define "spike.clusterId" -}}
{{- $hash := printf "%s/%s" .Release.Namespace (include "spike.prefix" .) | sha256sum -}}
{{ .Values.clusterId | default (regexReplaceAll "^(.{8})(.{4})(.{3})(.{3})(.{12}).*" $hash "${1}-${2}-8${3}-8${4}-${5}") }}
{{- end }}

{{/* The values that old and new pods must agree on during a rollout, as YAML. */}}
{{- define "spike.immutableValues" -}}
clusterId: {{ include "spike.clusterId" . | quote }}
trustDomain: {{ quote .Values.trustDomain }}
identity.mode: {{ quote .Values.identity.mode }}
identity.perNamespace: {{ include "spike.perNamespace" . | quote }}
identity.selfSigned.existingSecret: {{ quote .Values.identity.selfSigned.existingSecret }}
tenancy.mode: {{ quote .Values.tenancy.mode }}
tenancy.tenant: {{ quote .Values.tenancy.tenant }}
keeper.replicas: {{ quote .Values.keeper.replicas }}
keeper.threshold: {{ quote .Values.keeper.threshold }}
{{- end }}

{{/* The host names of the Nexus or Keeper pods, separated by spaces. */}}
{{- define "spike.hosts" -}}
{{- $ := first . -}}
{{- $name := include "spike.name" . -}}
{{- range $i := until (int (get $.Values (last .)).replicas) -}}
{{ if $i }} {{ end }}{{ $name }}-{{ $i }}.{{ $name }}-headless.{{ $.Release.Namespace }}.svc.{{ $.Values.clusterDomain }}
{{- end }}
{{- end }}

{{/* Their URLs, separated by commas. */}}
{{- define "spike.urls" -}}
{{- $port := get (dict "nexus" 8553 "keeper" 8443) (last .) -}}
{{- range $i, $host := include "spike.hosts" . | splitList " " -}}
{{ if $i }},{{ end }}https://{{ $host }}:{{ $port }}
{{- end }}
{{- end }}

{{/* A pod's entry in SPIKE_NEXUS_MEMBERS. Takes (list $ POD). */}}
{{- define "spike.member" -}}
{{- $ := first . -}}
{{- $host := printf "%s.%s-headless.%s.svc.%s" (last .) (include "spike.name" (list $ "nexus")) $.Release.Namespace $.Values.clusterDomain -}}
{{ last . }}@{{ $host }}:8555=https://{{ $host }}:8553
{{- end }}

{{/* The DNS names of the Nexus certificate, as a JSON array. Only Vault clients verify them. */}}
{{- define "spike.dnsNames" -}}
{{- $name := include "spike.name" (list . "nexus") -}}
{{- $svc := printf "%s.%s.svc" $name .Release.Namespace -}}
{{- $names := list $name (trimSuffix ".svc" $svc) $svc (printf "%s.%s" $svc .Values.clusterDomain) -}}
{{ concat $names .Values.nexus.dnsNames | uniq | toJson }}
{{- end }}
