{{- define "spike.recovery" -}}
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
# The pod only waits. Commands run through kubectl exec, whose input and output are not in the pod's log.
container:
  command: [sleep, "{{ int .Values.recovery.lifetimeSeconds }}"]
env:
  {{- include "spike.clientEnv" . | nindent 2 }}
  SPIKE_PILOT_RECOVERY_DIR: /shards
volumes:
  - {name: shards, mountPath: /shards, emptyDir: {medium: Memory, sizeLimit: 4Mi}}
{{- end }}

{{- $roles := .Values.recovery.enabled | ternary (list "recover" "restore") list }}
{{- if and .Values.pilot.onDemand (not .Values.pilot.enabled) }}
  {{- $roles = append $roles "pilot" }}
{{- end }}
{{- range $role := $roles }}
---
# Never scheduled. It is a template for kubectl-spike and "kubectl create job --from", so that a recovery does not need Helm.
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "spike.metadata" (list $ $role) | nindent 2 }}
  annotations:
    argocd.argoproj.io/ignore-healthcheck: "true"
spec:
  suspend: true
  schedule: "@yearly"
  jobTemplate:
    metadata:
      labels:
        {{- include "spike.selector" (list $ $role) | nindent 8 }}
    spec:
      backoffLimit: 0
      ttlSecondsAfterFinished: 0
      template:
        {{- include "spike.pod" (dict "root" $ "role" $role "own" (include "spike.recovery" $)) | nindent 8 }}
{{- end }}
