package io.spike.cli.importing.acl;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** A caller's permissions in one mount, and what it loses. */
public record Translation(Map<PathRange, Set<Permission>> grants, List<Loss> losses) {
  /** @param paths as in a Vault policy */
  public record Loss(String capability, String paths, String reason) {}
}
