# Values for Gatekeeper's Helm chart. By default its webhooks fail open: while Gatekeeper is down, every pod is admitted.
validatingWebhookFailurePolicy: Fail
mutatingWebhookFailurePolicy: Fail
# By default the webhooks receive every resource, so no node could register while Gatekeeper is down. If you have
# constraints or mutations for other resources, add those here: Gatekeeper does not see them otherwise.
validatingWebhookCustomRules:
  # These subresources change a pod's spec. Binding, eviction and status must keep working without Gatekeeper.
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [pods, pods/ephemeralcontainers, pods/resize]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  # Gatekeeper rejects invalid templates, constraints and mutations through the same webhook.
  - apiGroups:
      - config.gatekeeper.sh
      - constraints.gatekeeper.sh
      - expansion.gatekeeper.sh
      - externaldata.gatekeeper.sh
      - mutations.gatekeeper.sh
      - templates.gatekeeper.sh
    apiVersions: ["*"]
    resources: ["*"]
    operations: [CREATE, UPDATE]
    scope: "*"
mutatingWebhookCustomRules:
  - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE], scope: Namespaced}
# System pods, such as the network plugin, must be able to start while Gatekeeper is down.
validatingWebhookExemptNamespacesLabels: &exempt
  kubernetes.io/metadata.name: [kube-system, kube-node-lease]
  spike.ist/system: ["true"]
mutatingWebhookExemptNamespacesLabels: *exempt
# Seconds between audits of existing pods.
auditInterval: 60
