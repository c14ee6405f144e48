package io.spike.nexus.issuer;

import io.spike.api.IssuerRole;
import java.time.Instant;
import java.util.List;

/**
 * The groups in a verified JWT.
 *
 * @param names sorted and distinct
 * @param issuedAt when the JWT was issued, in whole seconds and not further ahead than clocks may differ
 */
public record ClaimedGroups(List<String> names, Instant issuedAt) {

  static final int MAX_GROUPS = 256;

  static ClaimedGroups read(JwtClaims claims, IssuerRole role, Instant now) throws InvalidJwtException {
    String selector = role.groupsClaim();
    Object value = claims.select(selector);
    if (value == null && claims.isOmittedForLength(selector)) {
      throw new InvalidJwtException("the provider left claim '" + selector + "' out because it is too long; make it"
          + " send only the groups that are assigned to this application");
    }
    // Providers omit the claim for a person without groups.
    List<?> claimed = value == null ? List.of() : value instanceof List<?> list ? list : List.of(value);
    List<?> values = claimed.stream().filter(each -> !(each instanceof String name) || passesFilter(role, name))
        .toList();
    if (values.size() > MAX_GROUPS
        || !values.stream().allMatch(each -> each instanceof String name && IssuerNames.isValidClaimedName(name))) {
      throw new InvalidJwtException("claim '" + selector + "' must list at most " + MAX_GROUPS + " groups, each "
          + IssuerNames.CLAIMED_NAME_RULE
          + "; an administrator can select fewer with 'spike auth role update --groups-filter'");
    }
    return new ClaimedGroups(values.stream().map(String.class::cast).distinct().sorted().toList(),
        claims.issuedAt(now).orElseThrow(() -> new InvalidJwtException(
            "claim 'iat' is missing, and a role with groups needs it to find the newest JWT")));
  }

  static boolean passesFilter(IssuerRole role, String group) {
    return role.groupsFilter().isEmpty() || JwtClaims.matchesAny(role.groupsFilter(), group);
  }
}
