package io.spike.store.policy;

/**
 * A group as policies name it, {@code group:ISSUER:NAME}, in place of a SPIFFE ID pattern. The text is literal. Policy
 * lookups take it in place of a caller's SPIFFE ID.
 */
public final class GroupGrantee {

  private static final String PREFIX = "group:";

  private GroupGrantee() {}

  /** @param issuer {@code NAME} or {@code tenants/TENANT/NAME}; never contains a colon */
  public static String of(String issuer, String group) {
    return PREFIX + issuer + ":" + group;
  }

  /** No SPIFFE ID and no ID pattern that any version accepts begins like a group. */
  public static boolean isGroup(String grantee) {
    return grantee.startsWith(PREFIX);
  }

  /** {@code ISSUER:NAME}. */
  public static String qualifiedName(String grantee) {
    return grantee.substring(PREFIX.length());
  }
}
