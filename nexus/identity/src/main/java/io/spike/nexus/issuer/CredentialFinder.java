package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.DenialReason;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Principal;
import io.spike.store.policy.IdShape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds how identities can authenticate at one point in the log. A token has restrictions and groups that an SVID with the
 * same ID lacks, so an ID alone does not determine access. For one report; not thread-safe.
 */
public final class CredentialFinder {

  /** Stands for the issuers of a tenant that the report cannot see. */
  private static final String ANY_ISSUER = "*";

  private final KnownCallers callers;
  private final IssuerRegistry issuers;
  private final GroupDirectory directory;
  private final RoleDirectory roleDirectory;
  private final long upTo;
  private final Map<String, List<TrustedIssuer>> issuersByTenant = new HashMap<>();

  /**
   * One way to present a SPIFFE ID.
   *
   * @param issuer the qualified name; empty for an SVID
   * @param isSeen whether the identity is known to have used it
   * @param roles the issuer's roles that give this ID
   * @param rejection why it cannot authenticate; empty if it can
   */
  public record Option(Principal principal, String issuer, boolean isSeen, List<LoginRole> roles, String rejection) {}

  /** A role of an issuer. */
  public record LoginRole(Issuer issuer, IssuerRole role) {

    public String qualifiedIssuer() {
      return new IssuerScopedName(issuer.tenant(), issuer.name(), "").qualifiedIssuer();
    }
  }

  /** A role, the IDs that it can yield, and an example of them. */
  public record RoleIds(LoginRole role, IdShape ids, SpiffeId example) {}

  CredentialFinder(KnownCallers callers, IssuerRegistry issuers, GroupDirectory directory, RoleDirectory roleDirectory,
      long upTo) {
    this.callers = callers;
    this.issuers = issuers;
    this.directory = directory;
    this.roleDirectory = roleDirectory;
    this.upTo = upTo;
  }

  /**
   * The options that answer for an identity: those that it has used, or else the issuers that can yield its ID, or else
   * an SVID.
   */
  public static List<Option> decisive(List<Option> options) {
    return Stream.<Predicate<Option>>of(Option::isSeen,
        option -> !option.issuer.isEmpty() && !option.issuer.endsWith(ANY_ISSUER), option -> option.issuer.isEmpty())
        .map(test -> options.stream().filter(test).toList()).filter(found -> !found.isEmpty()).findFirst()
        .orElseThrow();
  }

  /**
   * An SVID, then each issuer that gave or can give this ID.
   *
   * @param seenLogins the logins in its records, newest first; an empty one for an SVID
   * @param visibleTenant the only tenant whose issuers may be consulted, besides the system tenant; null for all
   */
  public List<Option> optionsOf(Principal holder, List<String> seenLogins, @Nullable String visibleTenant) {
    SpiffeId id = holder.credential().id();
    List<Option> options = new ArrayList<>(List.of(new Option(holder, "", seenLogins.contains(""), List.of(), "")));
    // A tenant's issuer yields only that tenant's IDs.
    for (String tenant : Stream.of("", holder.tenant()).distinct().toList()) {
      Map<String, String> subjects = new TreeMap<>();
      seenLogins.stream().flatMap(login -> IssuerScopedName.parse(login).stream())
          .filter(login -> login.tenant().equals(tenant))
          .forEach(login -> subjects.putIfAbsent(login.issuer(), login.name()));
      if (tenant.isEmpty() || visibleTenant == null || visibleTenant.equals(tenant)) {
        options.addAll(optionsIn(tenant, id, subjects));
      } else {
        (subjects.isEmpty() ? Set.of(ANY_ISSUER) : subjects.keySet()).forEach(name -> {
          IssuerScopedName login = new IssuerScopedName(tenant, name, "");
          options.add(new Option(callers.principal(id, login, List.of()), login.qualifiedIssuer(), !subjects.isEmpty(),
              List.of(), ""));
        });
      }
    }
    return callers.isIdBlocked(id.toString(), upTo)
        ? options.stream()
            .map(
                each -> new Option(each.principal, each.issuer, each.isSeen, List.of(), DenialReason.ID_BLOCKED.code()))
            .toList()
        : options;
  }

  private List<Option> optionsIn(String tenant, SpiffeId id, Map<String, String> seenSubjects) {
    Map<String, String> subjects = new TreeMap<>(seenSubjects);
    // A membership is written before the login's audit record, and outlives it.
    directory.list(id, tenant, upTo).forEach(each -> subjects.put(each.issuer(), each.subject()));
    issuersOf(tenant).stream().filter(issuer -> issuer.canYield(id))
        .forEach(issuer -> subjects.putIfAbsent(issuer.definition().name(), ""));
    return subjects.entrySet().stream()
        .map(each -> option(id, new IssuerScopedName(tenant, each.getKey(), each.getValue()))).toList();
  }

  private Option option(SpiffeId id, IssuerScopedName login) {
    TrustedIssuer issuer = issuersOf(login.tenant()).stream()
        .filter(each -> each.definition().name().equals(login.issuer())).findFirst().orElse(null);
    List<LoginRole> roles = issuer == null
        ? List.of()
        : issuer.rolesAdmitting(id, login.name()).stream()
            .filter(role -> !issuer.isLostByOwner(role, id, login.name(),
                subject -> roleDirectory.lostRoles(new IssuerScopedName(login.tenant(), login.issuer(), subject),
                    upTo)))
            .map(role -> new LoginRole(issuer.definition(), role))
            .toList();
    return new Option(callers.ofRecord(id, login.toString(), upTo).principal(), login.qualifiedIssuer(),
        !login.name().isEmpty(), roles, roles.isEmpty() ? rejection(id, login, issuer) : "");
  }

  private String rejection(SpiffeId id, IssuerScopedName login, @Nullable TrustedIssuer issuer) {
    if (issuer != null && !issuer.rolesAdmitting(id, login.name()).isEmpty()) {
      return "the login lacks the group that its role binds";
    }
    if (issuer != null) {
      return issuer.canYield(id) ? "the login is blocked" : "no role of the login's issuer yields this ID";
    }
    return issuers.readableTenant(login.tenant()).isEmpty()
        ? "the tenant of the login's issuer is sealed or erased"
        : "the login's issuer does not exist";
  }

  /** The roles of a tenant's issuers that accept logins. */
  public List<RoleIds> rolesOf(String tenant) {
    return issuersOf(tenant).stream()
        .flatMap(issuer -> issuer.rolesAcceptingLogins().stream().map(role -> new RoleIds(
            new LoginRole(issuer.definition(), role.binding().role()), role.ids(), role.binding().exampleId())))
        .filter(role -> !role.ids.isSingle() || !callers.isIdBlocked(role.ids.example(), upTo))
        .toList();
  }

  /** Someone who has logged in with this role. */
  public Principal principal(LoginRole role, SpiffeId id, List<String> groups) {
    return callers.principal(id, new IssuerScopedName(role.issuer.tenant(), role.issuer.name(), ""), groups);
  }

  private List<TrustedIssuer> issuersOf(String tenant) {
    return issuersByTenant.computeIfAbsent(tenant, _ -> issuers.listReadable(tenant, upTo));
  }
}
