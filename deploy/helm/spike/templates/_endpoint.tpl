{{/* The Secret with the token listener's server certificate; empty for none. */}}
{{- define "spike.endpointSecret" -}}
{{- $certificate := (.Values.endpoint).certificate | default dict -}}
{{- if $certificate.secret }}{{ $certificate.secret }}{{ else if ($certificate.issuerRef).name }}{{ include "spike.name" (list . "endpoint") }}{{ end -}}
{{- end }}

{{- define "spike.endpointEnv" -}}
{{- if include "spike.endpointSecret" . -}}
SPIKE_NEXUS_SERVER_CERT_FILE: /run/spike/endpoint/tls.crt
SPIKE_NEXUS_SERVER_KEY_FILE: /run/spike/endpoint/tls.key
{{- end }}
{{- end }}

{{- define "spike.endpointVolumes" -}}
{{- with include "spike.endpointSecret" . -}}
- {name: endpoint, mountPath: /run/spike/endpoint, readOnly: true, secret: {secretName: {{ quote . }}, defaultMode: 0440}}
{{- end }}
{{- end }}
