{{/* The kind of sealer that keeper.sealer or its "previous" selects; empty for none. */}}
{{- define "spike.sealerKind" -}}
{{- $kinds := list -}}
{{- range $kind, $set := dict "awsKms" (.awsKms).key "pkcs11" (.pkcs11).keyLabel "keySecret" (.keySecret).name "program" .program -}}
  {{- if $set }}{{ $kinds = append $kinds $kind }}{{ end -}}
{{- end -}}
{{- if gt (len $kinds) 1 -}}
  {{- fail (printf "keeper.sealer sets %s, but a Keeper has one sealer. Remove one, or move the old one to keeper.sealer.previous." (join " and " $kinds)) -}}
{{- end -}}
{{- if and (or (.awsKms).region (.awsKms).endpoint (.awsKms).roleArn (.awsKms).credentialsSecret) (not (.awsKms).key) -}}
  {{- fail "keeper.sealer has awsKms settings, but no awsKms.key, so they would not be used. Set the key, or remove them." -}}
{{- end -}}
{{- if and (or (.pkcs11).keyLabel (.pkcs11).module (.pkcs11).pinSecret) (not (and (.pkcs11).keyLabel (.pkcs11).module (.pkcs11).pinSecret)) -}}
  {{- fail "The pkcs11 sealer needs keyLabel, module and pinSecret. Set all three in keeper.sealer, or none." -}}
{{- end -}}
{{- join "" $kinds -}}
{{- end }}

{{/* The address, variables, volumes, egress rules and role of one sealer. Takes (list $ VALUES VOLUME). */}}
{{- define "spike.sealer" -}}
{{- $defaults := (first .).Values.keeper.sealer -}}
{{- $values := index . 1 -}}
{{- $volume := last . -}}
{{- $kind := include "spike.sealerKind" $values -}}
{{- $secret := "" -}}
{{- if eq $kind "awsKms" }}
  {{- $kms := $values.awsKms }}
  {{- if not (or $kms.region (hasPrefix "arn:" $kms.key)) }}
    {{- fail "keeper.sealer has an awsKms.key that is not an ARN. Use the key's ARN, or set awsKms.region." }}
  {{- end }}
  {{- $query := list }}
  {{- with $kms.region }}{{ $query = append $query (print "region=" .) }}{{ end }}
  {{- with $kms.endpoint }}{{ $query = append $query (print "endpoint=" .) }}{{ end }}
address: {{ printf "aws-kms:%s?%s" $kms.key (join "&" $query) | trimSuffix "?" | quote }}
roleArn: {{ $kms.roleArn | default "" | quote }}
egress: {{ dig "egress" ($defaults.awsKms.egress | default list) $kms | toJson }}
  {{- with $kms.credentialsSecret }}
env:
  AWS_ACCESS_KEY_ID: {secretKeyRef: {name: {{ quote . }}, key: AWS_ACCESS_KEY_ID}}
  AWS_SECRET_ACCESS_KEY: {secretKeyRef: {name: {{ quote . }}, key: AWS_SECRET_ACCESS_KEY}}
  {{- end }}
{{- else if eq $kind "pkcs11" }}
  {{- $token := $values.pkcs11 }}
  {{- $slot := "" }}
  {{- if ne (toString (dig "slot" "" $token)) "" }}{{ $slot = printf ";slot-id=%d" (int64 $token.slot) }}{{ end }}
  {{- $secret = $token.pinSecret }}
address: {{ printf "pkcs11:object=%s%s?module-path=%s&pin-source=/run/spike/%s/pin" (urlquery $token.keyLabel | replace "+" "%20") $slot $token.module $volume | quote }}
egress: {{ $token.egress | default list | toJson }}
{{- else if eq $kind "keySecret" }}
  {{- $secret = $values.keySecret.name }}
address: key-file:/run/spike/{{ $volume }}/key
{{- else if eq $kind "program" }}
address: {{ quote $values.program }}
{{- end }}
{{- with $secret }}
volumes:
  - {name: {{ $volume }}, mountPath: /run/spike/{{ $volume }}, readOnly: true, secret: {secretName: {{ quote . }}, defaultMode: 0440}}
{{- end }}
{{- end }}

{{/* What the current and the previous sealer add to the Keepers: env, volumes, egress and roleArn. Empty without a sealer. */}}
{{- define "spike.sealerPod" -}}
{{- $values := .Values.keeper.sealer -}}
{{- $current := include "spike.sealer" (list . $values "sealer-secret") | fromYaml -}}
{{- $previous := include "spike.sealer" (list . ($values.previous | default dict) "previous-sealer-secret") | fromYaml -}}
{{- if $current.address -}}
  {{- range $field := list "env" "roleArn" -}}
    {{- if and (get $current $field) (get $previous $field) (not (deepEqual (get $current $field) (get $previous $field))) -}}
      {{- fail "keeper.sealer and keeper.sealer.previous have different AWS credentials, but a Keeper has one AWS identity. Give it access to both keys, and remove the previous roleArn and credentialsSecret." -}}
    {{- end -}}
  {{- end -}}
  {{- $env := dict "SPIKE_KEEPER_SEALER" $current.address "SPIKE_KEEPER_SEALED_FILE" "/data/shards.sealed" -}}
  {{- with $previous.address }}{{ $_ := set $env "SPIKE_KEEPER_PREVIOUS_SEALER" . }}{{ end -}}
  {{- if or (not $values.program) $previous.address -}}
    {{- $_ := set $env "SPIKE_KEEPER_NAME" (dict "fieldRef" (dict "fieldPath" "metadata.name")) -}}
  {{- end -}}
env: {{ merge $env ($current.env | default dict) ($previous.env | default dict) | toJson }}
volumes: {{ concat (list (dict "name" "data" "mountPath" "/data")) ($current.volumes | default list) ($previous.volumes | default list) | toJson }}
egress: {{ concat ($current.egress | default list) ($previous.egress | default list) | uniq | toJson }}
roleArn: {{ $current.roleArn | default $previous.roleArn | default "" | quote }}
{{- else if $previous.address -}}
  {{- fail "keeper.sealer.previous is set, but there is no current sealer. Set one in keeper.sealer, or remove previous." -}}
{{- end -}}
{{- end }}

{{/* The sealer's annotations of a role's service account. Takes (list $ ROLE). */}}
{{- define "spike.sealerAnnotations" -}}
{{- if eq (last .) "keeper" }}
{{- with (include "spike.sealerPod" (first .) | fromYaml).roleArn }}
eks.amazonaws.com/role-arn: {{ quote . }}
{{- end }}
{{- end }}
{{- end }}
