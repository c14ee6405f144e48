package io.spike.nexus.issuer;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;

/**
 * The groups in a verified JWT.
 *
 * @param names sorted and distinct
 * @param issuedAt when the JWT was issued, in whole seconds and not in the future
 */
public record ClaimedGroups(List<String> names, Instant issuedAt) {

  private static final int MAX_GROUPS = 256;

  static ClaimedGroups read(JwtClaims claims, String selector, Instant now) throws InvalidJwtException {
    Object value = claims.select(selector);
    if (value == null && (claims.select("/_claim_names/" + JwtClaims.claimName(selector)) != null
        || claims.select("hasgroups") != null)) {
      throw new InvalidJwtException("the provider left claim '" + selector + "' out because it is too long; make it"
          + " send only the groups that are assigned to this application");
    }
    // Providers omit the claim for a person without groups.
    List<?> values = value == null ? List.of() : value instanceof List<?> list ? list : List.of(value);
    if (values.size() > MAX_GROUPS
        || !values.stream().allMatch(each -> each instanceof String name && IssuerNames.isValidClaimedName(name))) {
      throw new InvalidJwtException("claim '" + selector + "' must list at most " + MAX_GROUPS + " groups, each "
          + IssuerNames.CLAIMED_NAME_RULE + "; filter the groups at the provider");
    }
    if (!(claims.select("iat") instanceof Date issued)) {
      throw new InvalidJwtException("claim 'iat' is missing, and a role with groups needs it to find the newest JWT");
    }
    return new ClaimedGroups(values.stream().map(String.class::cast).distinct().sorted().toList(),
        (issued.toInstant().isAfter(now) ? now : issued.toInstant()).truncatedTo(ChronoUnit.SECONDS));
  }
}
