{{- $monitoring := .Values.monitoring }}
{{- if $monitoring.podMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  {{- include "spike.metadata" (list . "metrics") | nindent 2 }}
    {{- with $monitoring.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "spike.releaseSelector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: health
      interval: {{ $monitoring.podMonitor.interval }}
      relabelings:
        # The alert rules count the targets of the job "spike" as Nexus nodes.
        - {action: replace, sourceLabels: [__meta_kubernetes_pod_container_name], targetLabel: job, replacement: spike-$1}
        - {action: replace, sourceLabels: [job], regex: spike-nexus, targetLabel: job, replacement: spike}
        - {action: replace, sourceLabels: [__meta_kubernetes_pod_name], targetLabel: instance}
{{- end }}
{{- if $monitoring.prometheusRule.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  {{- include "spike.metadata" (list . "alerts") | nindent 2 }}
    {{- with $monitoring.prometheusRule.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- $docs := $monitoring.prometheusRule.docsUrl | default "docs" | trimSuffix "/" }}
  {{- .Files.Get "monitoring/alerts.yml" | replace "runbook_url: \"docs/" (printf "runbook_url: \"%s/" $docs) | nindent 2 }}
{{- end }}
{{- if $monitoring.dashboard.enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "spike.metadata" (list . "dashboard") | nindent 2 }}
    {{- with $monitoring.dashboard.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
data:
  spike.json: {{ .Files.Get "monitoring/dashboard.json" | quote }}
{{- end }}
