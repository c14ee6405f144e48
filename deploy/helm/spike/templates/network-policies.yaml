{{/* A selector of this release's pods in some roles. Takes (list $ ROLE...). */}}
{{- define "spike.podsOf" -}}
{{- $roles := dict "key" "app.kubernetes.io/component" "operator" "In" "values" (rest .) -}}
{{ dict "matchLabels" (include "spike.releaseSelector" (first .) | fromYaml) "matchExpressions" (list $roles) | toJson }}
{{- end }}

{{- define "spike.networkPolicy" -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "spike.metadata" . | nindent 2 }}
{{- end }}

{{- define "spike.podIdentityEgress" -}}
- to: [{ipBlock: {cidr: 169.254.170.23/32}}, {ipBlock: {cidr: "fd00:ec2::23/128"}}]
  ports: [{port: 80, protocol: TCP}]
{{- end }}

{{- /* A rule with no peers would allow every peer, so each list of peers is guarded by "with". */ -}}
{{- $policy := .Values.networkPolicy }}
{{- if $policy.enabled }}
{{- $nexus := include "spike.podsOf" (list . "nexus") }}
{{- $keeper := include "spike.podsOf" (list . "keeper") }}
{{- $clients := include "spike.podsOf" (list . "bootstrap" "pilot" "recover" "restore" "sync" "rotator" "test") }}
{{ include "spike.networkPolicy" (list . "default-deny") }}
spec:
  podSelector:
    matchLabels:
      {{- include "spike.releaseSelector" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  {{- with $policy.dns }}
  egress:
    - to: {{ toJson . }}
      {{- /* Policies see a pod's port, not its Service's, and OpenShift's DNS pods listen on 5353. */}}
      ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}, {port: 5353, protocol: UDP}, {port: 5353, protocol: TCP}]
  {{- end }}
---
{{ include "spike.networkPolicy" (list . "nexus") }}
spec:
  podSelector: {{ $nexus }}
  policyTypes: [Ingress, Egress]
  ingress:
    - from: [{podSelector: {{ $nexus }}}]
      ports: [{port: 8553}, {port: 8555}]
    - from: [{podSelector: {{ $clients }}}]
      ports: [{port: 8553}]
    {{- with concat ($policy.clients | default list) ($policy.extraClients | default list) }}
    - from: {{ tpl (toJson .) $ }}
      ports: [{port: 8553}{{ if $.Values.nexus.tokenListener }}, {port: 8200}{{ end }}]
    {{- end }}
    {{- with $policy.monitoring }}
    - from: {{ toJson . }}
      ports: [{port: 8600}]
    {{- end }}
  egress:
    - to: [{podSelector: {{ $nexus }}}]
      ports: [{port: 8553}, {port: 8555}]
    - to: [{podSelector: {{ $keeper }}}]
      ports: [{port: 8443}]
    {{- range $policy.egress.nexus }}
    - {{ toJson . }}
    {{- end }}
---
{{ include "spike.networkPolicy" (list . "keeper") }}
spec:
  podSelector: {{ $keeper }}
  policyTypes: [Ingress, Egress]
  ingress:
    - from: [{podSelector: {{ include "spike.podsOf" (list . "nexus" "bootstrap") }}}]
      ports: [{port: 8443}]
    {{- with $policy.monitoring }}
    - from: {{ toJson . }}
      ports: [{port: 8601}]
    {{- end }}
  {{- with $policy.egress.keeper }}
  egress: {{ toJson . }}
  {{- end }}
---
{{ include "spike.networkPolicy" (list . "clients") }}
spec:
  podSelector: {{ $clients }}
  policyTypes: [Egress]
  egress:
    - to: [{podSelector: {{ $nexus }}}]
      ports: [{port: 8553}]
{{- with $policy.eksPodIdentity }}
---
{{ include "spike.networkPolicy" (list $ "eks-pod-identity") }}
spec:
  podSelector: {{ include "spike.podsOf" (prepend . $) }}
  policyTypes: [Egress]
  egress:
    {{- include "spike.podIdentityEgress" $ | nindent 4 }}
{{- end }}
{{- if and .Values.recovery.enabled $policy.egress.nexus }}
---
{{ include "spike.networkPolicy" (list . "from-target") }}
spec:
  podSelector:
    matchLabels:
      {{- include "spike.selector" (list . "restore") | nindent 6 }}
      spike.ist/backup-target: "true"
  policyTypes: [Egress]
  egress:
    {{- toYaml $policy.egress.nexus | nindent 4 }}
    {{- if has "nexus" ($policy.eksPodIdentity | default list) }}
    {{- include "spike.podIdentityEgress" . | nindent 4 }}
    {{- end }}
{{- end }}
{{- if .Values.bootstrap.enabled }}
---
{{ include "spike.networkPolicy" (list . "bootstrap") }}
spec:
  podSelector: {{ include "spike.podsOf" (list . "bootstrap") }}
  policyTypes: [Egress]
  egress:
    - to: [{podSelector: {{ $keeper }}}]
      ports: [{port: 8443}]
{{- end }}
{{- if .Values.sync.enabled }}
---
{{ include "spike.networkPolicy" (list . "sync") }}
spec:
  podSelector: {{ include "spike.podsOf" (list . "sync") }}
  policyTypes: [Ingress, Egress]
  {{- with $policy.monitoring }}
  ingress:
    - from: {{ toJson . }}
      ports: [{port: 8602}]
  {{- end }}
  {{- with $policy.egress.sync }}
  egress: {{ toJson . }}
  {{- end }}
{{- end }}
{{- if (.Values.rotator).enabled }}
---
{{ include "spike.networkPolicy" (list . "rotator") }}
spec:
  podSelector: {{ include "spike.podsOf" (list . "rotator") }}
  policyTypes: [Ingress, Egress]
  {{- with $policy.monitoring }}
  ingress:
    - from: {{ toJson . }}
      ports: [{port: 8603}]
  {{- end }}
  {{- with $policy.egress.rotator }}
  egress: {{ toJson . }}
  {{- end }}
{{- end }}
{{- end }}
