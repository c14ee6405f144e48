# SecretStores for External Secrets Operator. Use one of them. See "External Secrets Operator" in docs/vault.md.

# Vault provider with a service account. See "Kubernetes" in docs/login.md.
apiVersion: external-secrets.io/v1
kind: SecretStore
metadata:
  name: spike-kubernetes
spec:
  provider:
    vault:
      server: https://spike.example.org:8200
      path: secret
      version: v2
      caProvider: {type: ConfigMap, name: spire-bundle, key: bundle.crt}
      auth: {kubernetes: {mountPath: kubernetes, role: default, serviceAccountRef: {name: shop, audiences: [spike]}}}
---
# Vault provider with a token.
apiVersion: external-secrets.io/v1
kind: SecretStore
metadata:
  name: spike-token
spec:
  provider:
    vault:
      server: https://spike.example.org:8200
      path: secret
      version: v2
      caProvider: {type: ConfigMap, name: spire-bundle, key: bundle.crt}
      auth: {tokenSecretRef: {name: spike, key: token}}
---
# Vault provider with an X.509-SVID.
apiVersion: external-secrets.io/v1
kind: SecretStore
metadata:
  name: spike-cert
spec:
  provider:
    vault:
      server: https://spike.example.org:8553
      path: secret
      version: v2
      caProvider: {type: ConfigMap, name: spire-bundle, key: bundle.crt}
      auth: {cert: {clientCert: {name: spike, key: svid.pem}, secretRef: {name: spike, key: key.pem}}}
      # Without this, the provider revokes its token after every reconciliation, which adds a permanent log entry.
      headers: {X-Spike-Token-Type: batch}
---
# Webhook provider with a token or a JWT-SVID.
apiVersion: external-secrets.io/v1
kind: SecretStore
metadata:
  name: spike-webhook
spec:
  provider:
    webhook:
      url: "https://spike.example.org:8200/secrets/{{ .remoteRef.key }}?version={{ .remoteRef.version }}&property={{ .remoteRef.property }}&unwrap=false"
      headers:
        Authorization: "Bearer {{ .spike.token }}"
        X-Tenant: acme # optional if the token is limited to one tenant
        X-Cluster: prod
        X-Namespace: web
      result: {jsonPath: "$.value"}
      caProvider: {type: ConfigMap, name: spire-bundle, key: bundle.crt}
      # The Secret needs the label external-secrets.io/type: webhook.
      secrets: [{name: spike, secretRef: {name: spike, key: token}}]
