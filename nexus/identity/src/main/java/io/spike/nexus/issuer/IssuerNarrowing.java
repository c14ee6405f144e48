package io.spike.nexus.issuer;

import io.spike.api.AppRoleSettings;
import io.spike.api.Issuer;
import io.spike.api.IssuerChange;
import io.spike.api.IssuerRole;
import io.spike.api.text.GoDuration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a change of an issuer may widen access. Closed and suspended tenants, restores, and the dry runs behind
 * the commands' reports all use this rule.
 */
final class IssuerNarrowing {
  private final List<IssuerChange> changes;
  /** Names the issuer or role that this instance compares. */
  private final String prefix;

  private IssuerNarrowing(List<IssuerChange> changes, String prefix) {
    this.changes = changes;
    this.prefix = prefix;
  }

  /** Whether the change provably gives nobody more access. Both must be valid. */
  static boolean onlyRevokes(@Nullable Issuer old, Issuer next) {
    return changes(old, next).stream().noneMatch(IssuerChange::mayWiden);
  }

  /** What the change removes or may widen; empty if it only adds or tightens conditions. */
  static List<IssuerChange> changes(@Nullable Issuer old, Issuer next) {
    if (old == null) {
      return List.of(new IssuerChange("new issuer", false, true));
    }
    List<IssuerChange> changes = new ArrayList<>();
    new IssuerNarrowing(changes, "issuer: ").compareSettings(old, next);
    for (IssuerRole role : old.roles()) {
      String label = "role '" + role.name() + "'";
      next.findRole(role.name()).ifPresentOrElse(
          changed -> new IssuerNarrowing(changes, label + ": ").compareRole(old, role, changed),
          () -> changes.add(new IssuerChange(label, true, false)));
    }
    next.roles().stream().filter(role -> old.findRole(role.name()).isEmpty())
        .forEach(role -> changes.add(new IssuerChange("new role '" + role.name() + "'", false, true)));
    return changes;
  }

  /** The settings that have no narrower value, so that any change of them may widen access. */
  static Issuer fixedFields(Issuer issuer) {
    return issuer.toBuilder().audiences(List.of()).keys("").boundClaims(Map.of()).roles(List.of()).version(0)
        .blocks(List.of()).expireAtWarnAfter(false).ignoreWarnAfter(false).allowMissingIss(false).build();
  }

  private void compareSettings(Issuer old, Issuer next) {
    compareClaims(old.boundClaims(), next.boundClaims());
    addRemovalIf(
        !old.clientId().isEmpty() && !old.clientId().equals(next.clientId())
            && next.audiences().contains(old.clientId()),
        "client ID " + old.clientId() + " (it remains an audience, and then accepts other clients' JWTs)");
    addRemovalIf(!old.clientSecret().isEmpty() && next.clientSecret().isEmpty(), "client secret");
    addRemovalIf((old.expireAtWarnAfter() && !next.expireAtWarnAfter())
        || (!old.ignoreWarnAfter() && next.ignoreWarnAfter()), "expiry at warnafter");
    addRemovalIf(!old.allowMissingIss() && next.allowMissingIss(), "required claim iss");
    addRemovalIf(!old.blockedSubjects().stream().allMatch(new BlockedLogins(next.blocks())::isBlocked), "a block");
    addWideningIf(!old.defaultRole().equals(next.defaultRole()), "default role " + next.effectiveDefaultRole());
    addWideningIf(!fixedFields(old).equals(fixedFields(next).toBuilder().defaultRole(old.defaultRole()).build()),
        "other provider or client settings");
    addWideningIf(!old.audiences().containsAll(next.audiences()), "a new audience");
    addWideningIf(hasNewKey(old.keys(), next.keys()), "new keys");
  }

  private static boolean hasNewKey(String old, String next) {
    return !old.equals(next)
        && (old.isEmpty() || next.isEmpty() || !PublicKeys.parseStatic(old).containsAll(PublicKeys.parseStatic(next)));
  }

