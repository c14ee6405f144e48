package io.spike.cli.tenancy;

import static io.spike.cli.tenancy.NamespaceManifests.quoted;

import java.util.List;

/**
 * The Gatekeeper mutations that send one tenant's pods to its nodes. Each tenant needs its own, because an Assign cannot
 * read a value from the namespace's labels.
 */
final class GatekeeperMutations {

  /** Gatekeeper limits the name of a mutation to 63 characters. */
  static final int MAX_TENANT_LENGTH = 63 - ".default-affinity".length();

  private static final String NODE_SELECTOR_TERMS = "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms";
  private static final String TENANT_KEY_SELECTOR = "[key: \"" + Labels.TENANT + "\"]";

  private GatekeeperMutations() {}

  /** The dot keeps one tenant's names apart from another's. */
  static List<String> names(String tenant) {
    return List.of(tenant + ".default-affinity", tenant + ".extend-affinity", tenant + ".toleration");
  }

  /** The first is for a pod without required node affinity, and the second adds to each term of a pod that has it. */
  static String yaml(String tenant) {
    List<String> names = names(tenant);
    String requirement = "{key: %s, operator: In, values: [%s]}".formatted(Labels.TENANT, quoted(tenant));
    return assignManifest(names.get(0), tenant, NODE_SELECTOR_TERMS, "[{matchExpressions: [" + requirement + "]}]")
        + assignManifest(names.get(1), tenant,
            NODE_SELECTOR_TERMS + "[matchExpressions: *].matchExpressions" + TENANT_KEY_SELECTOR, requirement)
        + assignManifest(names.get(2), tenant, "spec.tolerations" + TENANT_KEY_SELECTOR,
            "{key: %s, operator: Equal, value: %s, effect: NoSchedule}".formatted(Labels.TENANT, quoted(tenant)));
  }

  /** Only for new pods, because affinity is immutable. It overwrites nothing, so that a wrong value is rejected. */
  private static String assignManifest(String name, String tenant, String location, String value) {
    return """
        ---
        apiVersion: mutations.gatekeeper.sh/v1
        kind: Assign
        metadata:
          name: %1$s
          labels:
            spike.ist/tenant: %2$s
        spec:
          applyTo:
            - groups: [""]
              versions: [v1]
              kinds: [Pod]
              operations: [CREATE]
          match:
            scope: Namespaced
            namespaceSelector:
              matchLabels:
                spike.ist/tenant: %2$s
                spike.ist/sole-tenant: "true"
          location: '%3$s'
          parameters:
            pathTests:
              - subPath: '%3$s'
                condition: MustNotExist
            assign:
              value: %4$s
        """.formatted(name, quoted(tenant), location, value);
  }
}
