package io.spike.cli.importing;

import io.spike.cli.importing.acl.VaultRule;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Asks Vault what a set of policies allows, with a batch token, which Vault does not store. Thread-safe. */
final class VaultCapabilities {
  private VaultCapabilities() {}

  /** The capabilities by path. Empty if this token may not ask, or if the answer would depend on an entity or on a request's parameters. */
  static Optional<VaultFields> ask(VaultApi source, VaultCaller caller, List<String> paths)
      throws IOException, InterruptedException {
    // Without any policy, the token would inherit those of its creator.
    if (caller.hasTemplates() || caller.rules().stream().anyMatch(VaultRule::isConditional)
        || caller.policies().isEmpty()
        || caller.policies().contains("root"))
      return Optional.empty();
    try {
      String token = source
          .post("auth/token/create-orphan",
              Map.of("type", "batch", "ttl", "5m", "policies", List.copyOf(caller.policies()),
                  "no_default_policy", !caller.policies().contains("default"), "display_name", "spike-verify"),
              "auth")
          .text("client_token");
      return Optional.of(source.post("sys/capabilities", Map.of("token", token, "paths", paths), "data"))
          .filter(capabilities -> capabilities.names().containsAll(paths));
    } catch (VaultApi.StatusException e) {
      if (!e.isItemSpecific())
        throw e;
      return Optional.empty();
    }
  }
}
