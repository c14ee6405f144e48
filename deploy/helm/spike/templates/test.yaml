{{- define "spike.test" -}}
spec:
  restartPolicy: Never
container:
  # SPIRE needs a few seconds to register a new pod.
  {{- $flags := empty (include "spike.sealerKind" .Values.keeper.sealer) | ternary "" " --require-saved-shards" }}
  command: [bash, -c, "for _ in 1 2 3 4 5; do spike status{{ $flags }} && exit; sleep 5; done; exit 1"]
env:
  {{- include "spike.clientEnv" . | nindent 2 }}
{{- end }}

{{- /* Only a cluster reports kinds. "helm template" prints hooks too, and "kubectl apply" would start this pod. */}}
{{- if .Capabilities.APIVersions.Has "v1/Pod" }}
{{- $pod := include "spike.pod" (dict "root" . "role" "test" "own" (include "spike.test" .)) | fromYaml }}
{{- $hook := dict "helm.sh/hook" "test" "helm.sh/hook-delete-policy" "before-hook-creation" }}
{{- $metadata := include "spike.metadata" (list . "test") | fromYaml }}
apiVersion: v1
kind: Pod
{{ merge $pod (dict "metadata" $metadata) (dict "metadata" (dict "annotations" $hook)) | toYaml }}
{{- end }}
