{{/* Not empty if the ClusterSPIFFEIDs have no class, and the values do not confirm that. */}}
{{- define "spike.spireClassProblem" -}}
{{- $ids := .Values.identity.spire.clusterSPIFFEIDs -}}
{{- if and (eq .Values.identity.mode "spire") $ids.enabled (not $ids.className) (not $ids.classless) -}}
identity.spire.clusterSPIFFEIDs.className is not set, and SPIRE's Helm chart ignores ClusterSPIFFEIDs without a class. Set it to the class of your SPIRE Controller Manager, which is NAMESPACE-RELEASE with that chart. If yours handles objects without a class, set identity.spire.clusterSPIFFEIDs.classless to true.
{{- end -}}
{{- end }}

{{- define "spike.spireClassNotes" -}}
{{- with include "spike.spireClassProblem" . }}

WARNING: {{ wrap 120 . }}
{{- end }}
{{- end }}

{{- $identity := .Values.identity }}
{{- if and $identity.spire.clusterSPIFFEIDs.className $identity.spire.clusterSPIFFEIDs.classless }}
  {{- fail "identity.spire.clusterSPIFFEIDs has both a className and classless. Remove one of them." }}
{{- end }}
{{- /*
A manager that handles objects without a class works with these values. So only a new release fails, and only if every
ClusterSPIFFEID in the cluster has a class, as with SPIRE's chart.
*/}}
{{- $classProblem := include "spike.spireClassProblem" . }}
{{- if and $classProblem .Release.IsInstall (.Capabilities.APIVersions.Has "spire.spiffe.io/v1alpha1") }}
  {{- $classes := list }}
  {{- range (lookup "spire.spiffe.io/v1alpha1" "ClusterSPIFFEID" "" "").items }}
    {{- $classes = append $classes (dig "spec" "className" "" .) }}
  {{- end }}
  {{- if and $classes (not (has "" $classes)) }}
    {{- fail (printf "%s Classes in use: %s." $classProblem (uniq $classes | sortAlpha | join ", ")) }}
  {{- end }}
{{- end }}
{{- range $role, $about := include "spike.roles" . | fromYaml }}
{{- $id := list $ $role }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "spike.metadata" $id | nindent 2 }}
  {{- with merge dict ((get $.Values $about.values).serviceAccountAnnotations | default dict) (include "spike.sealerAnnotations" $id | fromYaml) (include "spike.targetAnnotations" $id | fromYaml) }}
  annotations: {{ toJson . }}
  {{- end }}
automountServiceAccountToken: false
{{- if and (eq $identity.mode "spire") $identity.spire.clusterSPIFFEIDs.enabled }}
---
apiVersion: spire.spiffe.io/v1alpha1
kind: ClusterSPIFFEID
metadata:
  name: {{ include "spike.qualifiedName" $id }}
  labels:
    {{- include "spike.labels" $id | nindent 4 }}
spec:
  {{- with $identity.spire.clusterSPIFFEIDs.className }}
  className: {{ quote . }}
  {{- end }}
  {{- with $classProblem }}
  # WARNING: {{ . }}
  {{- end }}
  spiffeIDTemplate: {{ include "spike.spiffeId" $id }}
  {{- with $identity.spire.clusterSPIFFEIDs.ttl }}
  ttl: {{ quote . }}
  {{- end }}
  namespaceSelector:
    matchLabels: {kubernetes.io/metadata.name: {{ quote $.Release.Namespace }}}
  podSelector:
    matchLabels:
      {{- include "spike.selector" $id | nindent 6 }}
  workloadSelectorTemplates:
    - k8s:ns:{{ $.Release.Namespace }}
    - k8s:sa:{{ include "spike.name" $id }}
  {{- if eq $role "nexus" }}
  dnsNameTemplates: {{ include "spike.dnsNames" $ }}
  {{- with $identity.spire.clusterSPIFFEIDs.federatesWith }}
  federatesWith: {{ toJson . }}
  {{- end }}
  {{- end }}
{{- end }}
{{- if and (eq $identity.mode "files") $identity.files.certManager.enabled }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  {{- include "spike.metadata" $id | nindent 2 }}
spec:
  secretName: {{ include "spike.svidSecret" $id | quote }}
  uris: [{{ include "spike.spiffeId" $id | quote }}]
  {{- if eq $role "nexus" }}
  dnsNames: {{ include "spike.dnsNames" $ }}
  {{- end }}
  usages: [digital signature, server auth, client auth]
  duration: {{ $identity.files.certManager.duration }}
  privateKey: {algorithm: ECDSA, rotationPolicy: Always}
  issuerRef: {{ $identity.files.certManager.issuerRef | default (dict "name" (include "spike.ownIssuer" $) "kind" "Issuer") | toJson }}
{{- end }}
{{- end }}
