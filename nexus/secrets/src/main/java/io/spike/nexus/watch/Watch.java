package io.spike.nexus.watch;

import io.spike.api.Change;
import io.spike.api.ErrorCode;
import io.spike.api.Position;
import io.spike.api.Reason;
import io.spike.api.Routes;
import io.spike.api.WatchEnd;
import io.spike.api.WatchLine;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Scope;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Clocks;
import io.spike.store.EventStore;
import io.spike.store.crypto.SealedException;
import io.spike.store.log.LogState;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicySet;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * One caller's watch of secrets and policies: a cursor in the event log that yields their changes. Each change is
 * authorized with the permissions in effect when it is sent, so events for a path stop as soon as access to it is
 * revoked. Losing access to everything watched ends the watch. Not thread-safe, except for {@link #close}.
 */
public final class Watch implements AutoCloseable {

  /** The maximum changes per batch. */
  private static final int MAX_BATCH_SIZE = 500;
  /** Entries between clock checks. */
  private static final int MAX_SCANNED_PER_BATCH = 1000;
  /** Nanoseconds between checks for a tenant's missing keys, whose arrival no entry signals. */
  private static final long KEY_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long UNCHECKED = -1;

  private final Watches watches;
  private final EventStore store;
  private final DecryptedChangeCache changes;
  private final Call call;
  /** As of the start. The watch ends when they change. */
  private final List<String> grantees;
  private final String path;
  /** The common prefix of all paths that the caller may see. */
  private final String visiblePrefix;
  private final boolean withMetadata;
  /** Null unless the caller asked for expiries. */
  private final @Nullable ExpirySchedule expiries;
  private final long startNanos = System.nanoTime();
  private final AtomicBoolean closed = new AtomicBoolean();
  private final PolicyEnds ends;
  private long cursor;
  private boolean isFirstBatch = true;
  /** Whether the current entry may have revoked all of the caller's access. */
  private boolean mayBeRevoked;
  /** Whether policies let the caller see anything at the last permission change that was checked. */
  private boolean hadAccess;
  private long checkedPermissions = UNCHECKED;
  private boolean denied;
  private boolean overLimit;

  Watch(Watches watches, EventStore store, DecryptedChangeCache changes, Call call, String path, long cursor,
      boolean withMetadata,
      @Nullable ExpirySchedule expiries) {
    this.withMetadata = withMetadata;
    this.expiries = expiries;
    this.watches = watches;
    this.store = store;
    this.changes = changes;
    this.call = call;
    this.grantees = call.principal().grantees();
    this.path = path;
    String folderPrefix = path.isEmpty() || path.endsWith("/") ? path : path + "/";
    String own = call.principal().scope().map(Scope::pathPrefix)
        .orElse(call.principal().restrictedTenant().isEmpty()
            ? ""
            : "tenants/" + call.principal().restrictedTenant() + "/");
    this.visiblePrefix = folderPrefix.startsWith(own) ? folderPrefix : own;
    this.cursor = cursor;
    this.ends = new PolicyEnds(store);
  }

  /**
   * Returns at least one line, waiting a few seconds at most. The last may be a heartbeat with a position, or a notice
   * that access was revoked.
   *
   * @return empty at the end: the watch reached its maximum duration, or the node is stopping, is sealed or cannot
   *     continue
   * @throws Exception if a revocation cannot be audited; a resumed watch reaches it again
   */
  public List<WatchLine> next() throws Exception {
    if (isFirstBatch) {
      // The first line confirms the watch and gives its starting position.
      isFirstBatch = false;
      return List.of(heartbeat());
    }
    long since = System.nanoTime();
    while (!closed.get() && !denied && !overLimit && System.nanoTime() - startNanos < Watches.MAX_DURATION_NANOS) {
      boolean lacksKeys = false;
      long untilPolicyEnd = Long.MAX_VALUE;
      try {
        List<WatchLine> found = mayBeRevoked ? List.of() : collectChanges();
        if (!hasValidCredential()) {
          return List.of();
        }
        if (!found.isEmpty() || overLimit) {
          return found;
        }
        untilPolicyEnd = mayBeRevoked ? 0 : checkTimeLimits();
        if (mayBeRevoked) {
          reauthorize();
          if (denied) {
            return List.of(new WatchEnd(position(), ErrorCode.ACCESS_UNAUTHORIZED));
          }
          continue;
        }
        if (isTenantUnavailable()) {
          // The client reconnects and gets the reason.
          return List.of();
        }
      } catch (SealedException _) {
        // One tenant's missing keys do not end a multi-tenant watch: they arrive soon, or the tenant is sealed and
        // skipped.
        lacksKeys = store.sealManager().isUnsealed() && singleWatchedTenant().isEmpty();
        if (!lacksKeys) {
          return List.of();
        }
      }
      long timeout = Watches.HEARTBEAT_NANOS - (System.nanoTime() - since);
      if (timeout <= 0) {
        return List.of(heartbeat());
      }
      if (!(lacksKeys
          ? watches.await(Long.MAX_VALUE, Math.min(timeout, KEY_POLL_NANOS))
          : watches.await(cursor, Math.min(Math.min(timeout, untilPolicyEnd),
              expiries == null ? timeout : expiries.nanosUntilNext())))) {
        return List.of();
      }
    }
    return List.of();
  }

  /**
   * Notices the end of temporary or started access, for which there is no entry about its policy.
   *
   * @return the nanoseconds until the next end
   */
  private long checkTimeLimits() {
    long change = store.state().lastPermissionChange();
    // A revocation must be reported at its own position.
    if (cursor < change || !call.principal().isAuthorizedByPolicies()) {
      return Long.MAX_VALUE;
    }
    if (ends.hasPassed() || checkedPermissions == UNCHECKED
        || (checkedPermissions != change && ends.nanosUntilNext() != Long.MAX_VALUE)) {
      // If a tenant's keys are missing, the next call must check again.
      checkedPermissions = UNCHECKED;
      boolean hasAccess = mayReadAny();
      mayBeRevoked |= hadAccess && !hasAccess;
      hadAccess = hasAccess;
      checkedPermissions = change;
      ends.refresh();
    }
    return ends.nanosUntilNext();
  }

  /** If not, the watch ends. The client resumes it with a newer token, or is denied then. */
  private boolean hasValidCredential() {
    try {
      call.permissions().requireValidCredential();
      return grantees.equals(call.principal().grantees());
    } catch (DeniedException | TenantClosedException _) {
      return false;
    }
  }

  /** The tenant that contains everything the caller may see; empty if there may be several. */
  private Optional<String> singleWatchedTenant() {
    // Append a character so that a prefix that ends at the tenant's name parses as a path in that tenant.
    return visiblePrefix.isEmpty() ? Optional.empty() : TenantPath.find(visiblePrefix + "-").map(TenantPath::tenant);
  }

  private Change heartbeat() {
    return expiries == null
        ? Change.none(position())
        : new Change(position(), Clocks.instant(expiries.reportedUpTo()), "", "", "", "", List.of());
  }

  private Position position() {
    return new Position(store.state().position().clusterEpoch(), cursor);
  }

  /** Ends the watch with a denial if, after catching up, the caller can read nothing. Returns once that is recorded. */
  private void reauthorize() throws Exception {
    watches.catchUp();
    if (!mayReadAny()) {
      try {
        call.permissions().deny("no policy allows read any more since entry " + position());
      } catch (DeniedException e) {
        call.recordDenial(e);
        denied = true;
      }
    }
    mayBeRevoked = false;
  }

  private boolean mayReadAny() {
    return grantees.stream()
        .anyMatch(grantee -> store.policies().allowsAnyPathUnder(grantee, path, Permission.METADATA));
  }

  private boolean grantedAccess(PolicySet endedPolicy) {
    return call.principal().isAuthorizedByPolicies()
        && grantees.stream().anyMatch(grantee -> endedPolicy.allowsAnyPathUnder(grantee, path, Permission.METADATA));
  }

  /** Changes before an entry that cannot be evaluated now are still sent. */
  private List<WatchLine> collectChanges() {
    List<WatchLine> found = new ArrayList<>();
    try {
      collectChanges(found);
    } catch (SealedException e) {
      if (found.isEmpty()) {
        throw e;
      }
    } catch (Failure _) {
      // A grant has taken the watch over its limit. The client reconnects, and that request is rejected with the reason.
      overLimit = true;
    }
    if (!found.isEmpty() && found.getLast() instanceof Change last && last.kind().equals(Change.EXPIRED)) {
      // Lets the caller resume without receiving these again.
      found.add(heartbeat());
    }
    return found;
  }

  private void collectChanges(List<WatchLine> found) throws Failure {
    LogState state = store.state();
    for (int scanned = 0; !mayBeRevoked && cursor < state.sequence() && found.size() < MAX_BATCH_SIZE
        && scanned < MAX_SCANNED_PER_BATCH; scanned++) {
      DecryptedChangeCache.DecryptedEntry entry = changes.get(cursor + 1);
      if (expiries != null && !reportExpiries(expiries, entry.time(), found)) {
        return;
      }
      Optional<Change> matching = entry.change().filter(this::isWatched);
      Optional<Change> visible = matching.filter(change -> maySee(change, store.state()));
      if (visible.isEmpty() && (entry.keysMissing() || matching.isPresent()) && isBlockedBy(entry.tenant())) {
        throw new SealedException("entry " + entry.sequence() + " belongs to an unavailable tenant");
      }
      mayBeRevoked = entry.endedPolicy().filter(this::grantedAccess).isPresent() && !mayReadAny();
      if (expiries != null) {
        expiries.advance(entry);
      }
      cursor = entry.sequence();
      visible.ifPresent(found::add);
    }
    if (expiries != null && !mayBeRevoked && cursor == store.state().sequence()) {
      reportExpiries(expiries, expiries.now(), found);
    }
  }

  /** Adds the expiries up to {@code time}, authorized like any other change; false if the batch is full before that. */
  private boolean reportExpiries(ExpirySchedule schedule, long time, List<WatchLine> found) throws Failure {
    while (found.size() < MAX_BATCH_SIZE) {
      ExpirySchedule.Expiry due = schedule.nextDue(cursor, time, this::hasTenantKeys).orElse(null);
      if (due == null) {
        return true;
      }
      Change change = new Change(position(), Clocks.instant(due.time()), Change.EXPIRED, due.path(), "", "",
          due.versions());
      if (maySee(change, store.state())) {
        found.add(change);
      } else if (isBlockedBy(due.tenant())) {
        throw new SealedException("a version has expired in a tenant that is not serving");
      }
      schedule.remove(due);
    }
    return false;
  }

  /** Whether a tenant's secrets can be read now; throws if the watch must wait for them. */
  private boolean hasTenantKeys(int tenant) {
    boolean hasKeys = store.keys().isTenantLoaded(tenant);
    if (!hasKeys && isBlockedBy(tenant)) {
      throw new SealedException("the keys of a watched tenant are not available");
    }
    return hasKeys;
  }

  /** Makes a resumed watch report the end of access that has expired since this time. */
  void resumeFrom(long time) {
    try {
      hadAccess = call.principal().isAuthorizedByPolicies() && grantees.stream()
          .anyMatch(grantee -> store.policies().allowsAnyPathUnder(grantee, path, Permission.METADATA, () -> time));
    } catch (SealedException _) {
      // The watch waits for the keys, and then sends only what the caller may see.
    }
  }

  /** Rejects a watch that covers too many secrets while the response can still carry the reason. */
  void loadExpiries() throws Failure {
    try {
      if (expiries != null) {
        expiries.load(cursor, expiries.now(), this::hasTenantKeys);
      }
    } catch (SealedException _) {
      // The rest is loaded by next(), which waits for the keys.
    }
  }

  /** Rejects a watch that could send nothing now, so that a later retry misses nothing. */
  void requireTenantAvailable() throws Failure {
    if (isTenantUnavailable()) {
      throw Failure.notReady(Reason.SEALED, "the watched tenant is currently unavailable");
    }
  }

  private boolean isTenantUnavailable() {
    return singleWatchedTenant().flatMap(store.tenants()::number).filter(this::isBlockedBy).isPresent();
  }

  /**
   * Whether a tenant's changes cannot be sent now but may have to be later. A multi-tenant watch skips suspended and
   * sealed tenants.
   */
  private boolean isBlockedBy(int number) {
    Tenant tenant = store.state().tenants().get(number);
    if (tenant == null || tenant.state() == Tenant.State.ERASED) {
      return false;
    }
    String tenantPrefix = "tenants/" + store.tenants().name(number).orElse("") + "/";
    boolean inside = visiblePrefix.startsWith(tenantPrefix);
    return store.keys().isTenantLoaded(number)
        ? inside && tenant.state() != Tenant.State.ACTIVE
            && (!call.principal().isAuthorizedByPolicies() || mayReadAny())
        : inside || tenantPrefix.startsWith(visiblePrefix) && !tenant.isSealedOrErased();
  }

  private boolean isWatched(Change change) {
    return covers(path, change.path()) && (withMetadata || !change.kind().equals(Change.METADATA_CHANGED));
  }

  /** Whether a watch of {@code path} includes the secret at {@code secret}. */
  static boolean covers(String path, String secret) {
    return path.isEmpty() || secret.equals(path) || secret.startsWith(path.endsWith("/") ? path : path + "/");
  }

  private boolean maySee(Change change, LogState state) {
    if (!change.path().isEmpty()) {
      return call.permissions().allows(Operation.SECRET_METADATA, change.path(), state);
    }
    Optional<Scope> scope = call.principal().scope();
    boolean own = change.tenant().equals(scope.map(Scope::tenant).orElse(""))
        && scope.filter(Scope::isNested).isEmpty();
    return own && call.permissions().allows(Operation.POLICY_GET, ReservedPaths.ACL, state)
        || (own || scope.isEmpty()) && call.permissions().allows(Operation.LOG_READ, Routes.AUDIT_LOG, state);
  }

  /** Releases the watch's slot. Idempotent. */
  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      watches.releaseSlot(call.principal().toString());
    }
  }
}
