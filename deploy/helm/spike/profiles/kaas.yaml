# Kubernetes as a service: one release for tenants that run untrusted code. Needs SPIRE, three zones and five nodes.
# Replicate the SPIRE server across the zones; see docs/operations/spire.md#server-outages.
identity: {mode: spire}
log: {format: json}
spread: {zones: required, nodes: required}
priorityClass: {create: true}
pilot: {enabled: false, onDemand: true}
# Requires backup.bucket.url or backup.existingClaim.
backup: {continuous: true}

# Keep SPIKE off the nodes that run tenants' pods. Give its nodes this label and this taint.
# SPIRE's agent and the SPIFFE CSI driver need the same toleration, or no pod on these nodes gets an identity.
nodeSelector: {spike.ist/pool: spike}
tolerations:
  - {key: spike.ist/pool, operator: Equal, value: spike, effect: NoSchedule}

# Only the namespaces that the operator has assigned to a tenant can connect.
networkPolicy:
  clients:
    - namespaceSelector:
        matchExpressions: [{key: spike.ist/tenant, operator: Exists}]

# Equal requests and limits give Guaranteed QoS.
nexus:
  upgradeHold: true
  replicas: 5
  persistence: {size: 100Gi}
  resources:
    requests: {cpu: 2, memory: 4Gi}
    limits: {cpu: 2, memory: 4Gi}
keeper:
  replicas: 5
  threshold: 3
  resources:
    requests: {cpu: 500m, memory: 256Mi}
    limits: {cpu: 500m, memory: 256Mi}
