{{/*
A new cluster's audit size limit. It is computed from the claim, because some provisioners give a pod
the node's whole file system. A scheduled backup needs one more copy of the store.
The values of an earlier chart, as with --reuse-values, have no "audit".
*/}}
{{- define "spike.auditSizeLimit" -}}
{{- $limit := dig "initialSizeLimit" "auto" (.Values.audit | default dict) | toString }}
{{- if eq $limit "auto" }}
  {{- $size := toString .Values.nexus.persistence.size }}
  {{- $unit := regexFind "[A-Za-z]*$" $size }}
  {{- $bytes := trimSuffix $unit $size | float64 }}
  {{- range until (get (dict "k" 1 "K" 1 "M" 2 "G" 3 "T" 4 "P" 5 "E" 6) (trimSuffix "i" $unit) | int) }}
    {{- $bytes = mulf $bytes (hasSuffix "i" $unit | ternary 1024 1000) }}
  {{- end }}
  {{- printf "%dMiB" (divf (mulf $bytes 0.15) 1048576 (eq $unit "m" | ternary 1000 1) | int64 | max 1) }}
{{- else }}
  {{- $limit }}
{{- end }}
{{- end }}
