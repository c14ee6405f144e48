{{/* For the pods that call the Kubernetes API: Nexus reads its StatefulSet, and a Job creates the self-signed CA. */}}

{{- define "spike.apiServer" -}}
https://kubernetes.default.svc
{{- end }}

{{/* Only the main container mounts it. The kubelet does not renew the token of a terminating pod, so it lasts a day. */}}
{{- define "spike.apiVolume" -}}
name: kubernetes
projected:
  defaultMode: 0440
  sources:
    - serviceAccountToken: {path: token, expirationSeconds: 86400}
    - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
{{- end }}

{{/* The egress rules for the API server, as a JSON array. */}}
{{- define "spike.apiEgress" -}}
{{ .Values.networkPolicy.egress.apiServer | default .Values.networkPolicy.egress.sync | default (fromYamlArray "[{ports: [{port: 443}, {port: 6443}]}]") | toJson }}
{{- end }}

{{/* A Role with these rules, its binding and a network policy. Takes (list $ ROLE RULE...). */}}
{{- define "spike.apiAccess" -}}
{{- $ := first . -}}
{{- $id := slice . 0 2 -}}
{{- $name := include "spike.name" $id -}}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- include "spike.metadata" $id | nindent 2 }}
rules: {{ slice . 2 | toJson }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- include "spike.metadata" $id | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote $.Release.Namespace }}}
{{- if $.Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-api-server
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "spike.labels" $id | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "spike.selector" $id | nindent 6 }}
  policyTypes: [Egress]
  egress: {{ include "spike.apiEgress" $ }}
{{- end }}
{{- end }}
