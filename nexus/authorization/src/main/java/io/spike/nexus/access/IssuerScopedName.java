package io.spike.nexus.access;

import io.spike.store.policy.GroupGrantee;
import io.spike.store.tenant.TenantPath;
import java.util.Optional;

/**
 * A subject or a group, which means something only together with its issuer: {@code ISSUER:NAME}, or
 * {@code tenants/TENANT/ISSUER:NAME}. No issuer's name has a colon or starts with {@code tenants/}, so no issuer can
 * produce another's names.
 *
 * @param tenant the issuer's tenant; empty for a system issuer
 */
public record IssuerScopedName(String tenant, String issuer, String name) {

  /** Empty if the text has no colon or an invalid tenant. */
  public static Optional<IssuerScopedName> parse(String text) {
    int colon = text.indexOf(':');
    return colon < 1
        ? Optional.empty()
        : TenantPath.find(text.substring(0, colon))
            .map(issuer -> new IssuerScopedName(issuer.tenant(), issuer.path(), text.substring(colon + 1)));
  }

  /** The group that a policy names; empty for a SPIFFE ID pattern or a malformed group. */
  public static Optional<IssuerScopedName> ofGrantee(String grantee) {
    return GroupGrantee.isGroup(grantee) ? parse(GroupGrantee.qualifiedName(grantee)) : Optional.empty();
  }

  /** The group of this name, as policies name it. */
  public String toGrantee() {
    return GroupGrantee.of(qualifiedIssuer(), name);
  }

  public String qualifiedIssuer() {
    return (tenant.isEmpty() ? "" : "tenants/" + tenant + "/") + issuer;
  }

  @Override
  public String toString() {
    return qualifiedIssuer() + ":" + name;
  }
}
