# Syncs secrets of tenant acme and cluster prod into the namespace web, with the Vault provider. See docs/guides/external-secrets.md.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: external-secrets
  namespace: web
automountServiceAccountToken: false
---
apiVersion: external-secrets.io/v1
kind: SecretStore
metadata:
  name: spike
  namespace: web
spec:
  provider:
    vault:
      server: https://spike-nexus.spike.svc:8200
      namespace: acme # the tenant
      path: secret
      version: v2
      caProvider: {type: ConfigMap, name: spike-bundle, key: ca.crt}
      auth:
        kubernetes:
          mountPath: kubernetes # the issuer
          role: default
          serviceAccountRef: {name: external-secrets, audiences: [spike]}
---
# All keys of one secret.
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: db
  namespace: web
spec:
  refreshInterval: 5m
  secretStoreRef: {name: spike}
  target: {deletionPolicy: Delete}
  dataFrom:
    - extract: {key: clusters/prod/namespaces/web/secrets/db}
---
# Single keys: one of a namespace's secret, and one of a global secret at a pinned version.
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: shop
  namespace: web
spec:
  refreshInterval: 5m
  secretStoreRef: {name: spike}
  target: {deletionPolicy: Delete}
  data:
    - secretKey: DB_PASSWORD
      remoteRef: {key: clusters/prod/namespaces/web/secrets/db, property: password}
    - secretKey: LICENSE
      remoteRef: {key: clusters/prod/global_secrets/license, property: key, version: "1"}
---
# Every secret whose name starts with "api-". Each becomes one key that holds its values as JSON.
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: api-keys
  namespace: web
spec:
  refreshInterval: 5m
  secretStoreRef: {name: spike}
  target: {deletionPolicy: Delete}
  dataFrom:
    - find:
        path: clusters/prod/namespaces/web/secrets
        name: {regexp: "/api-[^/]+$"}
      rewrite:
        - regexp: {source: "^.*/", target: ""}
