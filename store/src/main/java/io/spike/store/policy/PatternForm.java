package io.spike.store.policy;

/**
 * Whether a policy's path pattern is matched against the full path or the tenant-relative one; fixed when the policy is
 * written. Codes are part of the storage format.
 */
public enum PatternForm {
  /** The full path, including {@code tenants/<t>/} for a tenant's secret. */
  FULL(1),
  /** The path inside the policy's own tenant. */
  INNER(2);

  private final int code;

  PatternForm(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }

  /** The form of a stored code; throws {@link IllegalArgumentException} for an unknown one. */
  public static PatternForm of(int code) {
    return switch (code) {
      case 1 -> FULL;
      case 2 -> INNER;
      default -> throw new IllegalArgumentException("pattern form " + code + " is unknown");
    };
  }

  /**
   * The form of a new policy. It is full for system tenant policies, and for a tenant policy whose pattern begins with
   * its own {@code tenants/<t>/} or matches only paths that begin with {@code tenants/}.
   *
   * @param tenant name of the policy's tenant, "" for the system tenant
   */
  public static PatternForm of(String tenant, String pathPattern) {
    String own = "tenants/" + tenant + "/";
    return tenant.isEmpty() || pathPattern.startsWith(own) || pathPattern.startsWith("^" + own)
        || PatternReach.of(pathPattern, PatternReach.TENANTS, INNER) instanceof PatternReach.Inside
            ? FULL
            : INNER;
  }
}
