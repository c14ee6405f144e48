package io.spike.nexus.inspect.exposure;

import io.spike.api.AuditGap;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Principal;
import io.spike.nexus.inspect.query.AuditGapId;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.store.audit.AccessRecord;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexReader;
import io.spike.store.index.IndexedRecord;
import io.spike.store.index.SecretUseSummary;
import io.spike.store.metadata.RecordKind;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what logins that are blocked, or have lost their role, used under a SPIFFE ID that they shared. The index sums uses
 * up by ID, so a colleague's later read would hide theirs. For one query; not thread-safe.
 */
final class BlockedUseFinder {

  private static final int MAX_RECORDS_PER_ID = 10_000;

  private final IndexReader indexReader;
  private final @Nullable Integer tenant;
  private final long since;
  private final long until;
  private final KnownCallers callers;
  private final Map<String, Boolean> blockedByLogin = new HashMap<>();
  private final Map<SpiffeId, Boolean> sharedById = new HashMap<>();
  private final Map<String, Map<String, List<SecretUseSummary>>> usesByIdAndPath = new HashMap<>();
  private final List<String> gapIds = new ArrayList<>();

  BlockedUseFinder(IndexReader indexReader, @Nullable Integer tenant, long since, long until, KnownCallers callers) {
    this.indexReader = indexReader;
    this.tenant = tenant;
    this.since = since;
    this.until = until;
    this.callers = callers;
  }

  /** The uses by such logins that {@code sum} includes; its newest is by {@code caller}. */
  List<SecretUseSummary> within(SecretUseSummary sum, Principal caller) {
    if (!sharedById.computeIfAbsent(caller.credential().id(), this::mayBeShared)) {
      return List.of();
    }
    AccessRecord newest = sum.newestRecord().access();
    Map<String, List<SecretUseSummary>> byPath = usesByIdAndPath.computeIfAbsent(sum.identity(),
        _ -> scan(caller.credential().id()));
    if (sum.newestRecord().isExport()) {
      // An export is recorded for its whole tenant.
      return byPath.containsKey("tenants/" + TenantPath.tenantOfPrefix(newest.path()) + "/") ? List.of(sum) : List.of();
    }
    return byPath.getOrDefault(newest.path(), List.of()).stream()
        .filter(use -> use.newestRecord().access().version() == newest.version()
            && use.newestRecord().isRead() == sum.newestRecord().isRead())
        .toList();
  }

  private boolean mayBeShared(SpiffeId id) {
    return callers.mayShareWithBlocked(id) || !newestRoleChanges(id).isEmpty();
  }

  private List<Long> newestRoleChanges(SpiffeId id) {
    return callers.tenantsSharingAmongGroup(id).stream()
        .flatMap(number -> indexReader.newestOfKind(number, RecordKind.LOGIN_ROLES.label()).stream())
        .map(IndexedRecord.Position::sequence).toList();
  }

  private Map<String, List<SecretUseSummary>> scan(SpiffeId shared) {
    String id = shared.toString();
    Map<String, Boolean> lostByLogin = new HashMap<>();
    IndexReader.Uses found = indexReader
        .uses(AuditFilter.SUCCESSFUL.inTenant(tenant).byActor(id).since(since).until(until)
            .byLogin(login -> blockedByLogin.computeIfAbsent(login, callers::isBlocked)
                || lostByLogin.computeIfAbsent(login, _ -> callers.hasLostRole(shared, login))),
            null, MAX_RECORDS_PER_ID);
    if (found.next() != null) {
      // A block opens an incident, but a lost role shows only here, so an acknowledgment must not cover the next one.
      gapIds.add(AuditGapId.of(AuditGap.SHARED_IDENTITY, id + " " + newestRoleChanges(shared)));
    }
    return found.uses().stream().filter(use -> use.identity().equals(id))
        .collect(Collectors.groupingBy(use -> use.newestRecord().access().path()));
  }

  List<AuditGap> appendGapTo(List<AuditGap> gaps) {
    return gapIds.isEmpty()
        ? gaps
        : Stream.concat(gaps.stream(), Stream.of(new AuditGap(AuditGap.SHARED_IDENTITY, "",
            "a login that is blocked or has lost its role may have shared a SPIFFE ID that has too many records to search; run 'spike incident open --dry-run' for each such login",
            List.copyOf(gapIds))))
            .toList();
  }
}
