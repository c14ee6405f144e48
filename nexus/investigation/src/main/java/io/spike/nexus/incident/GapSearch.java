package io.spike.nexus.incident;

import io.spike.api.AuditGap;
import io.spike.api.IncidentItem.State;
import io.spike.api.Issuer;
import io.spike.api.SecretType;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.inspect.query.AuditCoverage;
import io.spike.nexus.issuer.IssuerHistory;
import io.spike.nexus.secret.MetadataReader;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.incident.IncidentChange.SubjectType;
import io.spike.store.index.AuditFilter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds what a scan could not see. Each gap becomes an item, so that it is never taken for safety. Not thread-safe. */
final class GapSearch {

  static final String KUBERNETES_READERS = "kubernetes_readers";
  static final String ACCOUNT_UNKNOWN = "account_unknown";
  static final String PROVIDER_UNVERIFIED = "provider_unverified";
  static final String OUTSIDE_TENANT = "outside_tenant";
  static final String ITEMS_TRUNCATED = "items_truncated";

  /** Only a decision resolves it, because a later scan may no longer have the value. */
  static final String CREDENTIAL_UNKNOWN = "credential_unknown";

  private final ScanContext scan;
  private final Map<Long, AuditGap> present = new HashMap<>();
  private boolean hasSearched;

  GapSearch(ScanContext scan) {
    this.scan = scan;
  }

  /** @param unreachableNodes those that could not commit their pending records */
  void search(ActivitySearch activity, List<AuditGap> subjectGaps, List<String> unreachableNodes) {
    subjectGaps.forEach(this::add);
    if (scan.opening().type().isIdentity()) {
      findInRecords(activity, unreachableNodes);
      findInIdentity(activity);
      findSyncedSecret().ifPresent(_ -> add(KUBERNETES_READERS, "", "some secrets are synced to Kubernetes, whose"
          + " readers are unknown; check there whether the subject could read Secrets or enter pods, and open an incident"
          + " for those paths"));
    } else if (scan.opening().type() == SubjectType.VALUE) {
      if (!scan.incident().items(Kind.SECRET_IDS, Kind.TOKENS).isEmpty()) {
        findInRecords(activity, unreachableNodes);
      }
    } else if (scan.opening().entry() != 0) {
      new AuditCoverage(scan.store()).gapIfUnavailable(scan.names().header(scan.opening().entry()).tenant())
          .ifPresent(this::add);
    }
    if (scan.isAuthoritative()) {
      scan.values().gaps().forEach(this::add);
      findUnsearchedTenants();
    }
    if (scan.incident().isTruncated()) {
      add(ITEMS_TRUNCATED, "", "an incident is limited to " + StoredIncident.MAX_ITEMS
          + " items; open one for each tenant, or for shorter periods");
    }
    hasSearched = true;
  }

  private void findInRecords(ActivitySearch activity, List<String> unreachableNodes) {
    AuditFilter period = AuditFilter.SUCCESSFUL.inTenant(scan.recordScope()).since(scan.opening().since());
    scan.services().trail().gapsInUses(period, scan.indexReader()).forEach(this::add);
    if (activity.dependsOnSegments() && scan.store().log().storage().trimmedUpTo() > 0) {
      add(AuditGap.RECORDS_TRIMMED, "",
          "the audit size limit may have removed the subject's uses of transit keys, the cipher and"
              + " backups from before feature level " + FeatureLevel.INCIDENTS);
    }
    unreachableNodes.forEach(node -> add(unflushed(node, scan.services().nodeName())));
  }

  /** The gap for a node that could not commit its pending records, as the node {@code self} reports it. */
  static AuditGap unflushed(String node, String self) {
    if (node.equals(self)) {
      return new AuditGap(AuditGap.RECORDS_PENDING, "", "node " + node
          + " has not committed its latest audit records yet; try again, and check 'spike status' if this persists");
    }
    return new AuditGap(AuditGap.NODE_UNREACHABLE, "",
        "node " + node + " may hold audit records that are not in the log; bring it back");
  }

  private void findInIdentity(ActivitySearch activity) {
    String subject = scan.opening().name();
    if (activity.credentialsSeen().isEmpty()) {
      add(AuditGap.IDENTITY_UNKNOWN, "", "no available record names the subject; check its spelling against"
          + " 'spike audit query --group-by " + (scan.opening().type() == SubjectType.SPIFFE_ID ? "actor'" : "login'"));
    }
    for (Item item : scan.incident().items(Kind.LOGIN)) {
      IssuerScopedName login = IssuerScopedName.parse(item.finding.name()).orElseThrow();
      if (activity.credentialsSeen().stream().anyMatch(seen -> seen.getLast().equalsIgnoreCase(login.toString()))) {
        scan.issuers().current(login.tenant(), login.issuer()).filter(IssuerHistory::hasPersonalSubjects)
            .flatMap(issuer -> scan.issuers().blockWarning(issuer, login.name()))
            .ifPresent(warning -> add(ACCOUNT_UNKNOWN, login.tenant(), warning));
      }
    }
    if (scan.opening().type() == SubjectType.ADDRESS) {
      findUnverifiedProviders(subject);
    }
    String tenant = scan.incident().id.tenantName();
    if (!tenant.isEmpty() && !(scan.opening().type() == SubjectType.LOGIN && subject.startsWith("tenants/"))) {
      add(OUTSIDE_TENANT, tenant, "the subject may have acted outside this tenant, or created credentials there; have a"
          + " superuser open an incident for all tenants");
    }
  }

