{{- /* Rules that span several values. values.schema.json has the others. */ -}}
{{- $v := .Values }}
{{- $prefix := include "spike.prefix" . }}

{{- if not $v.image.repository }}
  {{- fail "image.repository is not set, and no image is published. Load a release's image with 'docker load -i spike-image-VERSION.oci.tar', or build one with './spike package && docker build -f deploy/Dockerfile -t REGISTRY/spike:TAG target/package'. Then push it, and set image.repository and image.tag." }}
{{- end }}
{{- if not (regexMatch "^[a-z]([a-z0-9-]{0,38}[a-z0-9])?$" $prefix) }}
  {{- fail (printf "%q cannot be the prefix of Service and pod names. Set fullnameOverride to at most 40 lowercase letters, digits and hyphens, starting with a letter." $prefix) }}
{{- end }}
{{- if gt (int $v.keeper.threshold) (int $v.keeper.replicas) }}
  {{- fail (printf "keeper.threshold is %v, but keeper.replicas is %v, so Nexus could never unseal. Lower the threshold or add Keepers." $v.keeper.threshold $v.keeper.replicas) }}
{{- end }}

{{- if eq $v.tenancy.mode "dedicated" }}
  {{- if not $v.tenancy.tenant }}
    {{- fail "tenancy.mode is dedicated, but tenancy.tenant is not set. Set it to the tenant's name." }}
  {{- end }}
{{- else if or $v.tenancy.tenant $v.tenancy.soleTenantNodes }}
  {{- fail "tenancy.tenant and tenancy.soleTenantNodes apply only to a dedicated release. Remove them, or set tenancy.mode to dedicated." }}
{{- end }}

{{- $files := $v.identity.files }}
{{- range $mode, $set := dict "files" (or $files.secrets $files.bundleConfigMap $files.certManager.enabled) "selfSigned" $v.identity.selfSigned.existingSecret "spire" (or $v.identity.spire.hostPath $v.identity.spire.clusterSPIFFEIDs.ttl) }}
  {{- if and $set (ne $mode $v.identity.mode) }}
    {{- fail (printf "identity.%s has settings, but identity.mode is %s. Remove them, or set identity.mode to %s." $mode $v.identity.mode $mode) }}
  {{- end }}
{{- end }}
{{- if and $files.certManager.enabled (not $files.certManager.issuerRef.name) (not (include "spike.ownIssuer" .)) }}
  {{- fail "identity.files.certManager.issuerRef.name is not set. Set it to a cert-manager issuer that only SPIKE uses, or set createIssuer and no issuerRef." }}
{{- end }}

{{- $missing := list }}
{{- if and $v.backup.continuous (not (include "spike.target" .)) }}
  {{- $missing = append $missing "a backup target for backup.continuous (backup.bucket.url or backup.existingClaim)" }}
{{- end }}
{{- if and ($v.require).sealer (not (include "spike.sealerKind" $v.keeper.sealer)) }}
  {{- $missing = append $missing "a sealer for unattended restarts (keeper.sealer)" }}
{{- end }}
{{- with $missing }}
  {{- fail (printf "These values require %s. See docs/operations/helm.md#small-profile for an example." (join " and " .)) }}
{{- end }}

{{- $archive := (.Values.audit).archive | default dict }}
{{- if and $archive.url $archive.existingClaim }}
  {{- fail "audit.archive.url and audit.archive.existingClaim are both set, but there is one archive. Remove one of them." }}
{{- end }}
{{- if and $archive.existingClaim (eq (toString $archive.existingClaim) $v.backup.existingClaim) }}
  {{- fail "audit.archive.existingClaim and backup.existingClaim are the same claim, which a pod cannot mount twice. Use two claims." }}
{{- end }}
{{- if and $archive.url $v.networkPolicy.enabled (not $v.networkPolicy.egress.nexus) }}
  {{- fail "The network policy would block audit.archive.url. Add a rule for the bucket to networkPolicy.egress.nexus, such as {ports: [{port: 443}]}." }}
{{- end }}

