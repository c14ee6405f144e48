# Syncs a secret of tenant acme and cluster prod into the namespace web, with the webhook provider. See docs/guides/external-secrets.md.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: external-secrets
  namespace: web
automountServiceAccountToken: false
---
# The webhook provider cannot log in. This generator logs in with the service account, and looks up the token that it got.
apiVersion: generators.external-secrets.io/v1alpha1
kind: VaultDynamicSecret
metadata:
  name: spike-token
  namespace: web
spec:
  path: auth/token/lookup-self
  provider:
    server: https://spike-nexus.spike.svc:8200
    namespace: acme # the tenant
    caProvider: {type: ConfigMap, name: spike-bundle, key: ca.crt}
    auth:
      kubernetes:
        mountPath: kubernetes # the issuer
        role: default
        serviceAccountRef: {name: external-secrets, audiences: [spike]}
---
# Keeps a valid token in the Secret "spike-token".
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: spike-token
  namespace: web
spec:
  refreshInterval: 15m # well below the token's TTL, which is one hour by default
  target:
    template:
      metadata:
        labels: {external-secrets.io/type: webhook} # the provider reads no Secret without this label
      data: {token: "{{ .id }}"}
  dataFrom:
    - sourceRef:
        generatorRef: {apiVersion: generators.external-secrets.io/v1alpha1, kind: VaultDynamicSecret, name: spike-token}
---
apiVersion: external-secrets.io/v1
kind: SecretStore
metadata:
  name: spike-webhook
  namespace: web
spec:
  provider:
    webhook:
      url: "https://spike-nexus.spike.svc:8200/secrets/{{ .remoteRef.key }}?version={{ .remoteRef.version }}&property={{ .remoteRef.property }}&unwrap=false"
      timeout: 30s
      headers:
        Authorization: "Bearer {{ .spike.token }}"
        X-Tenant: acme
        X-Cluster: prod
        X-Namespace: web
      result: {jsonPath: "$.value"}
      caProvider: {type: ConfigMap, name: spike-bundle, key: ca.crt}
      secrets:
        - name: spike
          secretRef: {name: spike-token, key: token}
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: db-webhook
  namespace: web
spec:
  refreshInterval: 5m
  secretStoreRef: {name: spike-webhook}
  target: {deletionPolicy: Delete}
  dataFrom:
    - extract: {key: db}
  data:
    - secretKey: first-password
      remoteRef: {key: db, property: password, version: "1"}
