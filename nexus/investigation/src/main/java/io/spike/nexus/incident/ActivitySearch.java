package io.spike.nexus.incident;

import io.spike.api.access.EscapedIds;
import io.spike.nexus.access.Operation;
import io.spike.nexus.inspect.exposure.Exposure;
import io.spike.nexus.issuer.CiService;
import io.spike.store.audit.AccessRecord;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.incident.Finding;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexedRecord;
import io.spike.store.index.SecretUseSummary;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.SecretIdCreation;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the served requests of some trails, in the index, the summary and, where that lacks them, the segments. Not thread-safe. */
final class ActivitySearch {

  /** Requests that differ only in time, or one entry. */
  record Activity(Trail trail, Operation operation, SecretUseSummary uses) {

    AccessRecord access() {
      return uses.newestRecord().access();
    }

    /** The entry of a change; 0 for an access record. */
    long entry() {
      return uses.newestRecord().node().isEmpty() ? uses.newestRecord().position().sequence() : 0;
    }

    /** Adds who did it, when and how often. */
    Finding describe(Finding finding) {
      return finding.addOrigin(trail.origin()).addOperation(operation.auditName()).addUses(uses.firstTime(), lastTime(),
          uses.count(), access().actor()).addOfflineCopy(uses.keptUntil());
    }

    /** A row of the summary can go on after the trail has ended. */
    long lastTime() {
      return Math.min(uses.newestRecord().position().time(), trail.until());
    }
  }

  private final ScanContext scan;
  private final boolean readsSegments;
  private final Set<List<String>> credentialsSeen = new HashSet<>();
  private @Nullable List<IndexedRecord> identities;
  private boolean dependsOnSegments;

  /** @param readsSegments whether to search what was packed before the summary kept all uses, which can take long */
  ActivitySearch(ScanContext scan, boolean readsSegments) {
    this.scan = scan;
    this.readsSegments = readsSegments;
  }

  Collection<Activity> find(Collection<Trail> trails) {
    Map<List<Object>, Activity> found = new LinkedHashMap<>();
    Consumer<SecretUseSummary> visitor = uses -> trails.forEach(trail -> add(trail, uses, found));
    Set<String> ids = new HashSet<>();
    Set<String> subjects = new HashSet<>();
    for (Trail trail : trails) {
      switch (trail.who()) {
        case Trail.Login(String login) -> {
          subjects.add(IndexedRecord.subjectOf(login));
          ids.addAll(idsOfJobs(login));
        }
        case Trail.AnyIssuer(String subject) -> subjects.add(subject);
        case Trail.Identity(String id) -> ids.add(id);
        case Trail.ThroughIssuer _ -> identities().stream().map(IndexedRecord::access).filter(trail::matches)
            .forEach(access -> ids.add(access.actor()));
      }
    }
    scan.indexReader().forEachActivity(scan.recordScope(), ids, subjects, visitor);
    if (scan.isAboutOwnId() && ids.contains(scan.opening().name())) {
      scan.indexReader().forEachActivity(0, Set.of(scan.opening().name()), Set.of(), uses -> {
        if (Exposure.operationOf(uses.newestRecord()) == Operation.LOGIN
            && uses.newestRecord().access().login().isEmpty()) {
          visitor.accept(uses);
        }
      });
    }
    // These show a login whose records are gone, and that used nothing that the summary keeps.
    identities().forEach(record -> trails.stream().filter(trail -> trail.matches(record.access()))
        .forEach(trail -> noteCredential(trail, record)));
    searchSegments(trails, visitor);
    return found.values();
  }

  /** The index has only whole subjects, and any ID of the issuer may be one that a project's jobs share with others. */
  private List<String> idsOfJobs(String login) {
    String subject = IndexedRecord.subjectOf(login);
    String issuer = login.substring(0, login.indexOf(':') + 1);
    return !CiService.isProjectPath(subject) && CiService.projectOf(subject).isEmpty()
        ? List.of()
        : identities().stream().map(IndexedRecord::access).filter(access -> access.login().startsWith(issuer))
            .map(AccessRecord::actor).toList();
  }