{{- $bucket := $v.backup.bucket }}
{{- if and $bucket.url $v.backup.existingClaim }}
  {{- fail "backup.bucket.url and backup.existingClaim are both set, but backups have one target. Remove one of them." }}
{{- end }}
{{- if and (or $bucket.credentialsSecret $bucket.caConfigMap) (not $bucket.url) (not $archive.url) }}
  {{- fail "backup.bucket has credentials or a CA, but no url, so no backup would be uploaded. Set backup.bucket.url." }}
{{- end }}
{{- if and $bucket.url $v.networkPolicy.enabled (not $v.networkPolicy.egress.nexus) }}
  {{- fail "The network policy would block backups to backup.bucket.url. Add a rule for the bucket to networkPolicy.egress.nexus, such as {ports: [{port: 443}]}." }}
{{- end }}

{{- if and ($v.rotator).enabled $v.networkPolicy.enabled (not $v.networkPolicy.egress.rotator) }}
  {{- range $name, $target := $v.rotator.targets }}
    {{- if ne $target.kind "program" }}
      {{- fail (printf "The network policy keeps the rotation controller from reaching %s. Add the database to networkPolicy.egress.rotator." $name) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- if $v.sync.enabled }}
  {{- if not (and $v.sync.cluster (or $v.sync.bindings $v.sync.namespaceSelector)) }}
    {{- fail "The sync controller needs sync.cluster and sync.bindings or sync.namespaceSelector. Set them, for example with --set sync.cluster=prod --set sync.bindings.NAMESPACE=TENANT." }}
  {{- end }}
  {{- if hasKey $v.sync.bindings .Release.Namespace }}
    {{- fail (printf "sync.bindings includes SPIKE's own namespace, %s, which would let the controller take over SPIKE's identities. Run the workloads in another namespace." .Release.Namespace) }}
  {{- end }}
{{- end }}

{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "spike.name" (list . "nexus")) }}
  {{- /* Charts up to 0.3.0 have no identity.perNamespace. */}}
  {{- $installed := merge (.metadata.annotations | default dict) (dict "spike.ist/identity.perNamespace" "false") }}
  {{- $changes := list }}
  {{- $confirmsKeepers := eq (int $v.keeper.replicas) (int $v.keeper.confirmReplicas) }}
  {{- range $key, $new := include "spike.immutableValues" $ | fromYaml }}
    {{- $old := dig (print "spike.ist/" $key) $new $installed }}
    {{- if and (ne $old $new) (not (and $confirmsKeepers (hasPrefix "keeper." $key))) }}
      {{- $changes = append $changes (printf "%s from %q to %q" $key $old $new) }}
    {{- end }}
  {{- end }}
  {{- with $changes }}
    {{- fail (printf "An upgrade cannot change %s: new pods could not join the running ones, and the root key could be lost. Keep the installed values, or restore a backup into a new release; see docs/operations/runbooks.md#restore-a-backup. To change the Keepers, see docs/operations/keys-and-recovery.md#change-the-number-of-keepers." (join ", " .)) }}
  {{- end }}
  {{- $old := get $installed "spike.ist/nexus-replicas" | int }}
  {{- $new := int $v.nexus.replicas }}
  {{- if and (lt $new $old) (ne $new (int $v.nexus.confirmReplicas)) }}
    {{- range until $old }}
      {{- with lookup "v1" "Pod" $.Release.Namespace (printf "%s-nexus-%d" $prefix .) }}
        {{- if not (toJson .spec.containers | contains "SPIKE_NEXUS_STATEFULSET") }}
          {{- fail (printf "Pod %s is from an earlier chart, so lowering nexus.replicas from %d to %d could lose quorum. Upgrade with nexus.replicas=%d first, and scale when all pods are ready. If you have removed the members yourself, set nexus.confirmReplicas to %d." .metadata.name $old $new $old $new) }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
