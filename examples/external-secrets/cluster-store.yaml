# One store for all namespaces of tenant acme. It reads the trust bundle from SPIKE's namespace, so no namespace needs a copy.
# See docs/guides/external-secrets.md.
apiVersion: external-secrets.io/v1
kind: ClusterSecretStore
metadata:
  name: spike-acme
spec:
  conditions:
    - namespaces: [web, shop]
  provider:
    vault:
      server: https://spike-nexus.spike.svc:8200
      namespace: acme
      path: secret
      version: v2
      caProvider: {type: ConfigMap, namespace: spike, name: spike-bundle, key: ca.crt}
      auth:
        kubernetes:
          mountPath: kubernetes
          role: default
          # Without a namespace here, each ExternalSecret logs in with the service account of its own namespace.
          serviceAccountRef: {name: external-secrets, audiences: [spike]}
