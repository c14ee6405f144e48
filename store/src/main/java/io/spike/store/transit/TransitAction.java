package io.spike.store.transit;

import io.spike.api.secret.TransitPaths;
import io.spike.store.tenant.TenantPath;
import java.util.Arrays;
import java.util.Optional;

/**
 * What a policy can allow with transit keys. Each action has a path inside the tenant, on which the policy grants
 * {@code execute}. That permission has no effect on secrets, so the paths can coexist with secrets of the same name.
 */
public enum TransitAction {
  ENCRYPT("encrypt"), DECRYPT("decrypt"), REWRAP("rewrap"), PLAINTEXT_DATA_KEY(
      "datakey/plaintext"), WRAPPED_DATA_KEY("datakey/wrapped"),
  /** Read a key's settings and version numbers. */
  READ("read"),
  /** Create, rotate, configure, trim or delete a key. Its path is also the name of the key's metadata record. */
  MANAGE("manage"),
  /** List key names. Its path has no key name, and is also the name of the metadata record that lists the keys of all mounts. */
  LIST("list");

  /** The start of all their paths. */
  public static final String PREFIX = TransitPaths.PREFIX;

  private final String word;

  TransitAction(String word) {
    this.word = word;
  }

  /** The path inside a tenant, for a key's {@linkplain TransitPaths qualified name}; {@link #LIST} uses only its mount. */
  public String path(String key) {
    return TransitPaths.policyPath(TransitPaths.mountOf(key), word, TransitPaths.keyOf(key));
  }

  /** The inverse of {@link #path}; empty for any other path. */
  public Optional<String> keyOf(String path) {
    return path.startsWith(PREFIX) ? TransitPaths.parsePolicyPath(path, word) : Optional.empty();
  }

  public String fullPath(String tenant, String key) {
    return new TenantPath(tenant, path(key)).fullPath();
  }

  /** The action that a path inside a tenant stands for. */
  public static Optional<TransitAction> ofPath(String path) {
    return Arrays.stream(values())
        .filter(action -> action.keyOf(path).isPresent())
        .findFirst();
  }

  public static Optional<TransitAction> ofFullPath(String fullPath) {
    return TenantPath.find(fullPath).map(TenantPath::path).flatMap(TransitAction::ofPath);
  }
}
