package io.spike.nexus.grant;

import io.spike.api.ListAccessResponse;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.issuer.CiService;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.policy.GrantPolicy;
import io.spike.nexus.policy.GrantTarget;
import io.spike.nexus.subject.SubjectIdentity;
import io.spike.nexus.subject.SubjectName;
import io.spike.store.index.IndexReader;
import io.spike.store.index.IndexedRecord;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Permission;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Who has read or written the secrets of a target. Only for a caller with audit authority there. For one read. */
final class TargetUses {

  private static final int PAGE_SIZE = 1_000;

  private final Map<String, List<IndexedRecord>> byIdentity = new HashMap<>();
  private boolean isComplete = true;

  /** Adds the uses of all secrets of the target, or of as many as there is time for. */
  void search(IndexReader indexReader, Targets targets, GrantTarget target, Instant deadline) {
    List<String> page = targets.secretsAt(target, PAGE_SIZE);
    add(indexReader, page);
    while (page.size() == PAGE_SIZE) {
      if (Instant.now().isAfter(deadline)) {
        isComplete = false;
        return;
      }
      String last = page.getLast();
      page = targets.view().firstPaths(target.toString(), last, PAGE_SIZE + 1).stream()
          .filter(path -> !path.equals(last)).limit(PAGE_SIZE).toList();
      add(indexReader, page);
    }
  }

  /** False if the search ran out of time. */
  boolean isComplete() {
    return isComplete;
  }

  private void add(IndexReader indexReader, List<String> paths) {
    indexReader.usesOf(paths, Integer.MAX_VALUE).values().forEach(uses -> uses
        .forEach(use -> byIdentity.computeIfAbsent(use.identity(), _ -> new ArrayList<>()).add(use.newestRecord())));
  }

  /** The SPIFFE IDs that have any use. */
  Set<String> ids() {
    return byIdentity.keySet();
  }

  Optional<Instant> lastUse(String id) {
    return byIdentity.getOrDefault(id, List.of()).stream().map(TargetUses::timeOf).max(Instant::compareTo);
  }

  /** The last use by an ID of any secret that a policy covers, whichever policy allowed it. */
  Optional<Instant> lastUse(String id, ActivePolicy policy) {
    return byIdentity.getOrDefault(id, List.of()).stream()
        .filter(use -> policy.appliesTo(use.access().path(), Permission.READ))
        .map(TargetUses::timeOf).max(Instant::compareTo);
  }

  /**
   * What the subject may have read. Uses are summed up by SPIFFE ID, so this includes the reads of those who share its ID. The
   * login finds the reads under an ID that the subject has lost, and the policy those of a group's former members.
   */
  List<ListAccessResponse.PastRead> readsOf(SubjectName subject, List<SubjectIdentity> identities) {
    Map<String, Instant> last = new TreeMap<>();
    byIdentity.forEach((id, uses) -> {
      boolean hasId = identities.stream().anyMatch(identity -> identity.has(id));
      uses.stream().filter(use -> use.isRead() && (hasId || isAttributedTo(subject, use)))
          .forEach(
              use -> last.merge(use.access().path(), timeOf(use), (one, other) -> one.isAfter(other) ? one : other));
    });
    return last.entrySet().stream().map(each -> new ListAccessResponse.PastRead(each.getKey(), each.getValue()))
        .toList();
  }

  private static boolean isAttributedTo(SubjectName subject, IndexedRecord use) {
    return subject instanceof SubjectName.Group(IssuerScopedName group)
        ? Stream.of(GrantPolicy.Kind.values()).anyMatch(kind -> use.access().policy()
            .startsWith("policy " + GrantPolicy.nameOf(kind, group.toGrantee(), GrantTarget.root(""))))
        : subject.isSpelledBy(use.access().login(),
            (name, login) -> name.equalsIgnoreCase(login) || CiService.covers(name, login));
  }

  private static Instant timeOf(IndexedRecord use) {
    return Clocks.instant(use.position().time());
  }
}
