package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Identifies where issuers get their signing keys, so that they can be compared. Fetches nothing. */
public final class KeySourceIds {

  private static final String OWN_KUBERNETES_CLUSTER = "https://kubernetes.default.svc.cluster.local";
  /** Whole URLs, because a host such as gitlab.com also serves its users' files. */
  private static final Set<String> WELL_KNOWN = Stream
      .concat(PublicIdentityProvider.urls(), Stream.of(OWN_KUBERNETES_CLUSTER))
      .map(url -> new KeyLocation(url, url, "", "").initialUrl().toString()).collect(Collectors.toUnmodifiableSet());

  private KeySourceIds() {}

  /** The URL that the issuer fetches, or the thumbprint of each static key. */
  public static Set<String> of(Issuer issuer) {
    return issuer.keys().isEmpty()
        ? KeyLocation.of(issuer).map(location -> Set.of(location.initialUrl().toString())).orElse(Set.of())
        : PublicKeys.parseStatic(issuer.keys()).stream().map(PublicKeys::thumbprint).collect(Collectors.toSet());
  }

  /** Whether it is the discovery URL of a provider whose keys an issuer's author cannot choose. */
  public static boolean isWellKnown(String id) {
    return WELL_KNOWN.contains(id);
  }
}
