package io.spike.store.tenant;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A secret's location: its tenant and its path inside the tenant, byte for byte as sent, never normalized.
 *
 * @param tenant name, empty for the system tenant
 * @param path not empty
 */
public record TenantPath(String tenant, String path) {

  /** Valid tenant names. */
  public static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,62}");
  private static final String ROOT = "tenants/";
  private static final int MAX_NAME_LENGTH = 63;
  private static final Pattern RESERVED = Pattern.compile("/*tenants(/.*)?", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

  /**
   * Splits a full path: exactly {@code tenants/<name>/<path>} names a tenant, everything else is the system tenant's.
   *
   * @throws IllegalArgumentException with one sentence, when the first segment is {@code tenants} in any case and the
   *     path is not of that form, or the path is empty
   */
  public static TenantPath parse(String full) {
    return find(full).orElseThrow(() -> new IllegalArgumentException(full.isEmpty()
        ? "path is empty"
        : "path '" + full + "' starts with 'tenants' but is not of the form tenants/<name>/<path>"));
  }

  /** As {@link #parse}; empty where that throws. */
  public static Optional<TenantPath> find(String full) {
    int slash = full.startsWith(ROOT) ? full.indexOf('/', ROOT.length()) : -1;
    if (slash >= 0 && slash < full.length() - 1 && isName(full, ROOT.length(), slash)) {
      return Optional.of(new TenantPath(full.substring(ROOT.length(), slash), full.substring(slash + 1)));
    }
    return full.isEmpty() || RESERVED.matcher(full).matches()
        ? Optional.empty()
        : Optional.of(new TenantPath("", full));
  }

  /** As {@link #NAME}, which is too slow for the dozens of times that each request asks. */
  private static boolean isName(String text, int from, int to) {
    for (int i = from; i < to; i++) {
      char c = text.charAt(i);
      if (!((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || (c == '-' && i > from))) {
        return false;
      }
    }
    return to > from && to - from <= MAX_NAME_LENGTH;
  }

  /** The tenant that holds every path with this prefix; empty unless it starts with {@code tenants/<name>/}. */
  public static String tenantOfPrefix(String prefix) {
    return prefix.startsWith("tenants/") ? find(prefix + "-").map(TenantPath::tenant).orElse("") : "";
  }

  /** The path as callers send it: {@code tenants/<name>/<path>}, or just the path in the system tenant. */
  public String fullPath() {
    return tenant.isEmpty() ? path : "tenants/" + tenant + "/" + path;
  }

  @Override
  public String toString() {
    return fullPath();
  }
}
