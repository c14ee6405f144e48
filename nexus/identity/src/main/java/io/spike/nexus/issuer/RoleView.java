package io.spike.nexus.issuer;

import io.spike.store.policy.IdShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a login role does with JWTs of which only some claims are known. Claims are keyed by their names. Immutable. */
public final class RoleView {

  private final IssuerView issuer;
  private final IssuerRoleBinding binding;
  private final GroupConditions groups;
  private final IdShape ids;

  private RoleView(IssuerView issuer, IssuerRoleBinding binding, GroupConditions groups, IdShape ids) {
    this.issuer = issuer;
    this.binding = binding;
    this.groups = groups;
    this.ids = ids;
  }

  /** Empty if the role's bound claims leave no valid ID. */
  static Optional<RoleView> of(IssuerView issuer, TrustedIssuer.EnabledRole role, GroupConditions groups) {
    return validPart(role.ids()).map(ids -> new RoleView(issuer, role.binding(), groups, ids));
  }

  private static Optional<IdShape> validPart(IdShape shape) {
    List<IdShape.Segment> segments = shape.segments().stream().map(IdShape.Segment::values)
        .map(values -> new IdShape.Segment(
            values == null
                ? null
                : values.stream().filter(IdentityTemplate::isValidSegment).collect(Collectors.toSet())))
        .toList();
    return segments.contains(new IdShape.Segment(Set.of()))
        ? Optional.empty()
        : Optional.of(new IdShape(shape.prefix(), segments))
            .filter(ids -> IdentityTemplate.isShortEnough(ids.example()));
  }

  public IssuerView issuer() {
    return issuer;
  }

  public String name() {
    return binding.role().name();
  }

  /** Its SPIFFE ID template, with the trust domain. */
  public String template() {
    String text = binding.role().spiffeId();
    return text.startsWith("/") ? "spiffe://" + binding.template().prefix().trustDomain() + text : text;
  }

  public boolean isDefault() {
    return name().equals(issuer.definition().effectiveDefaultRole());
  }

  /** Whether its IDs have a built-in role or a scope. */
  public boolean isPrivileged() {
    return binding.isPrivileged();
  }

  /** All IDs that it can yield. */
  public IdShape ids() {
    return ids;
  }

  /** The IDs for these claims; empty if it rejects them in any letter case. */
  public Optional<IdShape> idsFor(Map<String, String> claims) {
    List<Map<String, List<String>>> constraints = new ArrayList<>();
    claims.forEach((claim, value) -> constraints.add(Map.of(claim, List.of(value))));
    for (Map.Entry<String, List<String>> bound : boundClaims().toList()) {
      String value = claims.get(bound.getKey());
      if (value == null) {
        constraints.add(Map.ofEntries(bound));
      } else if (bound.getValue().stream()
          .noneMatch(pattern -> JwtClaims.matches(pattern.toLowerCase(Locale.ROOT), value.toLowerCase(Locale.ROOT)))) {
        return Optional.empty();
      }
    }
    return validPart(binding.template().shape(constraints));
  }

  /** Whether JWTs that differ in this claim never get the same ID from it. */
  public boolean separatesBy(String claim) {
    return binding.template().distinguishes(claim) || boundClaims().anyMatch(
        bound -> bound.getKey().equals(claim) && bound.getValue().size() == 1
            && !bound.getValue().getFirst().contains("*"));
  }

  /** Whether its ID for this value, in this letter case, goes to no other value of the claim. */
  public boolean separates(String claim, String value) {
    return binding.template().distinguishes(claim) || boundClaims().anyMatch(Map.entry(claim, List.of(value))::equals);
  }

  /** Whether its ID contains this claim, or the claim's last segment. */
  public boolean buildsIdFrom(String claim) {
    return binding.template().uses(claim);
  }

  /** Whether its ID or its conditions depend on this claim. */
  public boolean dependsOn(String claim) {
    return buildsIdFrom(claim) || boundClaims().anyMatch(bound -> bound.getKey().equals(claim));
  }

  /** Whether the role, as opposed to its issuer, binds any other claim than these. */
  public boolean bindsMoreThan(Set<String> claims) {
    return !binding.role().boundClaims().keySet().stream().map(JwtClaims::claimName).allMatch(claims::contains);
  }

  /** The claims that all its JWTs have, because they are bound to one value. */
  public Map<String, String> fixedClaims() {
    return boundClaims().filter(bound -> bound.getValue().size() == 1 && !bound.getValue().getFirst().contains("*"))
        .collect(Collectors.toMap(Map.Entry::getKey, bound -> bound.getValue().getFirst(), (first, _) -> first));
  }

  public boolean hasGroups() {
    return !binding.role().groupsClaim().isEmpty();
  }

  /** Whether its logins get the policies of this group if they are in it. */
  public boolean providesGroup(String group) {
    return hasGroups() && ClaimedGroups.passesFilter(binding.role(), group);
  }

  /** Whether it is for the members of this group. */
  public boolean bindsGroup(String group) {
    return groups.admits(name(), group);
  }

  private Stream<Map.Entry<String, List<String>>> boundClaims() {
    return Stream.of(binding.role().boundClaims(), issuer.definition().boundClaims())
        .flatMap(claims -> claims.entrySet().stream())
        .map(bound -> Map.entry(JwtClaims.claimName(bound.getKey()), bound.getValue()));
  }
}
