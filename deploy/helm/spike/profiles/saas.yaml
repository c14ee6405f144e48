# Software as a service: one release per customer, each in its own namespace. Needs SPIRE and three zones.
# Add --set tenancy.tenant=NAME.
# Replicate the SPIRE server across the zones; see docs/operations/spire.md#server-outages.
identity: {mode: spire}
log: {format: json}
spread: {zones: required, nodes: required}
priorityClass: {create: true}
pilot: {enabled: false, onDemand: true}
# Requires backup.bucket.url or backup.existingClaim.
backup: {continuous: true}

tenancy:
  mode: dedicated
  # Enough for the servers, the sync controller and the short-lived pods.
  resourceQuota:
    pods: 16
    requests.cpu: 6
    requests.memory: 10Gi
    limits.memory: 12Gi
    persistentvolumeclaims: 8
    requests.storage: 100Gi
  limitRange:
    default: {memory: 256Mi}
    defaultRequest: {cpu: 50m, memory: 128Mi}

# Only this release's pods and the namespaces of its tenant can connect.
networkPolicy:
  clients:
    - namespaceSelector:
        matchLabels: {spike.ist/tenant: "{{ .Values.tenancy.tenant }}"}

# Equal requests and limits give Guaranteed QoS.
nexus:
  upgradeHold: true
  resources:
    requests: {cpu: 1, memory: 2Gi}
    limits: {cpu: 1, memory: 2Gi}
keeper:
  resources:
    requests: {cpu: 500m, memory: 256Mi}
    limits: {cpu: 500m, memory: 256Mi}
