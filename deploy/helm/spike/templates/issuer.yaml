{{/* Not empty if the release has a cert-manager CA of its own. */}}
{{- define "spike.ownIssuer" -}}
{{- with .Values.identity.files.certManager -}}
{{- if and .enabled .createIssuer (not .issuerRef) }}{{ include "spike.name" (list $ "issuer") }}{{ end -}}
{{- end -}}
{{- end }}

{{- with include "spike.ownIssuer" . }}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  {{- include "spike.metadata" (list $ "self-signer") | nindent 2 }}
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  {{- include "spike.metadata" (list $ "issuer") | nindent 2 }}
spec:
  isCA: true
  commonName: SPIKE CA
  {{- /* Clients with a token read the trust domain from this URI. */}}
  uris: [{{ print "spiffe://" $.Values.trustDomain | quote }}]
  secretName: {{ . }}
  duration: 87600h
  {{- /* Pods get a renewed CA at different times, so it must keep its key. */}}
  privateKey: {algorithm: ECDSA, rotationPolicy: Never}
  issuerRef: {name: {{ include "spike.name" (list $ "self-signer") }}, kind: Issuer}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  {{- include "spike.metadata" (list $ "issuer") | nindent 2 }}
spec:
  ca: {secretName: {{ . }}}
{{- end }}
