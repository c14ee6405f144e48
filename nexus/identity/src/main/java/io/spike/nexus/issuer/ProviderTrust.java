package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * How far the OIDC provider behind a configured JWT issuer is trusted with interactive logins, which need a client ID.
 * A system issuer is one that belongs to no tenant. Whoever runs a provider can forward its users to another one and
 * collect their codes (RFC 9700, section 4.4), whatever name and client ID its issuer has. Decided at each login from
 * the current issuers, so it does not matter when or how they were stored.
 */
public enum ProviderTrust {

  /** A system issuer has this provider, or a superuser chose it and there is no other one to attack. */
  TRUSTED,
  /** A superuser chose it for a tenant. Logins need a {@link io.spike.api.access.MixUpDefense}; the device flow has none. */
  UNTRUSTED,
  /** A tenant's administrator could have chosen it, so nobody is sent there. */
  UNAPPROVED;

  /** What to do about an unapproved provider. */
  public static final String HOW_TO_APPROVE = "a superuser must replace the issuer's static keys with --discovery-url, or "
      + "create a system issuer with a client ID and the same provider URL and CA";

  /** @param hasOthers whether the cluster may have a provider other than this issuer's */
  static ProviderTrust of(Issuer issuer, List<Issuer> systemIssuers, BooleanSupplier hasOthers) {
    if (issuer.tenant().isEmpty() || systemIssuers.stream().anyMatch(system -> hasSameProvider(system, issuer))) {
      return TRUSTED;
    }
    if (!isChosenBySuperuser(issuer)) {
      return UNAPPROVED;
    }
    return hasOthers.getAsBoolean() ? UNTRUSTED : TRUSTED;
  }

  /** Whether people can sign in through {@code other} at a provider that is not that of {@code issuer}. */
  static boolean hasOtherProvider(Issuer other, Issuer issuer) {
    return !other.clientId().isEmpty() && isChosenBySuperuser(other) && !other.issuer().equals(issuer.issuer());
  }

  /** A provider includes its CA, because whoever chooses that can impersonate the URL. */
  static boolean hasSameProvider(Issuer one, Issuer other) {
    return !one.clientId().isEmpty() && !other.clientId().isEmpty() && one.issuer().equals(other.issuer())
        && one.caBundle().strip().equals(other.caBundle().strip());
  }

  /**
   * No version has let a tenant's administrator set a {@link KeyLocation}, which includes the provider's URL and CA.
   */
  private static boolean isChosenBySuperuser(Issuer issuer) {
    return issuer.tenant().isEmpty() || KeyLocation.of(issuer).isPresent();
  }
}
