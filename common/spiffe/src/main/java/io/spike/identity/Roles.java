package io.spike.identity;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Maps SPIFFE IDs to built-in roles. An ID has a role if it is the role's ID under a configured trust root, or is below
 * it by whole segments ({@code .../nexus/pod-0} matches, {@code .../nexus2} does not). Immutable.
 *
 * <p>The variables are those of Go SPIKE, which calls its administration CLI Pilot. As there, a role's roots do not
 * inherit from {@code SPIKE_TRUST_ROOT}, which is the trust domain for bare paths such as {@code tenant/pepsi}. All of
 * them default to {@code SPIKE_TRUST_DOMAIN}, which Go SPIKE does not have.
 */
public final class Roles {

  /** The variable with the default of every trust root. */
  public static final String TRUST_DOMAIN = "SPIKE_TRUST_DOMAIN";
  /** The variable with the trust domain of bare paths. */
  public static final String TRUST_ROOT = "SPIKE_TRUST_ROOT";
  /** The trust root of every role if neither it nor the trust domain is configured. */
  public static final String DEFAULT_TRUST_ROOT = "spike.ist";

  /**
   * The path of the IDs whose permissions are limited to part of the secret tree (a scope); the rest of the path names
   * it.
   */
  public static final String SCOPES = "/spike/pilot/scope/tenants";

  /** An ID, and the role that it has. */
  private record BuiltInId(SpiffeId id, Set<Role> singleRole) {}

  private final String trustDomain;
  private final Map<Role, List<SpiffeId>> ids;
  private final List<SpiffeId> scopes;
  private final BuiltInId[] builtIn;
  private final boolean isDerivable;

  private Roles(String trustDomain, Map<Role, List<SpiffeId>> ids, List<SpiffeId> scopes, boolean isDerivable) {
    this.isDerivable = isDerivable;
    this.trustDomain = trustDomain;
    this.ids = ids;
    this.scopes = scopes;
    this.builtIn = ids.entrySet().stream()
        .flatMap(entry -> entry.getValue().stream().map(id -> new BuiltInId(id, Set.of(entry.getKey()))))
        .toArray(BuiltInId[]::new);
  }

  /**
   * Reads the trust roots.
   *
   * @param environment as of {@link System#getenv()}
   * @throws IllegalArgumentException with one sentence naming the variable at fault
   */
  public static Roles from(Map<String, String> environment) {
    String homeDomain = TrustRoot.parseList(TRUST_ROOT, valueOf(environment, TRUST_ROOT), defaultRoot(environment))
        .getFirst().trustDomain();
    Map<Role, List<SpiffeId>> ids = new EnumMap<>(Role.class);
    for (Role role : Role.values()) {
      ids.put(role, idsBelowRoots(environment, role, homeDomain, role.path()));
    }
    return new Roles(homeDomain, ids, idsBelowRoots(environment, Role.SUPERUSER, homeDomain, SCOPES),
        isDerivable(environment, homeDomain));
  }

  /** Whether the roles are under the default only by omission; see {@link OwnTrustDomain}. */
  boolean isDerivable() {
    return isDerivable;
  }

  private static boolean isDerivable(Map<String, String> environment, String homeDomain) {
    for (Role role : Role.values()) {
      if (!textOf(environment, role.variable()).isEmpty()) {
        return false;
      }
    }
    String root = textOf(environment, TRUST_ROOT);
    return textOf(environment, TRUST_DOMAIN).isEmpty()
        && (root.isEmpty() || (root.equals(homeDomain) && !root.equals(DEFAULT_TRUST_ROOT)));
  }

  /** {@code path} below each trust root of {@code role}. */
  private static List<SpiffeId> idsBelowRoots(Map<String, String> environment, Role role, String homeDomain,
      String path) {
    return TrustRoot.parseList(role.variable(), valueOf(environment, role.variable()), homeDomain).stream()
        .map(root -> root.id(path)).toList();
  }

  private static String valueOf(Map<String, String> environment, String variable) {
    String value = textOf(environment, variable);
    return value.isEmpty() ? defaultRoot(environment) : value;
  }

  private static String defaultRoot(Map<String, String> environment) {
    String domain = textOf(environment, TRUST_DOMAIN);
    if (domain.isEmpty()) {
      return DEFAULT_TRUST_ROOT;
    }
    if (!SpiffeId.isTrustDomain(domain)) {
      throw new IllegalArgumentException(TRUST_DOMAIN + " is '" + domain
          + "'; use one lower-case name without spiffe:// or a path, such as example.org");
    }
    return domain;
  }

  private static String textOf(Map<String, String> environment, String variable) {
    @Nullable
    String value = environment.get(variable);
    return value == null ? "" : value.strip();
  }

  /** The trust domain of roots given as bare paths. */
  public String trustDomain() {
    return trustDomain;
  }

  /** The resolved IDs of a role in configured order, for display at startup. */
  public List<SpiffeId> ids(Role role) {
    return ids.getOrDefault(role, List.of());
  }

  /** Describes which IDs have {@code role}, in one line without a final period. */
  public String description(Role role) {
    return "role " + role + " is "
        + ids(role).stream().map(SpiffeId::toString).collect(Collectors.joining(" or "));
  }

  /** Whether {@code id} has {@code role}. */
  public boolean has(SpiffeId id, Role role) {
    for (SpiffeId base : ids(role)) {
      if (id.isAtOrBelow(base)) {
        return true;
      }
    }
    return false;
  }

  /** The roles of {@code id}: at most one, unless trust roots are nested. Called for every request. */
  public Set<Role> of(SpiffeId id) {
    Set<Role> found = Set.of();
    for (BuiltInId each : builtIn) {
      if (id.isAtOrBelow(each.id)) {
        found = found.isEmpty() ? each.singleRole : union(found, each.singleRole);
      }
    }
    return found;
  }

  private static Set<Role> union(Set<Role> roles, Set<Role> others) {
    Set<Role> more = EnumSet.copyOf(roles);
    more.addAll(others);
    return more;
  }

  /**
   * The rest of the ID's path after {@link #SCOPES}, without a leading slash and possibly the empty string; no value if
   * the ID is not scoped.
   */
  public Optional<String> belowScopes(SpiffeId id) {
    for (SpiffeId base : scopes) {
      if (id.isAtOrBelow(base)) {
        return Optional.of(id.equals(base) ? "" : id.path().substring(base.path().length() + 1));
      }
    }
    return Optional.empty();
  }

  /** Whether {@code id} is a Nexus node. */
  public boolean isNexus(SpiffeId id) {
    return has(id, Role.NEXUS);
  }

  /** Whether {@code id} is a Keeper. */
  public boolean isKeeper(SpiffeId id) {
    return has(id, Role.KEEPER);
  }

  /** Whether {@code id} may initialize a cluster. */
  public boolean isBootstrap(SpiffeId id) {
    return has(id, Role.BOOTSTRAP);
  }

  /** Whether {@code id} is a superuser. */
  public boolean isSuperuser(SpiffeId id) {
    return has(id, Role.SUPERUSER);
  }
}
