package io.spike.nexus.incident;

import io.spike.api.IncidentEvent;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentItem.State;
import io.spike.nexus.log.Clocks;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.incident.IncidentChange.Evidence;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Compares items with today's state: records evidence, and reopens those whose resolution no longer holds. Not thread-safe. */
final class ItemAssessor {

  private final ScanContext scan;
  final SecretStatus secrets;
  private final GapSearch gaps;

  private final Predicate<Item.Decision> isSubjectsDecision;

  ItemAssessor(ScanContext scan, Suspects suspects, SecretEvidence evidence, GapSearch gaps) {
    this.isSubjectsDecision = suspects.decisions();
    this.scan = scan;
    this.secrets = new SecretStatus(scan, evidence);
    this.gaps = gaps;
  }

  /** Whether the cluster itself can see that such an item is exposed, and what ends that. */
  static boolean isObservable(Kind kind) {
    return switch (kind) {
      case LOGIN, SECRET_IDS, TOKENS, EXPORT, CREDENTIAL, SECRET, COPY -> true;
      case SVID, ISSUER, ROLE, POLICY, ROOT_KEY, TENANT_SHARDS, BACKUP, TRANSIT_KEY, CIPHER, GAP -> false;
    };
  }

  boolean isVisible(Item item) {
    return item.kind() != Kind.COPY || scan.isAuthoritative() || !secrets.visibleCopies(item).isEmpty();
  }

  /** Updates the resolution of a visible item, and returns what the state says. */
  Status assess(Item item) {
    return assess(item, statusOf(item));
  }

  Status assess(Item item, Status status) {
    if (item.isResolved() && !resolutionHolds(item, status)) {
      item.reopen();
    }
    Evidence found = status.evidence();
    if (found == null || item.decision().isPresent()) {
      return status;
    }
    if (!scan.isAuthoritative() && Set.of(Kind.SECRET, Kind.COPY, Kind.CREDENTIAL).contains(item.kind())) {
      // A value may still be inside a longer text, which this viewer's scan does not search.
      return Status
          .of(State.REPLACED, status.name(), status.detail() + "; resolved, but not yet seen by an administrator",
              List.of())
          .withVersion(status.version(), List.of());
    }
    if (item.evidence().filter(known -> known.endedAt() != 0 || found.endedAt() == 0).isEmpty()) {
      item.setEvidence(found);
    }
    return status;
  }

  private boolean resolutionHolds(Item item, Status status) {
    Item.Decision decision = item.decision().orElse(null);
    if (decision == null) {
      return item.kind() == Kind.TOKENS
          ? new AccessStatus(scan).coversTokens(item, status)
          : status.state() != State.EXPOSED && !gaps.isPresent(item);
    }
    if (isSubjectsDecision.test(decision)) {
      return false;
    }
    return decision.isAccepted() || switch (item.kind()) {
      case LOGIN, SECRET_IDS, TOKENS, EXPORT, CREDENTIAL, SECRET, COPY -> status.state() != State.EXPOSED;
      case SVID, ROOT_KEY, TENANT_SHARDS, BACKUP, TRANSIT_KEY, CIPHER -> item.finding.last() <= decision.time();
      case ISSUER, ROLE, POLICY, GAP -> true;
    };
  }

  private Status statusOf(Item item) {
    int tenant = item.finding.tenant();
    if (item.kind() != Kind.GAP && !scan.names().hasKeys(tenant)) {
      return Status.of(State.UNKNOWN, "in " + scan.names().describeTenant(tenant),
          "its tenant is sealed or erased, which revokes nothing elsewhere", List.of(scan.resolveCommand(item)));
    }
    return switch (item.kind()) {
      case LOGIN -> new AccessStatus(scan).ofLogin(item);
      case SVID -> new AccessStatus(scan).ofSvid(item);
      case SECRET_IDS -> new AccessStatus(scan).ofSecretIds(item);
      case TOKENS -> new AccessStatus(scan).ofTokens(item);
      case ISSUER -> new GrantStatus(scan).ofIssuer(item);
      case ROLE -> new GrantStatus(scan).ofRole(item);
      case POLICY -> new GrantStatus(scan).ofPolicy(item);
      case ROOT_KEY -> HolderItems.isAboutHolder(item)
          ? new HolderItems(scan).statusOf(item)
          : new KeyStatus(scan).ofRootKey(item);
      case TENANT_SHARDS -> new KeyStatus(scan).ofTenantShards(item);
      case BACKUP -> new KeyStatus(scan).ofBackup(item);
      case EXPORT -> new KeyStatus(scan).ofExport(item);
      case CREDENTIAL -> throw new IllegalArgumentException("CredentialReview assesses credentials");
      case SECRET -> secrets.ofSecret(item);
      case COPY -> secrets.ofCopy(item);
      case TRANSIT_KEY -> new KeyStatus(scan).ofTransitKey(item);
      case CIPHER -> new KeyStatus(scan).ofCipher(item);
      case GAP -> gaps.statusOf(item);
    };
  }

  /** The form for clients. */
  IncidentItem describe(Item item, Status status) {
    Finding finding = item.finding;
    Item.Decision decision = item.resolution().decision().orElse(null);
    IncidentEvent resolution = decision != null
        ? scan.names().step(decision.entry())
        : item.resolution().evidence().map(each -> describe(each, item.resolution().markReason())).orElse(null);
    String basis = resolution == null
        ? ""
        : decision == null
            ? IncidentItem.EVIDENCE
            : decision.isAccepted() ? IncidentItem.ACCEPTED : IncidentItem.CONFIRMED;
    State state = resolution != null ? State.RESOLVED : status.state();
    List<String> commands = switch (state) {
      case RESOLVED -> List.of();
      case REPLACED -> List.of("spike incident resolve " + scan.idInCommands() + " --replaced --reason REASON");
      case EXPOSED, UNKNOWN -> status.commands().isEmpty() ? List.of(scan.resolveCommand(item)) : status.commands();
    };
    long origin = finding.origins().size() == 1 ? finding.origins().first() : Finding.DIRECT;
    return new IncidentItem(Item.formatId(finding.id()), item.kind().label(), status.name(), state,
        // The advice after the first semicolon is outdated once it is resolved.
        resolution == null ? status.detail() : status.detail().split("; ", 2)[0], commands,
        origin == Finding.DIRECT ? "" : Item.formatId(origin), state == State.EXPOSED && isObservable(item.kind()),
        finding.actor(), finding.count(), Clocks.instantOrNull(finding.first()), Clocks.instantOrNull(finding.last()),
        status.version(),
        status.keys(), basis, resolution, List.of(), false,
        state == State.EXPOSED ? status.validAccessors() : List.of(), false);
  }

  private IncidentEvent describe(Evidence evidence, long markReason) {
    EntryNames names = scan.names();
    if (evidence.entry() == 0 || !names.hasKeys(names.header(evidence.entry()).tenant())) {
      return new IncidentEvent("", "", Clocks.instant(evidence.time()), evidence.text(), null);
    }
    IncidentEvent entry = names.event(evidence.entry());
    String reason = Optional.of(markReason).filter(at -> at != 0 && evidence.kind() == Evidence.Kind.MARKED_NOT_SECRET)
        .map(names::step).filter(step -> step.actor().equals(entry.actor())).map(step -> ": " + step.reason())
        .orElse("");
    return new IncidentEvent(entry.actor(), entry.login(), entry.time(), evidence.text() + reason, entry.position());
  }
}
