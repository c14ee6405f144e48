# OpenShift. Use it alone, or after another profile: -f profiles/enterprise.yaml -f profiles/openshift.yaml

# The restricted-v2 security context constraint assigns these from the namespace's range, and refuses others.
podSecurityContext:
  runAsUser: null
  runAsGroup: null
  fsGroup: null

networkPolicy:
  dns:
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: openshift-dns}
  monitoring:
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: openshift-user-workload-monitoring}
