package io.spike.identity;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Takes the trust domain from the process's own SVID where no setting places any role. That never changes a working
 * configuration: it applies only to a process without the default domain's bundle, which could verify no peer in a role.
 */
public final class OwnTrustDomain {

  private OwnTrustDomain() {}

  /**
   * Whether {@link #addTo} can have an effect.
   *
   * @param holdsKeys such a server also needs {@code SPIKE_TRUST_ROOT} to name the domain; otherwise a certificate from
   *     the wrong CA would open its data to that CA's identities
   */
  public static boolean isNeeded(Roles configured, SvidConfig svid, boolean holdsKeys) {
    return configured.isDerivable() && (!holdsKeys || namesDomain(configured)) && svid.isRepeatable();
  }

  private static boolean namesDomain(Roles configured) {
    return !configured.trustDomain().equals(Roles.DEFAULT_TRUST_ROOT);
  }

  /** Returns {@code environment}, with {@code SPIKE_TRUST_DOMAIN} if the SVID determines it. Requires {@link #isNeeded}. */
  public static Map<String, String> addTo(Map<String, String> environment, Roles configured, SvidConfig svid,
      Duration timeout) throws IdentityUnavailableException {
    Identity own = fetch(svid, timeout);
    String domain = own.id().trustDomain();
    if (own.bundles().containsKey(Roles.DEFAULT_TRUST_ROOT)
        || (namesDomain(configured) && !domain.equals(configured.trustDomain()))) {
      return environment;
    }
    Map<String, String> completed = new HashMap<>(environment);
    completed.put(Roles.TRUST_DOMAIN, domain);
    return completed;
  }

  /** Prefers the default domain if the Workload API offers several SVIDs. */
  private static Identity fetch(SvidConfig svid, Duration timeout) throws IdentityUnavailableException {
    DefaultDomainSelector selector = new DefaultDomainSelector();
    try {
      return svid.fetch(timeout, selector);
    } catch (IdentityUnavailableException e) {
      if (!selector.wasOfferedAny) {
        throw e;
      }
      return svid.fetch(timeout, id -> true);
    }
  }

  /** The next step, as a clause, for a process that has refused {@code id}. */
  static String advice(SpiffeId id) {
    return "if that is the right ID, set " + Roles.TRUST_DOMAIN + "=" + id.trustDomain()
        + " and check any trust root that overrides it";
  }

  private static final class DefaultDomainSelector implements Predicate<SpiffeId> {
    private boolean wasOfferedAny;

    @Override
    public boolean test(SpiffeId id) {
      wasOfferedAny = true;
      return id.trustDomain().equals(Roles.DEFAULT_TRUST_ROOT);
    }
  }
}
