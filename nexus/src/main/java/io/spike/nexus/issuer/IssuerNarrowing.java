package io.spike.nexus.issuer;

import io.spike.api.AppRoleSettings;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Recognizes the changes of an issuer that provably give nobody more access. */
final class IssuerNarrowing {

  private IssuerNarrowing() {}

  /** Both must be valid. A field that has no rule here must be unchanged. */
  static boolean onlyRevokes(@Nullable Issuer old, Issuer next) {
    return old != null && fixedFields(old).equals(fixedFields(next)) && old.audiences().containsAll(next.audiences())
        && hasNoNewKey(old.keys(), next.keys()) && keepsClaims(old.boundClaims(), next.boundClaims())
        && old.blockedSubjects().stream().allMatch(new BlockedLogins(next.blocks())::isBlocked)
        && next.roles().stream().allMatch(role -> old.roles().stream()
            .anyMatch(previous -> previous.name().equals(role.name()) && onlyRevokes(previous, role)
            // A further bound claim can enable a role that was disabled for admitting outsiders.
                && (previous.id() == role.id()
                    || PublicIdentityProvider.findIfAdmitsOutsiders(old, previous).isEmpty())));
  }

  static Issuer fixedFields(Issuer issuer) {
    return issuer.toBuilder().audiences(List.of()).keys("").boundClaims(Map.of()).roles(List.of()).version(0)
        .blocks(List.of()).build();
  }

  private static boolean hasNoNewKey(String old, String next) {
    return old.equals(next) || PublicKeys.parseStatic(old).containsAll(PublicKeys.parseStatic(next));
  }

  private static boolean onlyRevokes(IssuerRole old, IssuerRole next) {
    AppRoleSettings before = old.appRoleOrDefaults();
    AppRoleSettings after = next.appRoleOrDefaults();
    return old.spiffeId().equals(next.spiffeId()) && old.tokenType().equals(next.tokenType())
        && keepsClaims(old.boundClaims(), next.boundClaims())
        && keepsLimit(old.ttlSeconds(), next.ttlSeconds()) && keepsLimit(old.maxTtlSeconds(), next.maxTtlSeconds())
        && (next.groupsClaim().isEmpty() || (old.groupsClaim().equals(next.groupsClaim())
            && keepsRestriction(old.groupsFilter(), next.groupsFilter())))
        && before.roleId().equals(after.roleId()) && keepsLimit(before.secretIdTtlSeconds(), after.secretIdTtlSeconds())
        && keepsLimit(before.secretIdUses(), after.secretIdUses())
        && keepsAddresses(before.boundCidrs(), after.boundCidrs());
  }

  private static boolean keepsAddresses(List<String> old, List<String> next) {
    return old.isEmpty() || (!next.isEmpty() && next.stream().allMatch(range -> AddressRange.isAllowed(old, range)));
  }

  private static boolean keepsClaims(Map<String, List<String>> old, Map<String, List<String>> next) {
    return old.entrySet().stream()
        .allMatch(claim -> keepsRestriction(claim.getValue(), next.getOrDefault(claim.getKey(), List.of())));
  }

  /** An empty list accepts everything. */
  private static boolean keepsRestriction(List<String> old, List<String> next) {
    return old.isEmpty() || (!next.isEmpty() && old.containsAll(next));
  }

  /** 0 stands for the maximum. */
  private static boolean keepsLimit(long old, long next) {
    return old == 0 || (next != 0 && next <= old);
  }
}
