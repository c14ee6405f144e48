package io.spike.nexus.incident;

import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Operation;
import io.spike.nexus.issuer.CiService;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.incident.IncidentChange.Evidence;
import io.spike.store.incident.IncidentChange.Opening;
import io.spike.store.incident.IncidentChange.SubjectType;
import io.spike.store.secret.Secret;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Adds to an incident what its subject did, and what the credentials that it created or found then did. Not thread-safe. */
final class Discovery {

  private final ScanContext scan;
  private final StoredIncident incident;
  private final EntryNames names;
  private final Suspects suspects;
  private final ItemAssessor assessor;
  private final ActivitySearch activity;
  private final Map<String, Long> firstLogins = new HashMap<>();

  Discovery(ScanContext scan, Suspects suspects, ItemAssessor assessor, ActivitySearch activity) {
    this.scan = scan;
    this.incident = scan.incident();
    this.names = scan.names();
    this.suspects = suspects;
    this.assessor = assessor;
    this.activity = activity;
  }

  /** Repeats until no credential leads to another. */
  void findActivity(List<IssuerScopedName> loginsOfSubject) {
    addNamedItems();
    loginsOfSubject.forEach(login -> addLogin(login.toString()));
    addUncoveredLogins();
    Set<Trail> followed = new HashSet<>();
    StoredCredentials inValues = new StoredCredentials(scan);
    while (true) {
      inValues.addNew();
      incident.items(Kind.LOGIN, Kind.SVID).forEach(assessor::assess);
      incident.items(Kind.SECRET_IDS, Kind.ISSUER, Kind.ROLE).forEach(assessor::assess);
      new ReusedSigningKeys(scan).addIssuers();
      incident.items(Kind.SECRET_IDS).forEach(this::addTokensOf);
      incident.items(Kind.TOKENS).forEach(assessor::assess);
      List<Trail> trails = suspects.trails().stream().filter(followed::add).toList();
      if (trails.isEmpty()) {
        new HolderItems(scan).ofSubject().forEach(incident::add);
        return;
      }
      FindingCollector collector = new FindingCollector(scan);
      for (ActivitySearch.Activity each : activity.find(trails)) {
        collector.add(each);
        if (each.operation() == Operation.LOGIN) {
          firstLogins.merge(each.access().login(), each.uses().firstTime(), Math::min);
        }
      }
      collector.finish().forEach(incident::add);
      addLoginsSeen();
    }
  }

  /** Adds the access that colleagues have given back to the subject, as far as that shows without its records. */
  void findRestoredAccess(boolean searchesValues) {
    if (scan.opening().type() == SubjectType.ADDRESS) {
      addPossibleLogins(scan.opening().name(), Stream.empty());
    }
    addUncoveredLogins();
    new ReusedSigningKeys(scan).addIssuers();
    if (searchesValues) {
      new StoredCredentials(scan).addNew();
    }
  }

  /** The items that follow from the subject alone. */
  private void addNamedItems() {
    Opening opening = scan.opening();
    switch (opening.type()) {
      case LOGIN -> Stream.of(opening.name()).filter(this::isInScope).forEach(this::addLogin);
      case ADDRESS ->
        addPossibleLogins(opening.name(), activity.identities().stream().map(record -> record.access().login()));
      case PATH -> addLeakedVersions(opening);
      case SPIFFE_ID, VALUE -> {
      }
    }
  }

  /** A tenant's incident says nothing about a system issuer's logins, unless its own records name them. */
  private boolean isInScope(String login) {
    return incident.id.scope() == null
        || IssuerScopedName.parse(login).orElseThrow().tenant().equals(incident.id.tenantName());
  }

  /** With the other addresses of its account. */
  private void addLogin(String name) {
    IssuerScopedName login = IssuerScopedName.parse(name).orElseThrow();
    List<String> others = scan.issuers().current(login.tenant(), login.issuer()).filter(_ -> isInScope(name))
        .map(issuer -> scan.issuers().otherSubjects(issuer, login.name())).orElse(List.of());
    Stream.concat(Stream.of(login.name()), others.stream())
        .map(subject -> new IssuerScopedName(login.tenant(), login.issuer(), subject).toString())
        .forEach(each -> incident.add(Item.newFinding(Kind.LOGIN, each).addOrigin(Finding.DIRECT)));
  }

  private void addPossibleLogins(String address, Stream<String> recordedLogins) {
    PersonLogins logins = new PersonLogins(scan);
    for (IssuerScopedName login : logins.possibleLogins(address, recordedLogins)) {
      if (!logins.isCovered(login)) {
        addLogin(login.toString());
      }
    }
  }

