{{- define "spike.bootstrap" -}}
spec:
  restartPolicy: Never
# Bootstrap gives up on a Keeper within seconds, and cannot be repeated once another Keeper has its shard.
# It must also hear from every node, because any one of them may have the data of an earlier installation.
wait:
  - bash
  - -c
  - |
    nodes=${SPIKE_ADDR//https:\/\//}
    for server in ${nodes//,/ } "$@"; do
      until timeout 3 bash -c ': < "/dev/tcp/$0"' "${server/://}" 2> /dev/null; do
        echo "waiting for $server"
        sleep 1
      done
    done
  - wait
  {{- range include "spike.hosts" (list . "keeper") | splitList " " }}
  - {{ . }}:8443
  {{- end }}
container:
  args: [bootstrap]
env:
  {{- include "spike.clientEnv" . | nindent 2 }}
  {{- include "spike.shardEnv" . | nindent 2 }}
  SPIKE_SPIFFE_SOURCE_TIMEOUT: 5m
  SPIKE_BOOTSTRAP_FORCE: "{{ .Values.bootstrap.force }}"
{{- end }}

{{- /*
Not a hook: with --wait, a post-install hook would wait for pods that are ready only after it has run.
An upgrade drops the Job once a node is serving. Where that is unknown, as in an offline rendering, the Job stays and
changes nothing in an initialized cluster. Its name has a hash because a Job's pod template is immutable.
*/ -}}
{{- $nexus := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "spike.name" (list . "nexus")) }}
{{- if and .Values.bootstrap.enabled (not (dig "status" "readyReplicas" 0 $nexus)) }}
{{- $id := list . "bootstrap" }}
{{- $pod := include "spike.pod" (dict "root" . "role" "bootstrap" "own" (include "spike.bootstrap" .)) }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "spike.name" $id }}-{{ sha256sum $pod | trunc 8 }}
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- include "spike.labels" $id | nindent 4 }}
spec:
  podReplacementPolicy: Failed
  template:
    {{- $pod | nindent 4 }}
{{- end }}
