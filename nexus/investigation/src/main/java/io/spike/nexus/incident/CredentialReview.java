package io.spike.nexus.incident;

import io.spike.api.CredentialPlace;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentItem.State;
import io.spike.nexus.incident.CredentialSearch.Coverage;
import io.spike.nexus.inspect.value.ValueField;
import io.spike.nexus.inspect.value.VersionFields;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.incident.IncidentChange.Evidence;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Assesses an incident's credentials, and reconciles them with the items of their secrets. For one scan; not thread-safe. */
final class CredentialReview {

  /** After an export, a list of credentials would be no easier than one of secrets, and would slow every scan. */
  static final int MAX_SECRETS = 2_000;

  private final ScanContext scan;
  private final ItemAssessor assessor;
  private final CredentialIndex index;
  private final CredentialStatus status;
  private final Map<Credential, Status> statuses = new LinkedHashMap<>();
  private final Set<Item> covered = new HashSet<>();

  /** @param stored the credentials to assess */
  CredentialReview(ScanContext scan, ItemAssessor assessor, List<Item> stored) {
    this.scan = scan;
    this.assessor = assessor;
    this.index = new CredentialIndex(scan, stored);
    this.status = new CredentialStatus(scan, index);
  }

  static boolean canAddCredentials(ScanContext scan) {
    return scan.isAuthoritative() && scan.incident().items(Kind.SECRET).size() <= MAX_SECRETS;
  }

  /** @param secrets the assessed items of secrets and then of copies, with what their versions alone say */
  void run(Map<Item, Status> secrets, IncidentScan.Depth depth) {
    if (index.all().isEmpty() && !(depth.compareTo(IncidentScan.Depth.RECORDS) >= 0 && canAddCredentials(scan))) {
      return;
    }
    CredentialSearch search = new CredentialSearch(scan, index, canAddCredentials(scan));
    Map<Item, Coverage> coverage = new LinkedHashMap<>();
    secrets.keySet().forEach(item -> coverage.put(item,
        item.kind() == Kind.SECRET
            ? search.followSecret(item)
            : search.followCopy(item, assessor.secrets.visibleCopies(item))));
    index.all().forEach(each -> search.followReferences(each, depth != IncidentScan.Depth.STATE));

    Map<String, List<Credential>> byName = index.all().stream()
        .collect(Collectors.groupingBy(status::nameOf, TreeMap::new, Collectors.toList()));
    byName.forEach((name, all) -> all.forEach(each -> assess(each,
        status.of(each, name, all.size() == 1 && !name.startsWith("-") ? name : Item.formatId(each.item.finding.id())),
        depth)));
    secrets.forEach((item, own) -> reconcile(item, own, coverage.getOrDefault(item, Coverage.PARTIAL)));
  }

  private void assess(Credential credential, Status found, IncidentScan.Depth depth) {
    Item item = credential.item;
    statuses.put(credential, found);
    // Its mark was removed, or has turned out to be the subject's.
    if (item.evidence().isPresent() && found.evidence() == null
        && !credential.wasMarkedInRemovedVersions(scan.names())) {
      item.reopen();
    }
    assessor.assess(item, found);
    if (found.state() == State.REPLACED && depth == IncidentScan.Depth.COMPLETE && !credential.hasAcceptedPlace
        && !Credential.wasReplaced(item.finding)) {
      item.finding.addAbsence(scan.store().state().sequence());
    }
    List<Item> secrets = credential.secretItems(scan);
    if (!item.isResolved() && credential.servedBy.isEmpty() && secrets.stream().allMatch(Item::isResolved)
        && secrets.stream().anyMatch(secret -> vouchesFor(secret, credential))) {
      item.resolveThrough(weakest(secrets));
    }
  }

  /** Neither a mark nor a confirmation from before the replacement says that the old value is revoked. */
  private static boolean vouchesFor(Item secret, Credential credential) {
    long absentAt = credential.item.finding.absentAt();
    return secret.decision()
        .map(decision -> decision.isAccepted() || decision.entry() > absentAt || credential.isNewerThan(decision))
        .orElseGet(() -> absentAt == 0
            || secret.evidence().filter(each -> each.kind() != Evidence.Kind.MARKED_NOT_SECRET).isPresent());
  }

  private boolean hasUnlistedValues(Item secret) {
    return secret.finding.entries().stream().flatMap(entry -> index.fieldsOf(entry).stream())
        .anyMatch(VersionFields::hasUnlistedValues);
  }

  private void reconcile(Item item, Status own, Coverage coverage) {
    long secret = scan.names().secretOf(item.secretEntry());
    Set<Credential> credentials = index.in(secret);
    if (credentials.isEmpty() || (coverage == Coverage.PARTIAL && !item.isResolved())) {
      return;
    }
    List<Item> rows = credentials.stream().map(each -> each.item).toList();
    boolean isServed = credentials.stream().anyMatch(each -> each.servedBy.contains(secret));
    boolean isDone = rows.stream().allMatch(Item::isResolved);
    if (!item.isResolved() && own.state() == State.EXPOSED
        && ((coverage == Coverage.COMPARED && !isServed) || (isDone && hasUnlistedValues(item))
            || ((isDone || !isServed) && assessor.secrets.needsRotation(item)))) {
      return;
    }
    if (!item.isResolved() && isDone) {
      item.resolveThrough(weakest(rows));
    }
    if (credentials.stream().allMatch(status::isVisible) && index.isVisible(item.secretEntry())
        && !(item.isAccepted() && rows.stream().noneMatch(row -> row.resolution().isAccepted()))) {
      covered.add(item);
    }
  }

  /** An accepted risk, or else the latest decision. */
  private static Item weakest(List<Item> resolved) {
    return resolved.stream().map(Item::resolution).max(Comparator.comparing(Item::isAccepted)
        .thenComparing(each -> each.decision().map(Item.Decision::entry).orElse(0L))).orElseThrow();
  }

  boolean hasRow(long entry, ValueField field) {
    return index.at(entry, field).isPresent();
  }

  boolean covers(Item item) {
    return covered.contains(item);
  }

  /** The credentials that the viewer may see, by ID, in the order of their names. */
  Map<Long, IncidentItem> describe(Predicate<Item> selection) {
    return describe(each -> selection.test(each.item) && status.isVisible(each), false);
  }

  /** Those for which no item stands, so that the items alone never look finished too early. */
  Map<Long, IncidentItem> describeAsItems(Predicate<Item> selection) {
    return describe(each -> selection.test(each.item) && (each.secretItems(scan).isEmpty()
        || (!each.item.isResolved() && scan.isAuthoritative()
            && each.secretItems(scan).stream().allMatch(Item::isResolved))),
        true);
  }

  private Map<Long, IncidentItem> describe(Predicate<Credential> selection, boolean isItem) {
    Map<Long, IncidentItem> rows = new LinkedHashMap<>();
    statuses.forEach((credential, found) -> {
      if (selection.test(credential)) {
        IncidentItem row = assessor.describe(credential.item, found).with(
            credential.places.stream()
                .sorted(Comparator.comparing(CredentialPlace::label).thenComparing(CredentialPlace::member)
                    .thenComparing(CredentialPlace::offset))
                .toList(),
            isItem && status.isVisible(credential));
        rows.put(credential.item.finding.id(), row.withSetting(status.isSetting(credential, row)));
      }
    });
    return rows;
  }
}