  private void addUncoveredLogins() {
    PersonLogins logins = new PersonLogins(scan);
    for (IssuerScopedName login : incident.items(Kind.LOGIN).stream().filter(item -> isInScope(item.finding.name()))
        .flatMap(item -> logins.uncoveredLogins(PersonLogins.loginOf(item)).stream()).toList()) {
      if (!logins.isCovered(login)) {
        addLogin(login.toString());
      }
    }
  }

  private void addLoginsSeen() {
    // A closed incident has the logins of its period, and a SPIFFE ID that is still in use gets new ones.
    boolean hasEnded = suspects.trails().stream().filter(Trail::isDirect).anyMatch(trail -> trail.until() < scan.now());
    Opening opening = scan.opening();
    if (opening.type() != SubjectType.SPIFFE_ID || !hasEnded || incident.items(Kind.LOGIN, Kind.SVID).isEmpty()) {
      activity.credentialsSeen().stream()
          .filter(seen -> opening.type() != SubjectType.SPIFFE_ID || Subjects.idsOf(opening).contains(seen.getFirst()))
          .map(List::getLast).filter(login -> !login.isEmpty() && !isJobOfListedProject(login)).sorted()
          .forEach(this::addLogin);
    }
    if (opening.type() == SubjectType.SPIFFE_ID && (incident.items(Kind.LOGIN).isEmpty()
        || activity.credentialsSeen().contains(List.of(opening.name(), "")))) {
      incident.add(Item.newFinding(Kind.SVID, opening.name()).addOrigin(Finding.DIRECT));
    }
  }

  /** One item stands for all branches. */
  private boolean isJobOfListedProject(String login) {
    String issuer = login.substring(0, login.indexOf(':') + 1);
    return CiService.namesOf(login.substring(issuer.length())).stream().skip(1)
        .anyMatch(name -> incident.item(Item.newFinding(Kind.LOGIN, issuer + name).id()).isPresent());
  }

  /** The versions that were readable in the period, which ends at the opening unless it has an end. */
  private void addLeakedVersions(Opening opening) {
    long until = opening.until() == 0 ? scan.openedAt() : opening.until();
    Subjects subjects = new Subjects(scan.store(), names);
    for (String path : subjects.nameOf(opening).map(subjects::secretsAt).orElse(List.of())) {
      names.secretAt(path).ifPresent(secret -> {
        List<Secret.Version> versions = secret.versions().stream()
            .filter(version -> names.timeOf(version.sequence()) < until).toList();
        for (int i = 0; i < versions.size(); i++) {
          Secret.Version version = versions.get(i);
          boolean wasReplacedBefore = versions.subList(i + 1, versions.size()).stream()
              .anyMatch(later -> later.live() && names.timeOf(later.sequence()) < opening.since());
          if (!wasReplacedBefore) {
            incident.add(Item.newFinding(Kind.SECRET, names.header(version.sequence())).addEntry(version.sequence())
                .addOrigin(Finding.DIRECT));
          }
        }
      });
    }

  }

  /** Tokens outlive their secret ID, and name only its role. */
  private void addTokensOf(Item secretIds) {
    long validUntil = secretIds.evidence().map(Evidence::endedAt).orElse(0L);
    if (validUntil == 0 || !names.hasKeys(secretIds.finding.tenant())) {
      return;
    }
    String login = SecretIdRole.of(secretIds.finding, scan.issuers()).login().toString();
    if (firstLogins.getOrDefault(login, Long.MAX_VALUE) <= validUntil + ScanContext.CLOCK_SKEW_NANOS) {
      incident.add(Item.newFinding(Kind.TOKENS, login).addOrigin(secretIds.finding.id())
          .addUses(secretIds.finding.first(), validUntil, 0, secretIds.finding.actor()));
    }
  }

  /** A value that a person has accepted as known is not followed further. */
  void findCopies() {
    RemovedVersions removed = new RemovedVersions(scan);
    for (Item source : incident.items(Kind.SECRET)) {
      if (!names.hasKeys(source.finding.tenant()) || source.isAccepted()) {
        continue;
      }
      for (long entry : Stream.concat(source.finding.entries().stream(), removed.standInsFor(source).stream())
          .toList()) {
        scan.values().copiesOf(entry).stream().filter(copy -> !scan.isKnown(copy.entry())).forEach(copy -> {
          Finding finding = Item.newFinding(Kind.COPY, names.header(copy.entry()))
              .addCopy(new Finding.Copy(entry, copy.entry(), scan.viewer().isAdministrator()))
              .addUses(source.finding.first(), source.finding.last(), source.finding.count(), source.finding.actor());
          source.finding.origins().forEach(finding::addOrigin);
          incident.add(finding);
        });
      }
    }
  }

}
