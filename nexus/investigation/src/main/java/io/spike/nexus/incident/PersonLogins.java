package io.spike.nexus.incident;

import io.spike.api.Issuer;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.issuer.IssuerHistory;
import io.spike.nexus.issuer.KeySourceIds;
import io.spike.store.incident.Finding.Kind;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the logins that a person has or could have, and those for which the block of another is enough. Not thread-safe. */
record PersonLogins(ScanContext scan) {

  /**
   * An issuer for people admits the address even if it has never logged in there. Other tenants' providers are left out,
   * because a block would tell each of them the address. Logins whose block reaches further come first.
   */
  List<IssuerScopedName> possibleLogins(String address, Stream<String> recordedLogins) {
    List<IssuerScopedName> known = Stream
        .concat(recordedLogins, scan.incident().items(Kind.LOGIN).stream().map(item -> item.finding.name()))
        .flatMap(login -> IssuerScopedName.parse(login).stream())
        .filter(login -> login.name().equalsIgnoreCase(address))
        .map(login -> new IssuerScopedName(login.tenant(), login.issuer(), address)).distinct().toList();
    List<Issuer> issuers = issuers().stream().filter(IssuerHistory::hasPersonalSubjects)
        .filter(issuer -> address.contains("@") || !issuer.subjectClaim().equals("email")).toList();
    Set<List<String>> providers = Stream
        .concat(issuers.stream().filter(issuer -> issuer.tenant().equals(scan.incident().id.tenantName())),
            known.stream().flatMap(this::definitionsOf))
        .flatMap(PersonLogins::providersOf).collect(Collectors.toSet());
    return issuers.stream().filter(issuer -> providersOf(issuer).anyMatch(providers::contains))
        .map(issuer -> loginAt(issuer, address))
        .sorted(Comparator.comparing(IssuerScopedName::tenant).thenComparing(login -> !known.contains(login))).toList();
  }

  /** Includes the key source, because a tenant's pilot can pair any {@code iss} with its own keys. */
  private static Stream<List<String>> providersOf(Issuer issuer) {
    return KeySourceIds.of(issuer).stream().map(source -> List.of(issuer.issuer(), source));
  }

  /** The logins that this one's block no longer covers, because its issuer was changed or deleted. */
  List<IssuerScopedName> uncoveredLogins(IssuerScopedName login) {
    Issuer current = scan.issuers().current(login.tenant(), login.issuer()).orElse(null);
    return definitionsOf(login)
        .flatMap(earlier -> scan.issuers().liftedBlocks().uncoveredLogins(earlier, current, login.name()).stream())
        .distinct().toList();
  }

  /** The {@code iss} values of the issuers at which the address has an item, including deleted issuers. */
  Set<String> providerNames(String address) {
    return scan.incident().items(Kind.LOGIN).stream().map(PersonLogins::loginOf)
        .filter(login -> login.name().equalsIgnoreCase(address)).flatMap(this::definitionsOf)
        .filter(IssuerHistory::hasPersonalSubjects).map(Issuer::issuer).collect(Collectors.toSet());
  }

  /** The login's issuer at the incident's opening, at its closing, and last. */
  private Stream<Issuer> definitionsOf(IssuerScopedName login) {
    StoredIncident incident = scan.incident();
    return Stream.concat(
        Stream.concat(incident.steps().stream().limit(1), Stream.of(incident.closingEntry()))
            .filter(entry -> entry != 0)
            .flatMap(entry -> scan.issuers().beforeProviderChange(login.tenant(), login.issuer(), entry).stream()),
        scan.issuers().latest(login.tenant(), login.issuer()).stream());
  }

  /** Whether another login of the incident stands for this one, so that it needs no item unless it was used. */
  boolean isCovered(IssuerScopedName login) {
    return coveringItems(login).findAny().isPresent();
  }

  /** The IDs of the login items that need no row, because another has the same state and its block covers them. */
  Set<Long> coveredItems() {
    Set<Long> rows = new HashSet<>();
    Set<Long> covered = new HashSet<>();
    for (Item item : scan.incident().items(Kind.LOGIN).stream()
        .sorted(Comparator.comparing(each -> loginOf(each).tenant())).toList()) {
      boolean isCovered = item.decision().isEmpty() && coveringItems(loginOf(item))
          .anyMatch(other -> rows.contains(other.finding.id()) && other.isResolved() == item.isResolved());
      (isCovered ? covered : rows).add(item.finding.id());
    }
    return covered;
  }

  /** A block is inherited only once, so a login that is blocked need not cover this one. */
  private Stream<Item> coveringItems(IssuerScopedName login) {
    return scan.issuers().blocks().coveringLogins(login).stream()
        .filter(other -> scan.incident().id.scope() == null || other.tenant().equals(login.tenant()))
        .filter(other -> !isBlocked(other) || scan.issuers().blocks().isBlocked(login, false))
        .flatMap(other -> scan.incident().item(Item.newFinding(Kind.LOGIN, other.toString()).id()).stream());
  }

  /** As far as the incident's readers may know. */
  boolean isBlocked(IssuerScopedName login) {
    return scan.issuers().blocks().isBlocked(login, scan.incident().id.scope() != null);
  }

  private List<Issuer> issuers() {
    return scan.names().tenantsIn(scan.incident().id.scope()).stream().map(scan.issuers()::list).flatMap(List::stream)
        .toList();
  }

  static IssuerScopedName loginAt(Issuer issuer, String subject) {
    return new IssuerScopedName(issuer.tenant(), issuer.name(), subject);
  }

  static IssuerScopedName loginOf(Item item) {
    return IssuerScopedName.parse(item.finding.name()).orElseThrow();
  }
}
