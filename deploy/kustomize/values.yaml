# Not Kustomize's "images": a Job's pod is immutable, and the chart renames the bootstrap Job only for changes that it renders.
image:
  repository: registry.example.org/spike
  tag: "1"

# The default, selfSigned, is for evaluation only.
identity:
  mode: files
  # For a new release. Kustomize cannot see an installed one, which must keep its value.
  perNamespace: true
  files:
    certManager:
      enabled: true
      issuerRef: {name: spike-ca, kind: Issuer}