  private void compareRole(Issuer oldIssuer, IssuerRole old, IssuerRole next) {
    addWideningIf(!old.spiffeId().equals(next.spiffeId()), "SPIFFE ID " + next.spiffeId());
    compareClaims(old.boundClaims(), next.boundClaims());
    // A further bound claim can enable a role that was disabled for admitting outsiders.
    addWideningIf(old.id() != next.id() && PublicIdentityProvider.findIfAdmitsOutsiders(oldIssuer, old).isPresent(),
        "it may have been disabled for admitting outsiders");
    compareGroups(old, next);
    if (!old.tokenType().equals(next.tokenType())) {
      addRemovalIf(next.tokenType().isEmpty(), "token type " + old.tokenType());
      addWideningIf(!next.tokenType().isEmpty(), "token type " + next.tokenType());
    }
    compareLimit("TTL", old.ttlSeconds(), next.ttlSeconds(), IssuerNarrowing::formatSeconds);
    compareLimit("maximum TTL", old.maxTtlSeconds(), next.maxTtlSeconds(), IssuerNarrowing::formatSeconds);
    // A role that does not mention it lies between the two values, because its meaning depends on the feature level.
    addRemovalIf(old.tokenCreation().equals(IssuerRole.DENY) && !next.tokenCreation().equals(IssuerRole.DENY),
        "denial of token creation");
    addWideningIf(old.tokenCreation().isEmpty() && next.canCreateTokens(), "token creation");
    compareAppRole(old.appRoleOrDefaults(), next.appRoleOrDefaults());
  }

  private void compareGroups(IssuerRole old, IssuerRole next) {
    if (!next.groupsClaim().isEmpty()) {
      addWideningIf(!old.groupsClaim().equals(next.groupsClaim()), "groups claim " + next.groupsClaim());
      addRemovalIf(!keepsRestriction(old.groupsFilter(), next.groupsFilter()),
          "groups filter " + String.join(", ", old.groupsFilter()));
    } else if (!old.groupsClaim().isEmpty()) {
      changes.add(new IssuerChange(prefix + "groups claim " + old.groupsClaim(), true, false));
    }
  }

  private void compareAppRole(AppRoleSettings old, AppRoleSettings next) {
    addWideningIf(!old.roleId().equals(next.roleId()), "another role ID");
    compareLimit("secret ID TTL", old.secretIdTtlSeconds(), next.secretIdTtlSeconds(), IssuerNarrowing::formatSeconds);
    compareLimit("secret ID uses", old.secretIdUses(), next.secretIdUses(), Long::toString);
    addRemovalIf(!keepsAddresses(old.boundCidrs(), next.boundCidrs()), "addresses " + String.join(",", old.boundCidrs())
        + " (becomes " + (next.boundCidrs().isEmpty() ? "any" : String.join(",", next.boundCidrs())) + ")");
  }

  private static boolean keepsAddresses(List<String> old, List<String> next) {
    return old.isEmpty() || (!next.isEmpty() && next.stream().allMatch(range -> AddressRange.isAllowed(old, range)));
  }

  private void compareClaims(Map<String, List<String>> old, Map<String, List<String>> next) {
    old.forEach((claim, values) -> {
      List<String> accepted = next.getOrDefault(claim, List.of());
      addRemovalIf(!keepsRestriction(values, accepted), "bound claim " + claim + "=" + String.join("|", values)
          + (accepted.isEmpty() ? "" : " (becomes " + claim + "=" + String.join("|", accepted) + ")"));
    });
  }

  /** An empty list accepts everything. */
  private static boolean keepsRestriction(List<String> old, List<String> next) {
    return old.isEmpty() || (!next.isEmpty() && old.containsAll(next));
  }

  /** 0 stands for the maximum. */
  private void compareLimit(String name, long old, long next, LongFunction<String> format) {
    if (old != 0) {
      addRemovalIf(next == 0, name + " " + format.apply(old));
      addWideningIf(next > old, name + " " + format.apply(next) + " instead of " + format.apply(old));
    }
  }

  private static String formatSeconds(long seconds) {
    return GoDuration.format(Duration.ofSeconds(seconds));
  }

  /** For a removed condition, which may widen access too. */
  private void addRemovalIf(boolean isRemoved, String condition) {
    if (isRemoved) {
      changes.add(new IssuerChange(prefix + condition, true, true));
    }
  }

  private void addWideningIf(boolean mayWiden, String setting) {
    if (mayWiden) {
      changes.add(new IssuerChange(prefix + setting, false, true));
    }
  }
}
