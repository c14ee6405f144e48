package io.spike.nexus.incident;

import io.spike.api.EscapedIds;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Operation;
import io.spike.nexus.issuer.IssuerHistory;
import io.spike.nexus.token.Token;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.incident.IncidentChange.Evidence;
import io.spike.store.incident.IncidentChange.Opening;
import io.spike.store.incident.IncidentChange.SubjectType;
import io.spike.store.index.IndexedRecord;
import io.spike.store.secret.Secret;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds to an incident what its subject did, and what the credentials that it created or found then did. Not thread-safe. */
final class Discovery {

  /** SPIKE accepts no shorter token or secret ID. */
  private static final int MIN_CREDENTIAL_LENGTH = 16;

  private final ScanContext scan;
  private final StoredIncident incident;
  private final EntryNames names;
  private final Suspects suspects;
  private final ItemAssessor assessor;
  private final ActivitySearch activity;
  private final Set<Long> searchedVersions = new HashSet<>();
  private final Map<String, Long> firstLogins = new HashMap<>();
  private @Nullable Function<String, Optional<IssuerHistory.FoundSecretId>> secretIdFinder;

  Discovery(ScanContext scan, Suspects suspects, ItemAssessor assessor, ActivitySearch activity) {
    this.scan = scan;
    this.incident = scan.incident();
    this.names = scan.names();
    this.suspects = suspects;
    this.assessor = assessor;
    this.activity = activity;
  }

