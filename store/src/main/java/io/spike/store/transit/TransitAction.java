package io.spike.store.transit;

import io.spike.store.tenant.TenantPath;
import java.util.Arrays;
import java.util.Optional;

/**
 * What a policy can allow with transit keys. Each action has a path inside the tenant, on which the policy grants
 * {@code execute}. That permission has no effect on secrets, so the paths can coexist with secrets of the same name.
 */
public enum TransitAction {
  ENCRYPT("encrypt/"), DECRYPT("decrypt/"), REWRAP("rewrap/"), PLAINTEXT_DATA_KEY(
      "datakey/plaintext/"), WRAPPED_DATA_KEY("datakey/wrapped/"),
  /** Read a key's settings and version numbers. */
  READ("read/"),
  /** Create, rotate, configure, trim or delete a key. Its path is also the name of the key's metadata record. */
  MANAGE("manage/"),
  /** List key names. Its path has no key name, and is also the name of the metadata record that holds the list. */
  LIST("list");

  /** The start of all their paths. */
  public static final String PREFIX = "spike/system/transit/";

  private final String pathStart;

  TransitAction(String segments) {
    this.pathStart = PREFIX + segments;
  }

  /** The path inside a tenant; {@link #LIST} ignores the key. */
  public String path(String key) {
    return this == LIST ? pathStart : pathStart + key;
  }

  public String fullPath(String tenant, String key) {
    return new TenantPath(tenant, path(key)).fullPath();
  }

  /** The action that a path inside a tenant stands for. */
  public static Optional<TransitAction> ofPath(String path) {
    return Arrays.stream(values())
        .filter(action -> action == LIST ? path.equals(action.pathStart) : path.startsWith(action.pathStart))
        .findFirst();
  }

  public static Optional<TransitAction> ofFullPath(String fullPath) {
    return TenantPath.find(fullPath).map(TenantPath::path).flatMap(TransitAction::ofPath);
  }
}
