# Renders the chart, and adds a namespace and a cert-manager CA. Set the image and identity.perNamespace in values.yaml, then:
#   kustomize build --enable-helm deploy/kustomize | kubectl apply --server-side -f -
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

resources:
  - namespace.yaml
  - issuer.yaml

helmGlobals:
  chartHome: ../helm
helmCharts:
  - name: spike
    releaseName: spike
    namespace: spike
    valuesFile: values.yaml
    skipTests: true

# Change anything for which the chart has no value, except the bootstrap Job's pod; see values.yaml.
patches:
  - target: {kind: StatefulSet, name: spike-nexus}
    patch: |
      - {op: add, path: /spec/revisionHistoryLimit, value: 3}
