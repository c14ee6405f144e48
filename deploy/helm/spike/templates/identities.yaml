{{- $identity := .Values.identity }}
{{- range $role, $about := include "spike.roles" . | fromYaml }}
{{- $id := list $ $role }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "spike.metadata" $id | nindent 2 }}
  {{- with merge dict ((get $.Values $about.values).serviceAccountAnnotations | default dict) (include "spike.sealerAnnotations" $id | fromYaml) }}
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
  spiffeIDTemplate: {{ include "spike.spiffeId" $id }}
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
  issuerRef: {{ toJson $identity.files.certManager.issuerRef }}
{{- end }}
{{- end }}
