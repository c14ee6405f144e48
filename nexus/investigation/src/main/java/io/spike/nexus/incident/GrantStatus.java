package io.spike.nexus.incident;

import io.spike.api.IncidentItem.State;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.text.ShellWord;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.issuer.KeySourceIds;
import io.spike.nexus.policy.GrantPolicy;
import io.spike.store.incident.IncidentChange.Evidence;
import io.spike.store.policy.ActivePolicy;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Tells whether the issuers, roles and policies that the subject wrote are still in force. Another's edit does not end that. */
record GrantStatus(ScanContext scan) {

  Status ofIssuer(Item item) {
    List<Issuer> written = written(item);
    Issuer newest = written.getLast();
    String name = qualifiedName(newest);
    Map<Issuer, List<String>> changes = written.stream().collect(Collectors.toMap(each -> each, each -> IssuerTrust
        .changedFields(each, scan.issuers().previous(each))));
    String detail = scan.actorName(item) + " chose this issuer's "
        + changes.values().stream().flatMap(List::stream).distinct().sorted().collect(Collectors.joining(", "));
    OptionalLong removal = firstEntryWithout(newest, _ -> true);
    boolean isBack = scan.issuers().current(newest.tenant(), newest.name())
        .filter(current -> changes.entrySet().stream().anyMatch(change -> change.getValue().stream()
            .anyMatch(field -> IssuerTrust.isEqual(field, change.getKey(), current))
            || trustsKeyOf(change.getKey(), current)))
        .isPresent();
    return removal.isPresent() && !isBack
        ? Status.resolved(name, detail, removed("the issuer was deleted, with its tokens", removal.getAsLong()))
        : Status.exposed(name, detail + advice("what its logins did"),
            reviewCommand(newest), "spike auth issuer delete " + newest.name() + tenantFlag(newest));
  }

  private boolean trustsKeyOf(Issuer written, Issuer current) {
    return !Collections.disjoint(IssuerTrust.suspectKeySources(written, scan.issuers().previous(written)),
        KeySourceIds.of(current));
  }

  Status ofRole(Item item) {
    Issuer newest = written(item).getLast();
    IssuerRole role = WrittenRole.of(item.finding, newest.version(), scan.issuers());
    String name = qualifiedName(newest) + "/" + role.name();
    String detail = scan.actorName(item) + " wrote this role, which yields " + role.spiffeId();
    Optional<IssuerRole> current = scan.issuers().current(newest.tenant(), newest.name())
        .flatMap(issuer -> WrittenRole.named(role.name(), issuer));
    // A role keeps its ID as long as it admits the same logins.
    if (current.isPresent() && written(item).stream().allMatch(each -> keptId(role.name(), each))) {
      return Status.exposed(name,
          scan.actorName(item) + " changed this role's settings, but not whom it admits; review them, then confirm",
          reviewCommand(newest), scan.resolveCommand(item));
    }
    OptionalLong removal = current.filter(each -> each.id() == role.id()).isPresent()
        ? OptionalLong.empty()
        : firstEntryWithout(newest, issuer -> WrittenRole.named(role.name(), issuer).isPresent());
    boolean isBack = current
        .filter(each -> each.spiffeId().equals(role.spiffeId()) && each.boundClaims().equals(role.boundClaims()))
        .isPresent();
    return removal.isPresent() && !isBack
        ? Status.resolved(name, detail, removed("the role was deleted, with its tokens", removal.getAsLong()))
        : Status.exposed(name, detail + advice(newest.isAppRole() ? "" : "what its logins did"),
            reviewCommand(newest), "spike auth role delete " + newest.name() + " " + role.name() + tenantFlag(newest));
  }

  private boolean keptId(String role, Issuer written) {
    return scan.issuers().previous(written).flatMap(before -> WrittenRole.named(role, before)).map(IssuerRole::id)
        .equals(WrittenRole.named(role, written).map(IssuerRole::id));
  }

  Status ofPolicy(Item item) {
    long entry = item.finding.entries().last();
    int tenant = item.finding.tenant();
    String policy = scan.names().descriptor(entry).path();
    String name = tenant == 0 ? policy : scan.names().tenantName(tenant) + "/" + policy;
    ActivePolicy current = scan.store().policies().activePolicies(tenant).policy(policy).orElse(null);
    Optional<GrantPolicy> start = Optional.ofNullable(current).flatMap(GrantPolicy::of)
        .filter(grant -> grant.period().isStarted() && grant.policy().sequence() == entry);
    String detail = scan.actorName(item) + (start.isPresent() ? " started on-demand access" : " wrote this policy");
    if (current == null) {
      return Status.resolved(name, detail, scan.evidence("the policy is deleted", 0));
    }
    if (!scan.store().policies().activePolicies(tenant).stateOf(current).countsAsAccess()) {
      return Status.resolved(name, detail, scan.evidence("the policy's access has ended", 0));
    }
    if (start.isPresent() && !start.get().subject().isEmpty()) {
      return Status.exposed(name,
          detail + ", which lasts" + start.get().period().describe() + " unless its login is blocked",
          "spike access revoke " + ShellWord.of(start.get().subject()) + " "
              + ShellWord.of(start.get().target().toString()));
    }
    boolean stillGrants = item.finding.entries().stream()
        .map(each -> scan.store().policies().version(tenant, policy, scan.names().header(each).version(), each))
        .anyMatch(then -> then.isEmpty()
            || current.covers(then.get().text().withExcludePatterns(current.text().excludePatterns())
                .withPeriod(current.text().period()))
            || current.text().spiffeIdPattern().equals(then.get().text().spiffeIdPattern()));
    if (!stillGrants) {
      return Status.of(State.REPLACED, name, detail + "; someone has since given it to other identities", List.of());
    }
    // The policy commands act on the caller's own tenant.
    String author = tenant == 0 || scan.viewer().scope().isPresent() ? "" : ", as the tenant's pilot";
    String arguments = ShellWord.of(policy) + (tenant == 0 ? "" : " --tenant " + scan.names().tenantName(tenant));
    return Status.exposed(name, detail + " for " + current.text().spiffeIdPattern() + "; review and delete it" + author
        + ", or resolve the item if it is legitimate; what others read through it is not listed here, but by"
        + " 'spike audit query --policy " + arguments + "'", "spike policy get " + arguments,
        "spike policy delete " + arguments);
  }

  private static String reviewCommand(Issuer issuer) {
    return "spike auth issuer get " + issuer.name() + tenantFlag(issuer);
  }

  private static String advice(String followed) {
    return "; delete it" + (followed.isEmpty() ? "" : ", which also lists " + followed)
        + ", or resolve the item if it is legitimate";
  }

  private List<Issuer> written(Item item) {
    return item.finding.entries().stream().map(entry -> scan.issuers().at(entry).orElseThrow()).toList();
  }

  /** The first later entry that deletes the issuer, or leaves it without what {@code has} looks for. */
  private OptionalLong firstEntryWithout(Issuer written, Predicate<Issuer> has) {
    return scan.issuers().laterEntries(written).stream().filter(entry -> scan.issuers().at(entry).filter(has).isEmpty())
        .mapToLong(entry -> entry).findFirst();
  }

  private Evidence removed(String text, long entry) {
    long time = scan.names().timeOf(entry);
    return new Evidence(text, time, time, entry);
  }

  private static String qualifiedName(Issuer issuer) {
    return new IssuerScopedName(issuer.tenant(), issuer.name(), "").qualifiedIssuer();
  }

  private static String tenantFlag(Issuer issuer) {
    return issuer.tenant().isEmpty() ? "" : " --tenant " + issuer.tenant();
  }
}