  /** Such an issuer may hold a copy of the provider's keys, or only claim its name to learn addresses from blocks. */
  private void findUnverifiedProviders(String address) {
    List<Issuer> issuers = scan.names().tenantsIn(scan.incident().id.scope()).stream().map(scan.issuers()::list)
        .flatMap(List::stream).filter(IssuerHistory::hasPersonalSubjects).toList();
    Function<Issuer, String> loginAt = issuer -> new IssuerScopedName(issuer.tenant(), issuer.name(), address)
        .toString();
    Predicate<Issuer> hasItem = issuer -> scan.incident().item(Item.newFinding(Kind.LOGIN, loginAt.apply(issuer)).id())
        .isPresent();
    Set<String> providers = new PersonLogins(scan).providerNames(address);
    issuers.stream().filter(hasItem.negate()).filter(issuer -> providers.contains(issuer.issuer()))
        .filter(issuer -> !new PersonLogins(scan).isCovered(PersonLogins.loginAt(issuer, address)))
        .collect(Collectors.groupingBy(Issuer::tenant, Collectors.mapping(loginAt, Collectors.joining(", "))))
        .forEach((tenant, logins) -> add(PROVIDER_UNVERIFIED, tenant,
            "this tenant names the subject's provider with other keys; if they are"
                + " the provider's, the subject can still log in, so run 'spike auth block' for " + logins));
  }

  /** Copies can be in any tenant, also in one where the subject has no records. */
  private void findUnsearchedTenants() {
    if (scan.incident().id.scope() == null
        && (!scan.opening().type().isIdentity() || !scan.incident().items(Kind.SECRET).isEmpty())) {
      new AuditCoverage(scan.store()).sealedTenants().forEach(this::add);
    }
  }

  private Optional<String> findSyncedSecret() {
    MetadataReader.Snapshot metadata = scan.services().metadata().latest();
    return scan.names().tenantsIn(scan.recordScope()).stream().filter(scan.store().log()::hasMetadataRecords)
        .flatMap(tenant -> scan.store().metadata().paths(tenant, "").stream()
            .filter(path -> metadata.secretWithoutVersions(tenant, path).attributes().type() == SecretType.KUBERNETES))
        .findFirst();
  }

  private void add(String reason, String tenant, String message) {
    add(new AuditGap(reason, tenant, message));
  }

  private void add(AuditGap gap) {
    if (LeakGap.isListed(gap, scan)) {
      return;
    }
    Finding finding = Item.newFinding(Kind.GAP, scan.store().tenants().number(gap.tenant()).orElse(0),
        GapIds.identityOf(gap), gap.reason(), 0);
    present.put(finding.id(), gap);
    if (isRelevant(gap.reason())) {
      scan.incident().add(finding);
    }
  }

  /** A later erasure or lost node says nothing about an incident that had ended, but a new way to log in does. */
  private boolean isRelevant(String reason) {
    return !scan.incident().isClosed() || reason.equals(PROVIDER_UNVERIFIED);
  }

  boolean isPresent(Item item) {
    return present.containsKey(item.finding.id()) && isRelevant(item.finding.name());
  }

  Status statusOf(Item item) {
    int tenant = item.finding.tenant();
    String name = item.finding.name() + (tenant == 0 ? "" : " " + scan.names().tenantName(tenant));
    if (item.finding.name().equals(CREDENTIAL_UNKNOWN)) {
      return Status.of(State.UNKNOWN, name,
          scan.subjectName() + " knows a token or secret ID that is outside this incident's tenant, or no"
              + " longer stored; revoke the tokens of its identity, and check what that has read",
          List.of());
    }
    Optional<LeakGap> ofLeak = LeakGap.of(item.finding);
    if (ofLeak.isPresent()) {
      return Status.of(State.UNKNOWN, name, ofLeak.get().describe(item.finding, scan.names()).message(), List.of());
    }
    AuditGap gap = present.get(item.finding.id());
    if (gap != null) {
      // Reports advise a later start, which would only hide what the subject did.
      return Status.of(State.UNKNOWN, name,
          gap.message().replaceFirst("; (only later times are complete|a later start .*)$", ""), List.of());
    }
    return hasSearched && scan.isAuthoritative()
        ? Status.resolved(name, "an earlier scan was incomplete", scan.evidence("a later scan had no such gap", 0))
        : Status.of(State.UNKNOWN, name, "a scan was incomplete", List.of());
  }
}
