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

{{- define "spike.restore" -}}
{{- $pod := include "spike.recovery" . | fromYaml }}
{{- $_ := set $pod.container "command" (list "bash" "-c" (include "spike.waitUntilIdle" .)) }}
{{- toYaml $pod }}
{{- end }}

{{/* A restore can take hours, so any other process restarts the lifetime. The limit of a day ends an abandoned prompt. */}}
{{- define "spike.waitUntilIdle" -}}
busy=0
while ((SECONDS < busy + {{ int .Values.recovery.lifetimeSeconds }} && SECONDS < 86400)); do
  sleep 1
  set -- /proc/[0-9]*
  [ $# = 1 ] || busy=$SECONDS
done
{{- end }}

{{/* A separate template, so that a missing Secret or claim of the target does not prevent unsealing or a restore from a file. */}}
{{- define "spike.restoreTarget" -}}
{{- $recovery := .Values.recovery }}
{{- $pod := include "spike.restore" . | fromYaml }}
{{- $_ := set $pod "labels" (dict "spike.ist/backup-target" "true") }}
{{- /* It opens the store, as Nexus does. Small requests let it start beside the Nexus pods. */}}
{{- $resources := dict "requests" (dict "cpu" "50m" "memory" "256Mi") "limits" ((.Values.nexus.resources).limits | default dict) }}
{{- $_ = set $pod "resources" (($recovery.fromTarget).resources | default $resources) }}
{{- $scratch := dict "emptyDir" dict }}
{{- with ($recovery.fromTarget).scratchSize }}
  {{- $claims := include "spike.claimTemplates" (dict "size" . "storageClass" $.Values.nexus.persistence.storageClass) | fromYaml }}
  {{- $scratch = dict "ephemeral" (dict "volumeClaimTemplate" (pick (first $claims.volumeClaimTemplates) "spec")) }}
{{- end }}
{{- /* The component's own variables and mounts take precedence, such as other credentials. */}}
{{- $env := include "spike.targetEnv" . | fromYaml }}
{{- range $recovery.extraEnv }}{{ $_ = unset $env .name }}{{ end }}
{{- $_ = merge $pod.env $env }}
{{- $mounted := list }}
{{- range $recovery.extraVolumeMounts }}{{ $mounted = append $mounted .mountPath }}{{ end }}
{{- range append (include "spike.targetVolumes" . | fromYamlArray) (merge $scratch (dict "name" "scratch" "mountPath" "/scratch")) }}
  {{- if not (has .mountPath $mounted) }}
    {{- $_ = set $pod "volumes" (append $pod.volumes (set . "name" (print "target-" .name))) }}
  {{- end }}
{{- end }}
{{- toYaml $pod }}
{{- end }}

{{- $templates := dict }}
{{- if .Values.recovery.enabled }}
  {{- $templates = dict "recover" "spike.recovery" "restore" "spike.restore" "from-target" "spike.restoreTarget" }}
{{- end }}
{{- if and .Values.pilot.onDemand (not .Values.pilot.enabled) }}
  {{- $_ := set $templates "pilot" "spike.recovery" }}
{{- end }}
{{- range $name, $template := $templates }}
{{- $role := eq $name "from-target" | ternary "restore" $name }}
---
# Never scheduled. It is a template for kubectl-spike and "kubectl create job --from", so that a recovery does not need Helm.
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "spike.metadata" (list $ $name) | nindent 2 }}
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
        {{- include "spike.pod" (dict "root" $ "role" $role "own" (include $template $)) | nindent 8 }}
{{- end }}
