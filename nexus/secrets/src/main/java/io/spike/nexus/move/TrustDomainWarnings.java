package io.spike.nexus.move;

import io.spike.nexus.access.IssuerScopedName;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.move.MovedPolicy;
import io.spike.store.move.MovedSecret;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Warns about imported secrets and policies whose identities cannot authenticate in this cluster. */
final class TrustDomainWarnings {

  /** The start of an ID, or of an alternative of an ID pattern, that spells out one trust domain or a group of them. */
  private static final Pattern TRUST_DOMAINS = Pattern
      .compile("(?i)spiffe://(?:\\((?:\\?:)?)?([a-z0-9_.|-]+)\\)?[/$]");

  private final Predicate<String> isTrustedDomain;

  TrustDomainWarnings(Predicate<String> isTrustedDomain) {
    this.isTrustedDomain = isTrustedDomain;
  }

  void addTo(ChunkImport run) throws DecryptionException {
    for (MovedSecret secret : run.chunk.secrets()) {
      checkTrustDomain(run, "secret " + run.fullPath(secret.path()),
          MetadataFields.decode(secret.metadata()).attributes().spiffeId());
    }
    for (MovedPolicy policy : run.chunk.policies()) {
      IssuerScopedName.ofGrantee(policy.text().spiffeIdPattern()).ifPresentOrElse(
          group -> run.warn("policy " + policy.name() + " grants to a group of the issuer " + group.qualifiedIssuer()
              + "; check that this cluster's issuer of that name has the same provider"),
          () -> checkTrustDomain(run, "policy " + policy.name(), policy.text().spiffeIdPattern()));
    }
  }

  private void checkTrustDomain(ChunkImport run, String what, String idOrPattern) {
    TRUST_DOMAINS.matcher(idOrPattern.replaceAll("\\\\([./-])", "$1").replace("[.]", ".")).results()
        .flatMap(id -> Arrays.stream(id.group(1).toLowerCase(Locale.ROOT).split("\\|"))).distinct()
        .filter(domain -> !domain.isEmpty() && !isTrustedDomain.test(domain))
        .forEach(domain -> run.warn(what + " names the trust domain " + domain
            + ", whose SVIDs this cluster does not accept; change its SPIFFE ID, or federate with that trust domain"));
  }
}
