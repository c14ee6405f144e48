{{/* The backup target as a pod sees it; empty for none. */}}
{{- define "spike.target" -}}
{{ .Values.backup.bucket.url | default (empty .Values.backup.existingClaim | ternary "" "/backups") }}
{{- end }}

{{/* How a pod reaches the target. An audit archive in a bucket uses the same settings. */}}
{{- define "spike.targetEnv" -}}
{{- $backup := .Values.backup }}
{{- $archive := (.Values.audit).archive | default dict }}
{{- with include "spike.target" . }}
SPIKE_NEXUS_BACKUP_TARGET: {{ quote . }}
{{- end }}
{{- if or $backup.bucket.url $archive.url }}
SPIKE_NEXUS_BACKUP_REGION: {{ quote $backup.bucket.region }}
SPIKE_NEXUS_BACKUP_ADDRESSING: {{ $backup.bucket.addressing }}
{{- end }}
{{- if $backup.bucket.credentialsSecret }}
SPIKE_NEXUS_BACKUP_CREDENTIALS: /run/spike/bucket/credentials
{{- end }}
{{- if $backup.bucket.caConfigMap }}
SPIKE_NEXUS_BACKUP_CA: /run/spike/bucket-ca/ca.crt
{{- end }}
{{- end }}

{{- define "spike.targetVolumes" -}}
{{- $backup := .Values.backup }}
{{- with $backup.existingClaim }}
- {name: backups, mountPath: /backups, persistentVolumeClaim: {claimName: {{ quote . }}}}
{{- end }}
{{- with $backup.bucket.credentialsSecret }}
- {name: bucket, mountPath: /run/spike/bucket, readOnly: true, secret: {secretName: {{ quote . }}, defaultMode: 0440}}
{{- end }}
{{- with $backup.bucket.caConfigMap }}
- {name: bucket-ca, mountPath: /run/spike/bucket-ca, readOnly: true, configMap: {name: {{ quote . }}}}
{{- end }}
{{- end }}

{{/* Gives the restore role the IRSA settings of Nexus. Takes (list $ ROLE). */}}
{{- define "spike.targetAnnotations" -}}
{{- if and (eq (last .) "restore") (first .).Values.backup.bucket.url }}
{{- range $key, $value := (first .).Values.nexus.serviceAccountAnnotations }}
{{- if hasPrefix "eks.amazonaws.com/" $key }}
{{ $key }}: {{ quote $value }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