  /** Repeats until no credential leads to another. */
  void findActivity() {
    addNamedItems();
    Set<Trail> followed = new HashSet<>();
    while (true) {
      findCredentialsInValues();
      incident.items(Kind.LOGIN, Kind.SVID, Kind.SECRET_IDS, Kind.ISSUER, Kind.ROLE).forEach(assessor::assess);
      incident.items(Kind.SECRET_IDS).forEach(this::addTokensOf);
      incident.items(Kind.TOKENS).forEach(assessor::assess);
      List<Trail> trails = suspects.trails().stream().filter(followed::add).toList();
      if (trails.isEmpty()) {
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

  /** The items that follow from the subject alone. */
  private void addNamedItems() {
    Opening opening = scan.opening();
    switch (opening.type()) {
      case LOGIN -> addLogin(opening.name());
      case ADDRESS -> addLoginsOf(opening.name());
      case PATH -> addLeakedVersions(opening);
      case SPIFFE_ID -> {
      }
    }
  }

  /** With the other addresses of its account. */
  private void addLogin(String name) {
    IssuerScopedName login = IssuerScopedName.parse(name).orElseThrow();
    List<String> others = scan.issuers().current(login.tenant(), login.issuer())
        .map(issuer -> scan.issuers().otherSubjects(issuer, login.name())).orElse(List.of());
    Stream.concat(Stream.of(login.name()), others.stream())
        .map(subject -> new IssuerScopedName(login.tenant(), login.issuer(), subject).toString())
        .forEach(each -> incident.add(Item.newFinding(Kind.LOGIN, each).addOrigin(Finding.DIRECT)));
  }

  /** An issuer for people admits the address even if it has never logged in there. */
  private void addLoginsOf(String address) {
    scan.issuers().list(incident.id.tenant()).stream().filter(IssuerHistory::hasPersonalSubjects)
        .forEach(issuer -> addLogin(new IssuerScopedName(issuer.tenant(), issuer.name(), address).toString()));
    // Where the subject is an opaque ID, only the SPIFFE ID has the address.
    String segment = "/" + address.toLowerCase(Locale.ROOT);
    activity.identities().stream().map(IndexedRecord::access).filter(access -> !access.login().isEmpty()
        && address.contains("@") && EscapedIds.toReadable(access.actor()).toLowerCase(Locale.ROOT).endsWith(segment))
        .forEach(access -> addLogin(access.login()));
  }

  private void addLoginsSeen() {
    // A closed incident has the logins of its period, and a SPIFFE ID that is still in use gets new ones.
    boolean hasEnded = suspects.trails().stream().filter(Trail::isDirect).anyMatch(trail -> trail.until() < scan.now());
    Opening opening = scan.opening();
    if (opening.type() != SubjectType.SPIFFE_ID || !hasEnded || incident.items(Kind.LOGIN, Kind.SVID).isEmpty()) {
      activity.credentialsSeen().stream()
          .filter(seen -> opening.type() != SubjectType.SPIFFE_ID || seen.getFirst().equals(opening.name()))
          .map(List::getLast).filter(login -> !login.isEmpty()).sorted().forEach(this::addLogin);
    }
    if (opening.type() == SubjectType.SPIFFE_ID && (incident.items(Kind.LOGIN).isEmpty()
        || activity.credentialsSeen().contains(List.of(opening.name(), "")))) {
      incident.add(Item.newFinding(Kind.SVID, opening.name()).addOrigin(Finding.DIRECT));
    }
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

  /** Overwriting a secret does not revoke a token or secret ID in it, and the cluster can tell whether they work. */
  private void findCredentialsInValues() {
    for (Item item : scan.isAuthoritative() ? incident.items(Kind.SECRET) : List.<Item>of()) {
      if (names.hasKeys(item.finding.tenant()) && item.decision().filter(Item.Decision::isAccepted).isEmpty()) {
        item.finding.entries().stream().filter(searchedVersions::add)
            .filter(entry -> scan.values().mayRead(names.fullPath(entry))).toList()
            .forEach(entry -> scan.values().forEachCredential(entry, text -> addCredential(text, item, entry)));
      }
    }
  }

  private void addCredential(String text, Item source, long version) {
    if (text.length() < MIN_CREDENTIAL_LENGTH) {
      return;
    }
    long knownFrom = source.finding.first() == 0 ? names.timeOf(version) : source.finding.first();
    String actor = source.finding.actor();
    String tenant = incident.id.tenantName();
    scan.services().tokens().parse(text)
        .filter(token -> token.maxExpiresAt() > knownFrom && (tenant.isEmpty() || tenant.equals(token.tenant())))
        .ifPresent(token -> incident.add(Item.newFinding(Kind.TOKENS, holderOf(token)).addOrigin(source.finding.id())
            // Its children are issued later, but only until the token itself expires.
            .addUses(knownFrom, Math.min(scan.openedAt(), Math.max(knownFrom, token.maxExpiresAt())), 0, actor)));
    if (secretIdFinder == null) {
      secretIdFinder = scan.issuers().secretIdFinder(names.tenantsIn(incident.id.scope()));
    }
    secretIdFinder.apply(text).ifPresent(found -> incident
        .add(new SecretIdRole(found.issuer(), found.role()).newFinding(scan.issuers(), names)
            .addAccessor(found.details().accessor()).addOrigin(source.finding.id())
            .addUses(knownFrom, knownFrom, 0, actor)));
  }

  private static String holderOf(Token token) {
    Credential.Login login = token.login();
    return login == null
        ? token.id().toString()
        : new IssuerScopedName(token.tenant(), login.issuer(), login.subject()).toString();
  }

  /** A value that a person has accepted as known is not followed further. */
  void findCopies() {
    for (Item source : incident.items(Kind.SECRET)) {
      if (!names.hasKeys(source.finding.tenant()) || source.decision().filter(Item.Decision::isAccepted).isPresent()) {
        continue;
      }
      for (long entry : source.finding.entries()) {
        scan.values().copiesOf(entry).stream().filter(copy -> !isKnownDirectly(copy.entry())).forEach(copy -> {
          Finding finding = Item.newFinding(Kind.COPY, names.header(copy.entry()))
              .addCopy(new Finding.Copy(entry, copy.entry(), scan.viewer().isAdministrator()))
              .addUses(source.finding.first(), source.finding.last(), source.finding.count(), source.finding.actor());
          source.finding.origins().forEach(finding::addOrigin);
          incident.add(finding);
        });
      }
    }
  }

  private boolean isKnownDirectly(long version) {
    return incident.item(Item.newFinding(Kind.SECRET, names.header(version)).id())
        .filter(item -> item.finding.entries().contains(version)).isPresent();
  }
}
