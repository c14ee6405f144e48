# Enterprise: one release for semi-trusted teams, which are tenants in it. Needs SPIRE and three zones.
# Replicate the SPIRE server across the zones; see docs/operations/spire.md#server-outages.
identity: {mode: spire}
log: {format: json}
spread: {zones: required, nodes: required}
priorityClass: {create: true}
pilot: {enabled: false, onDemand: true}
# Requires backup.bucket.url or backup.existingClaim.
backup: {continuous: true}

# Equal requests and limits give Guaranteed QoS.
nexus:
  upgradeHold: true
  persistence: {size: 50Gi}
  resources:
    requests: {cpu: 2, memory: 4Gi}
    limits: {cpu: 2, memory: 4Gi}
keeper:
  resources:
    requests: {cpu: 500m, memory: 256Mi}
    limits: {cpu: 500m, memory: 256Mi}
