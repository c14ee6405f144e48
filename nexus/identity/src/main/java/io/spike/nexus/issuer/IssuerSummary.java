package io.spike.nexus.issuer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.AppRoleSettings;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.store.EventStore;
import io.spike.store.IssuerAccess;
import io.spike.store.crypto.Crypto;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Describes an issuer in one line for audit reports: whom it trusts, and who gets which identity. */
public final class IssuerSummary {

  private static final int FINGERPRINT_BYTES = 8;

  private IssuerSummary() {}

  /** The issuer as of the entry at {@code upTo}, without its client secret; empty if it did not exist. */
  public static String asOf(EventStore store, int tenant, String name, long upTo) {
    long sequence = store.issuers().definitionSequence(tenant, name, upTo);
    if (sequence == 0) {
      return "";
    }
    Issuer issuer = IssuerRegistry.decode(IssuerAccess.of(store).definition(sequence));
    return "version " + sequence + ": "
        + (issuer.isAppRole() ? "AppRole" : issuer.issuer() + " for " + String.join(",", issuer.audiences()))
        + conditions(issuer.boundClaims())
        + labeled(", keys ", issuer.discoveryUrl() + issuer.jwksUrl() + fingerprint(issuer.keys()))
        + labeled(", CA ", fingerprint(issuer.caBundle()))
        + labeled(", client ", issuer.clientId()) + labeled(", subject from ", issuer.subjectClaim())
        + labeled(", default role ", issuer.defaultRole()) + (issuer.expireAtWarnAfter() ? ", expiry at warnafter" : "")
        + (issuer.ignoreWarnAfter() ? ", ignoring warnafter" : "")
        + (issuer.allowMissingIss() ? ", also without iss" : "")
        + issuer.roles().stream().map(IssuerSummary::describe).collect(Collectors.joining())
        + labeled("; blocked: ", String.join(", ", issuer.blockedSubjects()));
  }

  private static String describe(IssuerRole role) {
    return "; role " + role.name() + " is " + role.spiffeId() + conditions(role.boundClaims())
        + labeled(", groups from ", role.groupsClaim()) + describe(role.appRoleOrDefaults())
        + labeled(", token creation: ", role.tokenCreation());
  }

  private static String describe(AppRoleSettings role) {
    return labeled(", from ", String.join("|", role.boundCidrs()))
        + (role.secretIdTtlSeconds() == 0 ? "" : ", secret ID TTL " + role.secretIdTtlSeconds() + "s")
        + (role.secretIdUses() == 0 ? "" : ", secret ID uses " + role.secretIdUses());
  }

  private static String conditions(Map<String, List<String>> claims) {
    return labeled(" if ",
        claims.entrySet().stream().map(claim -> claim.getKey() + "=" + String.join("|", claim.getValue())).sorted()
            .collect(Collectors.joining(" and ")));
  }

  private static String fingerprint(String text) {
    return text.isEmpty()
        ? ""
        : "sha256:" + HexFormat.of().formatHex(Crypto.sha256(text.getBytes(UTF_8)), 0, FINGERPRINT_BYTES);
  }

  private static String labeled(String label, String value) {
    return value.isEmpty() ? "" : label + value;
  }
}
