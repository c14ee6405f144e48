# Not Kustomize's "images": a Job's pod is immutable, and the chart renames the bootstrap Job only for changes that it renders.
image:
  repository: registry.example.org/spike
  tag: "1"

# The default, selfSigned, is for evaluation only.
identity:
  mode: files
  # Required: true for a new release. An installed one must keep its value, which was false by default before 0.5.0.
  # perNamespace: true
  files:
    certManager:
      enabled: true
      issuerRef: {name: spike-ca, kind: Issuer}