  private void add(Trail trail, SecretUseSummary uses, Map<List<Object>, Activity> found) {
    IndexedRecord record = uses.newestRecord();
    AccessRecord access = record.access();
    if (!trail.matches(access)) {
      return;
    }
    noteCredential(trail, record);
    Operation operation = Exposure.operationOf(record);
    // Only the first of a day's creations has a permanent entry.
    long last = record.position().time()
        + (record.recordKind().equals(RecordKind.SECRET_ID_CREATOR.label()) ? SecretIdCreation.PERIOD.toNanos() : 0);
    // Whoever took over the subject's machine has its offline copies. A credential that it found elsewhere brings none.
    long heldUntil = trail.isDirect() ? Math.max(last, uses.keptUntil()) : last;
    if (operation == null || !record.isServed() || !trail.overlaps(uses.firstTime(), heldUntil)) {
      return;
    }
    Activity activity = new Activity(trail, operation, uses);
    // Other requests only show that the credential was in use.
    boolean isAboutPath = Exposure.of(operation) != Exposure.NOTHING && operation != Operation.LOGIN;
    found.merge(
        List.of(trail, operation, access.actor(), access.presenter(), access.login(), isAboutPath ? access.path() : "",
            !isAboutPath ? 0 : record.node().isEmpty() || record.isExport() ? record.position().sequence() : 0,
            isAboutPath ? access.version() : 0),
        activity, (one, other) -> new Activity(trail, operation, one.uses.plus(other.uses)));
  }

  private void noteCredential(Trail trail, IndexedRecord record) {
    if (trail.isDirect() && record.showsCredential()) {
      credentialsSeen.add(List.of(record.access().actor(), record.access().login()));
    }
  }

  /** The SPIFFE ID and login of each way in which the subject has ever authenticated. */
  Set<List<String>> credentialsSeen() {
    return credentialsSeen;
  }

  /** The newest record of each identity through each issuer. */
  List<IndexedRecord> identities() {
    if (identities == null) {
      identities = scan.names().tenantsIn(scan.recordScope()).stream()
          .flatMap(tenant -> scan.indexReader().newestRecordPerCredential(tenant, "").stream())
          .filter(IndexedRecord::showsCredential).toList();
    }
    return identities;
  }

  private void searchSegments(Collection<Trail> trails, Consumer<SecretUseSummary> visitor) {
    long upgrade = scan.names().timeOfLevel(FeatureLevel.INCIDENTS);
    Set<String> actors = scan.names().tenantsIn(scan.recordScope()).stream()
        .flatMap(tenant -> scan.indexReader().packedIdentities(tenant).stream())
        .filter(packed -> trails.stream().anyMatch(trail -> Math.max(trail.since(), packed.firstTime()) < upgrade
            && mayInclude(trail, packed.newestRecord().access())))
        .map(packed -> packed.newestRecord().access().actor()).collect(Collectors.toSet());
    dependsOnSegments |= !actors.isEmpty();
    for (String actor : readsSegments ? actors : Set.<String>of()) {
      AuditFilter filter = AuditFilter.ALL.inTenant(scan.recordScope()).byActor(actor).until(upgrade);
      IndexedRecord.Position cursor = null;
      do {
        cursor = scan.indexReader().scan(filter, cursor, Integer.MAX_VALUE, record -> {
          if (IndexedRecord.OTHER_USES.contains(record.access().operation())) {
            visitor.accept(new SecretUseSummary(record, record.access().count(), record.access().time()));
          }
          return true;
        });
      } while (cursor != null);
    }
  }

  /** The summary keeps only the newest login of an ID, which hides the others if it is shared. */
  private static boolean mayInclude(Trail trail, AccessRecord newest) {
    String issuer = newest.login().substring(0, newest.login().indexOf(':') + 1);
    boolean mayBeShared = !issuer.isEmpty() && !EscapedIds.toReadable(newest.actor()).toLowerCase(Locale.ROOT)
        .endsWith("/" + IndexedRecord.subjectOf(newest.login()));
    return trail.matches(newest) || (mayBeShared && switch (trail.who()) {
      case Trail.Login(String login) -> login.startsWith(issuer);
      case Trail.AnyIssuer _ -> true;
      case Trail.Identity _,Trail.ThroughIssuer _ -> false;
    });
  }

  /** Whether some requests were packed before the summary kept the uses of keys and backups. */
  boolean dependsOnSegments() {
    return dependsOnSegments;
  }
}
