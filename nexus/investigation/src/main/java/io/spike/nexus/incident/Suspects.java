package io.spike.nexus.incident;

import io.spike.api.Issuer;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Principal;
import io.spike.nexus.issuer.IssuerHistory;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.incident.IncidentChange.Opening;
import io.spike.store.index.IndexedRecord;
import io.spike.store.projection.DecryptedDescriptor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Says which requests count as the subject's, from the items that an incident has so far. Not thread-safe. */
record Suspects(StoredIncident incident, IssuerHistory issuers, EntryNames names) {

  /** The subject under all its names. */
  List<Trail.Who> subject() {
    Opening opening = incident.opening;
    Stream<Trail.Login> logins = incident.items(Kind.LOGIN).stream().map(item -> new Trail.Login(item.finding.name()));
    List<Trail.Who> byLogin = switch (opening.type()) {
      case LOGIN -> Stream.<Trail.Who>concat(Stream.of(new Trail.Login(opening.name())), logins).distinct().toList();
      case ADDRESS -> Stream.<Trail.Who>concat(Stream.of(new Trail.AnyIssuer(opening.name().toLowerCase(Locale.ROOT))),
          logins.filter(each -> !IndexedRecord.subjectOf(each.login()).equalsIgnoreCase(opening.name()))).toList();
      case SPIFFE_ID, PATH, VALUE -> List.of();
    };
    return Stream.<Trail.Who>concat(byLogin.stream(), Subjects.idsOf(opening).stream().map(Trail.Identity::new))
        .toList();
  }

  /** The subject's own requests, and those of the credentials that it created or found. */
  List<Trail> trails() {
    List<Trail> trails = new ArrayList<>();
    long end = subjectEnd();
    subject().forEach(who -> trails.add(new Trail(Finding.DIRECT, who, incident.opening.since(), end)));
    for (Item item : credentials()) {
      boolean isConfiguration = item.kind() == Kind.ISSUER || item.kind() == Kind.ROLE;
      // Its logins may all be legitimate. Deleting it says that they are not.
      if (!isConfiguration || (item.decision().isEmpty() && item.endedAt().isPresent())) {
        // Tokens continue the secret ID that issued them, so that one decision can cover both.
        long origin = item.kind() == Kind.TOKENS
            ? item.finding.origins().stream().filter(this::isSecretIds).findFirst().orElse(item.finding.id())
            : item.finding.id();
        usersOf(item).forEach(who -> trails.add(new Trail(origin, who,
            item.finding.first() - ScanContext.CLOCK_SKEW_NANOS, afterSkew(item.endedAt()))));
      }
    }
    return trails;
  }

  private boolean isSecretIds(long item) {
    return incident.item(item).filter(each -> each.kind() == Kind.SECRET_IDS).isPresent();
  }

  private long subjectEnd() {
    long end = accessEnd(incident);
    if (incident.isClosed() && !needsLaterRecords(incident)) {
      end = Math.min(end, names.timeOf(incident.closingEntry()));
    }
    return incident.opening.until() == 0 ? end : Math.min(end, incident.opening.until());
  }

  /** When the subject permanently lost its access, or a person accepted that it keeps it. */
  static long accessEnd(StoredIncident incident) {
    List<Item> access = incident.items(Kind.LOGIN, Kind.SVID);
    return !dependsOnConfirmedSvid(incident) && access.stream().allMatch(Item::isResolved)
        && access.stream().anyMatch(item -> item.endedAt().isPresent())
            ? afterSkew(access.stream().mapToLong(Suspects::resolvedAt).max())
            : Trail.OPEN;
  }

  /** Whether the subject's requests after the closing reopen the incident. */
  static boolean needsLaterRecords(StoredIncident incident) {
    return incident.isDiscarded() || dependsOnConfirmedSvid(incident);
  }

  /** A person's word does not end a certificate, so its next use must be seen. */
  private static boolean dependsOnConfirmedSvid(StoredIncident incident) {
    return incident.items(Kind.SVID).stream()
        .anyMatch(item -> item.decision().filter(decision -> !decision.isAccepted()).isPresent());
  }

  private static long resolvedAt(Item item) {
    return item.endedAt().orElseGet(() -> item.decision().map(Item.Decision::time)
        .orElseGet(() -> item.evidence().orElseThrow().time()));
  }

  private static long afterSkew(OptionalLong end) {
    return end.isEmpty() ? Trail.OPEN : end.getAsLong() + ScanContext.CLOCK_SKEW_NANOS;
  }

  private List<Item> credentials() {
    return incident.items(Kind.SECRET_IDS, Kind.TOKENS, Kind.ISSUER, Kind.ROLE).stream()
        .filter(item -> names.hasKeys(item.finding.tenant())).toList();
  }

  /** Who can have authenticated with a credential. */
  private List<Trail.Who> usersOf(Item item) {
    Finding finding = item.finding;
    if (item.kind() == Kind.TOKENS) {
      return List.of(Trail.loginOrId(finding.name()));
    }
    if (item.kind() == Kind.SECRET_IDS) {
      return List.of(new Trail.Login(SecretIdRole.of(finding, issuers).login().toString()));
    }
    List<Trail.Who> users = new ArrayList<>();
    for (long entry : finding.entries()) {
      Issuer issuer = issuers.at(entry).orElseThrow();
      String name = new IssuerScopedName(issuer.tenant(), issuer.name(), "").qualifiedIssuer();
      // An AppRole role admits only those who have a secret ID, which is another item.
      if (!issuer.isAppRole()) {
        users.add(new Trail.ThroughIssuer(name, item.kind() == Kind.ISSUER
            ? null
            : new IssuerHistory.RoleIds(issuers, entry, WrittenRole.of(finding, entry, issuers).id())));
      }
    }
    return users.stream().distinct().toList();
  }

  /** Tests whether an entry may be the subject's work. */
  Predicate<DecryptedDescriptor> authors() {
    List<Trail.Who> all = trails().stream().map(Trail::who).distinct().toList();
    return entry -> all.stream().anyMatch(who -> Trail.matches(who, entry.actor(), entry.presenter(), entry.login()));
  }

  /** Tests whether a decision was made with a credential that has since turned out to be the subject's. */
  Predicate<Item.Decision> decisions() {
    List<Trail> trails = trails();
    Map<Long, Boolean> byEntry = new HashMap<>();
    return decision -> byEntry.computeIfAbsent(decision.entry(), entry -> {
      DecryptedDescriptor author = names.descriptor(entry);
      // The margin for clocks would void the next decision of an administrator who has just logged in again.
      return trails.stream().anyMatch(trail -> trail.overlaps(decision.time() + ScanContext.CLOCK_SKEW_NANOS,
          decision.time()) && Trail.matches(trail.who(), author.actor(), author.presenter(), author.login()));
    });
  }

  /** Why a caller may be the subject; empty if nothing suggests that. */
  Optional<String> findConflictOfInterest(Principal caller) {
    Predicate<Trail.Who> isCaller = who -> Trail.matches(who, caller.toString(), "", caller.login());
    if (subject().stream().anyMatch(isCaller)) {
      return Optional.of("the subject cannot resolve or close its own incident; have another administrator do that");
    }
    return credentials().stream().filter(item -> !item.isResolved() && usersOf(item).stream().anyMatch(isCaller))
        .findFirst().map(item -> "your login depends on item " + Item.formatId(item.finding.id()) + " ("
            + item.kind().label() + "), which the subject may control; resolve that item with an administrator's"
            + " certificate, or a login that does not depend on it");
  }
}
