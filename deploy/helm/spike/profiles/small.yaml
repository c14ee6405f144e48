# Small: one release for one team or site. Needs cert-manager and three nodes, but neither SPIRE nor zones.
# Add a backup target and keeper.sealer; see docs/operations/helm.md#small-profile.
identity:
  mode: files
  files:
    # Renewed after two thirds of this time, so the servers outlast a weekend without cert-manager.
    certManager: {enabled: true, createIssuer: true, duration: 240h}
require: {sealer: true}
log: {format: json}
# The status counts pods, so it would not notice three replicas on one node.
spread: {zones: preferred, nodes: required}
priorityClass: {create: true}
pilot: {enabled: false, onDemand: true}
backup: {continuous: true}

nexus:
  upgradeHold: true
  # The loss of a zone may stop this release.
  acceptedProblems: [zone-indispensable, zones-not-checked]
  resources:
    requests: {cpu: 250m, memory: 2Gi}
    limits: {memory: 2Gi}
