# Copies the Kubernetes Secret "session" into SPIKE, through the SecretStore of vault.yaml. See docs/guides/external-secrets.md.
apiVersion: external-secrets.io/v1alpha1
kind: PushSecret
metadata:
  name: session
  namespace: web
spec:
  refreshInterval: 5m
  secretStoreRefs: [{name: spike}]
  selector:
    secret: {name: session}
  data:
    - match:
        remoteRef: {remoteKey: clusters/prod/namespaces/web/secrets/pushed-session}
