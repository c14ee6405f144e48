{{- define "spike.trustRoots" -}}
SPIKE_TRUST_ROOT: {{ quote .Values.trustDomain }}
{{- $root := include "spike.idPrefix" . | trimPrefix "/" | default .Values.trustDomain }}
{{- range list "NEXUS" "KEEPER" "BOOTSTRAP" "PILOT" "LITE_WORKLOAD" }}
SPIKE_TRUST_ROOT_{{ . }}: {{ quote $root }}
{{- end }}
{{- end }}

{{/* How a role's pod gets its SVID, as YAML for "spike.pod": env, volumes, and the arguments of the init container. */}}
{{- define "spike.identity" -}}
{{- $ := first . -}}
{{- $identity := $.Values.identity -}}
{{- if eq $identity.mode "spire" }}
env:
  SPIFFE_ENDPOINT_SOCKET: {{ printf "unix:///run/spike/spire/%s" $identity.spire.socketName | quote }}
volumes:
  - name: spire
    mountPath: /run/spike/spire
    readOnly: true
    {{- with $identity.spire.hostPath }}
    hostPath: {path: {{ quote . }}, type: Directory}
    {{- else }}
    csi: {driver: {{ quote $identity.spire.csiDriver }}, readOnly: true}
    {{- end }}
{{- else }}
{{- $bundle := and (eq $identity.mode "files") $identity.files.bundleConfigMap }}
env:
  SPIKE_SVID_CERT_FILE: /run/spike/svid/tls.crt
  SPIKE_SVID_KEY_FILE: /run/spike/svid/tls.key
  SPIKE_SVID_BUNDLE_FILE: /run/spike/{{ if $bundle }}bundle{{ else }}svid{{ end }}/ca.crt
volumes:
  {{- with $bundle }}
  - {name: bundle, mountPath: /run/spike/bundle, readOnly: true, configMap: {name: {{ quote . }}}}
  {{- end }}
  - name: svid
    mountPath: /run/spike/svid
    readOnly: true
  {{- if eq $identity.mode "files" }}
    secret: {secretName: {{ include "spike.svidSecret" . | quote }}, defaultMode: 0440}
  {{- else }}
    emptyDir: {medium: Memory, sizeLimit: 1Mi}
  {{- /* No mountPath: only the init containers see the CA's key. */}}
  - name: ca
    secret: {secretName: {{ include "spike.caSecret" $ | quote }}, defaultMode: 0440}
issue:
  - dev
  - issue-svid
  - --ca-cert=/run/spike/ca/tls.crt
  - --ca-key=/run/spike/ca/tls.key
  - --spiffe-id={{ include "spike.spiffeId" . }}
  {{- if eq (last .) "nexus" }}
  {{- range include "spike.dnsNames" $ | fromJsonArray }}
  - --dns-name={{ . }}
  {{- end }}
  {{- end }}
  - --ttl={{ $identity.selfSigned.ttl }}
  - --output=/run/spike/svid
  {{- end }}
{{- end }}
{{- end }}

{{- define "spike.issuerMounts" -}}
volumeMounts:
  - {name: ca, mountPath: /run/spike/ca, readOnly: true}
  - {name: svid, mountPath: /run/spike/svid}
  - {name: tmp, mountPath: /tmp}
{{- end }}

{{/*
A sidecar that runs "spike" with its arguments at half of the SVID's lifetime. Between renewals it is only a shell.
It compares times instead of sleeping that long, because a suspended machine stops its timers.
*/}}
{{- define "spike.renewal" -}}
{{- $ := first . -}}
{{- $selfSigned := $.Values.identity.selfSigned -}}
{{- $start := toDate "2006" "2000" -}}
{{- $ttl := sub (mustDateModify $selfSigned.ttl $start | unixEpoch) (unixEpoch $start) -}}
{{- $resources := $selfSigned.resources | default (fromYaml "{requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 256Mi}}") -}}
{{- $age := "EPOCHSECONDS - $(stat -c %Y /run/spike/svid/tls.crt)" -}}
{{ include "spike.container" (list $ (dict "resources" $resources)) }}
restartPolicy: Always
command:
  - bash
  - -ec
  - |
    trap exit TERM
    while true; do
      if (( {{ $age }} >= {{ div $ttl 2 }} )); then spike "$@"; fi
      sleep {{ div $ttl 20 | min 30 | max 1 }} & wait
    done
  - renew-svid
{{- /* The servers report an expired SVID themselves. */}}
{{- if eq (last .) "pilot" }}
readinessProbe: {exec: {command: [bash, -c, "(( {{ $age }} < {{ $ttl }} ))"]}, timeoutSeconds: 5}
{{- end }}
{{- end }}
