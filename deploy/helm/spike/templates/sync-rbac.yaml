{{/* What the sync controller may do in a namespace that it copies secrets to. */}}
{{- define "spike.syncRules" -}}
- {apiGroups: [""], resources: [secrets], verbs: [get, list, watch, create, update, delete]}
- {apiGroups: [""], resources: [events], verbs: [create]}
{{- if .Values.sync.rollout }}
- {apiGroups: [apps], resources: [deployments, statefulsets, daemonsets], verbs: [list, patch]}
{{- end }}
{{- end }}

{{/* A role for the controller. Takes a dict: root, name, rules, namespace (none for a ClusterRole), and bind. */}}
{{- define "spike.syncRole" -}}
{{- $id := list .root "sync" -}}
{{- $kind := empty .namespace | ternary "ClusterRole" "Role" -}}
{{- $metadata := dict "name" .name "labels" (include "spike.labels" $id | fromYaml) -}}
{{- with .namespace }}{{ $_ := set $metadata "namespace" . }}{{ end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata:
  {{- toYaml $metadata | nindent 2 }}
rules:
  {{- .rules | nindent 2 }}
{{- if .bind }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata:
  {{- toYaml $metadata | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: {{ $kind }}, name: {{ .name }}}
subjects:
  - {kind: ServiceAccount, name: {{ include "spike.name" $id }}, namespace: {{ quote .root.Release.Namespace }}}
{{- end }}
{{- end }}

{{- define "spike.syncLeaseRules" -}}
- {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create]}
- {apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [{{ include "spike.name" (list . "sync") }}], verbs: [get, update, patch]}
{{- end }}

{{/* Values that were saved by an earlier chart lack sync.rbac. */}}
{{- define "spike.syncRbac" -}}
{{ .Values.sync.rbac | default "namespaced" }}
{{- end }}

{{/* The bound namespaces that cannot hold a Role, separated by spaces. None if Helm renders without a cluster. */}}
{{- define "spike.syncMissingNamespaces" -}}
{{- $missing := list -}}
{{- $connected := false -}}
{{- range keys .Values.sync.bindings | sortAlpha -}}
  {{- $namespace := lookup "v1" "Namespace" "" . -}}
  {{- if $namespace }}{{ $connected = true }}{{ end -}}
  {{- if or (not $namespace) $namespace.metadata.deletionTimestamp }}{{ $missing = append $missing . }}{{ end -}}
{{- end -}}
{{- /* "default" comes last, because Helm's user may not be allowed to read it. */ -}}
{{- if and $missing (or $connected (lookup "v1" "Namespace" "" .Release.Namespace) (lookup "v1" "Namespace" "" "default")) -}}
{{ join " " $missing }}
{{- end -}}
{{- end }}

{{- define "spike.syncNotes" -}}
{{- $id := list . "sync" -}}
{{- $rbac := include "spike.syncRbac" . -}}
{{- if .Values.sync.namespaceSelector }}

Do that for each tenant that a namespace's label spike.ist/tenant names:

  {{ if or .Values.pilot.enabled .Values.pilot.onDemand }}kubectl spike -n {{ .Release.Namespace }} --release {{ include "spike.prefix" . }}{{ else }}spike{{ end }} access grant {{ include "spike.spiffeId" $id }} tenants/TENANT/clusters/{{ .Values.sync.cluster }}/ --as reader
{{- end }}
{{- if or (eq $rbac "manual") (and .Values.sync.namespaceSelector (eq $rbac "namespaced")) }}

Give the sync controller access to each {{ if eq $rbac "namespaced" }}selected {{ end }}namespace:

  kubectl -n NAMESPACE create rolebinding {{ include "spike.qualifiedName" $id }} \
    --clusterrole {{ include "spike.qualifiedName" $id }} --serviceaccount {{ .Release.Namespace }}:{{ include "spike.name" $id }}
{{- end }}
{{- if eq $rbac "namespaced" }}
{{- with include "spike.syncMissingNamespaces" . }}

WARNING: These namespaces in sync.bindings do not exist, so the sync controller has no Role in them: {{ . }}
Upgrade the release after you create them, or set sync.rbac; see docs/guides/sync-controller.md#kubernetes-permissions.
{{- end }}
{{- end }}
{{- end }}

{{- if .Values.sync.enabled }}
{{- $name := include "spike.qualifiedName" (list . "sync") }}
{{- $rules := include "spike.syncRules" . }}
{{- $rbac := include "spike.syncRbac" . }}
{{- include "spike.syncRole" (dict "root" . "name" $name "namespace" .Release.Namespace "rules" (include "spike.syncLeaseRules" .) "bind" true) }}
{{- if eq $rbac "namespaced" }}
  {{- $missing := include "spike.syncMissingNamespaces" . | splitList " " }}
  {{- range keys .Values.sync.bindings | sortAlpha }}
    {{- if not (has . $missing) }}
      {{- include "spike.syncRole" (dict "root" $ "name" $name "namespace" . "rules" $rules "bind" true) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- if or .Values.sync.namespaceSelector (ne $rbac "namespaced") }}
  {{- include "spike.syncRole" (dict "root" . "name" $name "rules" $rules "bind" (eq $rbac "cluster")) }}
{{- end }}
{{- if .Values.sync.namespaceSelector }}
  {{- $rules := `- {apiGroups: [""], resources: [namespaces], verbs: [list, watch]}` }}
  {{- include "spike.syncRole" (dict "root" . "name" (print $name ".namespaces") "rules" $rules "bind" true) }}
{{- end }}
{{- end }}
