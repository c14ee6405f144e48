{{- $endpoint := .Values.endpoint | default dict }}
{{- $id := list . "endpoint" }}
{{- $secret := include "spike.endpointSecret" . }}
{{- $issuer := ($endpoint.certificate).issuerRef | default dict }}
{{- $routed := or ($endpoint.ingress).enabled ($endpoint.gateway).parentRefs }}
{{- if and (or $routed $endpoint.host) (not $secret) }}
  {{- fail "endpoint has a host or a route, but no certificate. Set endpoint.certificate.secret or endpoint.certificate.issuerRef.name." }}
{{- end }}
{{- if and (or $routed $issuer.name) (not $endpoint.host) }}
  {{- fail "endpoint.host is not set. Set it to the DNS name that clients use." }}
{{- end }}
{{- if and $secret (not .Values.nexus.tokenListener) }}
  {{- fail "endpoint.certificate is for the token listener, which is off. Set nexus.tokenListener to true." }}
{{- end }}
{{- if $issuer.name }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  {{- include "spike.metadata" $id | nindent 2 }}
spec:
  secretName: {{ quote $secret }}
  dnsNames: [{{ quote $endpoint.host }}]
  privateKey: {algorithm: ECDSA, rotationPolicy: Always}
  issuerRef: {{ toJson $issuer }}
{{- end }}
{{- if ($endpoint.ingress).enabled }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "spike.metadata" $id | nindent 2 }}
  {{- with $endpoint.ingress.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  {{- with $endpoint.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls: [{hosts: [{{ quote $endpoint.host }}], secretName: {{ quote $secret }}}]
  rules:
    - host: {{ quote $endpoint.host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: {{ include "spike.name" (list . "nexus") }}, port: {name: token}}}
{{- end }}
{{- with ($endpoint.gateway).parentRefs }}
---
{{- $older := "gateway.networking.k8s.io/v1alpha2" }}
{{- $onlyOlder := and ($.Capabilities.APIVersions.Has (print $older "/TLSRoute")) (not ($.Capabilities.APIVersions.Has "gateway.networking.k8s.io/v1/TLSRoute")) }}
apiVersion: {{ $onlyOlder | ternary $older "gateway.networking.k8s.io/v1" }}
kind: TLSRoute
metadata:
  {{- include "spike.metadata" $id | nindent 2 }}
spec:
  parentRefs: {{ toJson . }}
  hostnames: [{{ quote $endpoint.host }}]
  rules:
    - backendRefs: [{name: {{ include "spike.name" (list $ "nexus") }}, port: 8200}]
{{- end }}
