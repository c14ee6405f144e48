package io.spike.store;

import io.spike.store.cluster.ClusterEvent;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.Entry;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Explanation;
import io.spike.store.policy.FolderCoverage;
import io.spike.store.policy.PastPolicy;
import io.spike.store.policy.Permission;
import io.spike.store.policy.Policy;
import io.spike.store.policy.PolicyEvent;
import io.spike.store.policy.PolicyHistory;
import io.spike.store.policy.PolicySet;
import io.spike.store.policy.RevokedPermission;
import io.spike.store.projection.UnsealedState;
import io.spike.store.tenant.PastSetting;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantPath;
import io.spike.store.tenant.TenantSetting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Reads and evaluates current and past policies. The policies of the system tenant (number 0, run by the operators)
 * apply to all tenants. A full path starts with {@code tenants/<name>/}, unless it belongs to the system tenant.
 * Thread-safe; throws {@link SealedException} while sealed, or if it needs the policies of a tenant whose keys this
 * node does not have yet.
 */
public final class StoredPolicies {

  private static final int SYSTEM = 0;

  private final LogStore log;
  private final SealManager sealManager;
  private volatile LongSupplier clock = () -> 0;

  StoredPolicies(LogStore log, SealManager sealManager) {
    this.log = log;
    this.sealManager = sealManager;
  }

  /** Without one, policies end by log time alone, which is enough for a store that serves no requests. */
  public void setClock(LongSupplier nanosSince1970) {
    clock = nanosSince1970;
  }

  /** The time by which policies end, in nanoseconds since 1970. No entry is later, so a clock that is set back revives nothing. */
  public long now() {
    return Math.max(log.state().logTime(), clock.getAsLong());
  }

  /** The first end after this time of a policy in a tenant that has been used; {@link Long#MAX_VALUE} if there is none. */
  public long nextEndAfter(long time) {
    return sealManager.requireUnsealed().policies().nextEndAfter(time);
  }

  /** Whether this version of a tenant's policy was written by a request with this ID. */
  public boolean isWrittenBy(int tenant, ActivePolicy policy, String requestId) {
    return log.requireEntry(policy.sequence()).header().request()
        .equals(SealManager.requireKeys(sealManager.requireUnsealed(), tenant).blindRequestId(requestId));
  }

  /**
   * The active policy that grants the permission; empty if none does.
   *
   * @param caller SPIFFE ID
   * @param path full path as the caller sent it, valid or not
   */
  public Optional<ActivePolicy> findAllowingPolicy(String caller, String path, Permission permission) {
    return findAllowingPolicy(caller, path, permission, this::now);
  }

  /**
   * When the last active policy that grants the permission ends, in nanoseconds since 1970: {@link Long#MAX_VALUE} if
   * one has no end, and the current time if none grants it.
   */
  public long findAccessEnd(String caller, String path, Permission permission) {
    long end = now();
    while (end != Long.MAX_VALUE) {
      long time = end;
      Optional<ActivePolicy> allowing = findAllowingPolicy(caller, path, permission, () -> time);
      if (allowing.isEmpty()) {
        break;
      }
      end = allowing.get().text().period().endNanos();
    }
    return end;
  }

  private Optional<ActivePolicy> findAllowingPolicy(String caller, String path, Permission permission,
      LongSupplier time) {
    UnsealedState unsealedState = sealManager.requireUnsealed();
    int tenant = tenantOf(unsealedState, path);
    Optional<ActivePolicy> allowing = unsealedState.readTenant(tenant, () -> isClosedToOperators(tenant)
        ? unsealedState.policies().of(tenant).at(time).findAllowingPolicy(caller, path, permission)
        : unsealedState.policies().findAllowingPolicy(caller, path, tenant, permission, time));
    if (allowing.isEmpty() && !unsealedState.isUnavailable(tenant)) {
      // If the tenant's keys are damaged, its policies are unknown and not absent.
      SealManager.requireKeys(unsealedState, tenant);
    }
    return allowing;
  }

  /** Like {@link #findAllowingPolicy}, for every possible path in a folder; see {@link FolderCoverage}. */
  public Optional<ActivePolicy> findPolicyCoveringFolder(String caller, TenantPath folder, Permission permission) {
    int tenant = tenantOf(sealManager.requireUnsealed(), folder.fullPath() + "-");
    return FolderCoverage.findPolicy(applicableSets(tenant, isClosedToOperators(tenant), this::activePolicies), caller,
        folder, permission);
  }

  /** A tenant that is closed to operators is also closed to their policies: only its own apply. */
  private boolean isClosedToOperators(int tenant) {
    return Optional.ofNullable(log.state().tenants().get(tenant))
        .filter(record -> record.settings().isEnabled(TenantSetting.CLOSED_TO_OPERATOR)).isPresent();
  }

  /** Whether no permission has changed since {@code view}; see {@link LogStore#hasSamePermissionsAs(LogState)}. */
  public boolean isUnchangedSince(LogState view) {
    return log.hasSamePermissionsAs(view);
  }

  /**
   * Checks only the permissions that {@link #findAllowingPolicy} uses for {@code path}: those of the system tenant and
   * of the path's tenant. A change in another tenant therefore does not force a read to be retried.
   */
  public boolean isUnchangedSince(LogState view, String path) {
    if (log.hasSamePermissionsAs(view)) {
      return true;
    }
    UnsealedState unsealedState = sealManager.unsealedOrNull();
    return unsealedState != null && log.hasSamePermissionsAs(view, SYSTEM)
        && log.hasSamePermissionsAs(view, tenantOf(unsealedState, path));
  }

  /**
   * The tenant whose policies apply in addition to the system tenant's. An unknown tenant maps to the system tenant, so
   * none are added.
   */
  static int tenantOf(UnsealedState unsealedState, String path) {
    return TenantPath.find(path).flatMap(parsed -> unsealedState.tenants().number(parsed.tenant())).orElse(SYSTEM);
  }

  /** The number of a tenant's active policies. It needs no keys, and so does not load the tenant. */
  public long count(Tenant tenant) {
    long[] count = {0};
    if (tenant.state() != Tenant.State.ERASED) {
      log.forEachPolicy(tenant.number(), head -> count[0] += head.isActive() ? 1 : 0);
    }
    return count[0];
  }

  /** The entries that wrote a tenant's policies whose names have this prefix, including deleted ones. */
  public List<Header> findWrites(int tenant, String namePrefix) {
    UnsealedState unsealedState = sealManager.requireUnsealed();
    List<Header> writes = new ArrayList<>();
    log.forEachPolicy(tenant, head -> {
      if (unsealedState.readTenant(tenant, () -> unsealedState.policies().nameAt(head.lastSequence()))
          .startsWith(namePrefix)) {
        for (long at = head.lastSequence(); at != 0;) {
          Header header = log.requireEntry(at).header();
          if (header.kind() == EntryKind.POLICY_WRITTEN) {
            writes.add(header);
          }
          at = header.previousSequence();
        }
      }
    });
    return writes;
  }

  /** The policy that one of {@link #findWrites} wrote; empty if it cannot be decrypted. Never for authorization. */
  public Optional<ActivePolicy> writtenBy(Header entry) {
    UnsealedState unsealedState = sealManager.requireUnsealed();
    return unsealedState.readTenant(entry.tenant(),
        () -> unsealedState.policies().read(entry.sequence(), entry.logTime()));
  }

  /** A tenant's active policies, deciding at this moment. */
  public PolicySet activePolicies(int tenant) {
    UnsealedState unsealedState = sealManager.requireUnsealed();
    return unsealedState.readTenant(tenant, () -> unsealedState.policies().of(tenant)).at(this::now);
  }

  /**
   * Explains why the active policies allow or deny a request, with the decision that {@link #findAllowingPolicy} makes.
   */
  public Explanation explain(String caller, String path, Permission permission) {
    return Explanation.of(setsFor(path), caller, path, permission);
  }

  /** The {@link #applicableSets} of a full path, at this moment. */
  public List<PolicySet> setsFor(String path) {
    int tenant = tenantOf(sealManager.requireUnsealed(), path);
    return applicableSets(tenant, isClosedToOperators(tenant), this::activePolicies);
  }

  /** Explains a request using the policies that were active at {@code sequence}, deciding at {@code time}. */
  Explanation explain(String caller, String path, Permission permission, long sequence, LongSupplier time) {
    UnsealedState unsealedState = sealManager.requireUnsealed();
    int tenant = tenantOf(unsealedState, path);
    return Explanation.of(applicableSets(tenant, closureSequence(tenant, sequence) != 0,
        each -> PolicySet.of(unsealedState.tenants().name(each).orElseThrow(), activeAt(each, sequence)).at(time)),
        caller, path,
        permission);
  }

  /** The sets that decide requests for a tenant's paths, in the order in which they are consulted. */
  public static List<PolicySet> applicableSets(int tenant, boolean closed, IntFunction<PolicySet> sets) {
    return tenant == SYSTEM
        ? List.of(sets.apply(SYSTEM))
        : closed ? List.of(sets.apply(tenant)) : List.of(sets.apply(SYSTEM), sets.apply(tenant));
  }

  /** Sequence of the entry that closed the tenant to operators, as of {@code sequence}; 0 if it was open. */
  private long closureSequence(int tenant, long sequence) {
    return Optional.ofNullable(log.state().tenants().get(tenant))
        .map(head -> PastSetting.of(head, TenantSetting.CLOSED_TO_OPERATOR, sequence, log::requireEntry))
        .filter(closed -> closed.value() == 1).map(PastSetting::setAtSequence).orElse(0L);
  }

  /**
   * Whether any active policy grants the permission at or below {@code location}, a secret or folder path. Also true if
   * that cannot be determined.
   *
   * @param location as sent, valid or not; empty for everywhere
   */
  public boolean allowsAnyPathUnder(String caller, String location, Permission permission) {
    return allowsAnyPathUnder(caller, location, permission, this::now);
  }

  /** The same with the active policies deciding at another time. */
  public boolean allowsAnyPathUnder(String caller, String location, Permission permission, LongSupplier time) {
    UnsealedState unsealedState = sealManager.requireUnsealed();
    // The location may be a whole tenant, which is not a valid secret path.
    String inner = location + "/any";
    int tenant = tenantOf(unsealedState, inner);
    boolean spansTenants = location.isEmpty() || TenantPath.find(inner).isEmpty();
    SealedException sealedFailure = null;
    for (int each : spansTenants ? log.state().tenants().keySet() : new TreeSet<>(List.of(SYSTEM, tenant))) {
      try {
        if ((each != SYSTEM || !isClosedToOperators(tenant))
            && activePolicies(each).at(time).allowsAnyPathUnder(caller, location, permission)) {
          return true;
        }
      } catch (SealedException e) {
        // This tenant's policies matter only if no other tenant's policies allow the request.
        sealedFailure = e;
      }
    }
    if (sealedFailure != null) {
      throw sealedFailure;
    }
    return false;
  }

  /**
   * The policies whose grants {@code entry} ended: the version that it superseded or deleted, or all of the system
   * tenant's if it closed a tenant to them. Empty if it ended nothing or the ended version is no longer stored.
   */
  public Optional<PolicySet> policiesRevokedBy(Entry entry) {
    return switch (entry.event()) {
      case PolicyEvent _ -> versionBefore(entry.header());
      // Closing a tenant to operators ends what the system tenant's policies grant in it.
      case TenantEvent.TenantChanged e when e.changes().isEnabled(TenantSetting.CLOSED_TO_OPERATOR) ->
        sealManager.requireUnsealed().tenants().name(e.tenant())
            .map(name -> PolicySet.of(name, activePolicies(SYSTEM).all()));
      default -> Optional.empty();
    };
  }

  private Optional<PolicySet> versionBefore(Header header) {
    UnsealedState unsealedState = sealManager.requireUnsealed();
    if (header.previousSequence() == 0) {
      return Optional.empty();
    }
    Header before = log.requireEntry(header.previousSequence()).header();
    return before.kind() != EntryKind.POLICY_WRITTEN || log.payload(before.sequence(), PayloadType.VALUE).isEmpty()
        ? Optional.empty()
        : unsealedState.readTenant(header.tenant(), () -> unsealedState.tenants().name(header.tenant())
            .flatMap(name -> unsealedState.policies().read(before.sequence(), before.logTime())
                .map(policy -> PolicySet.of(name, List.of(policy)))));
  }

  /**
   * The latest change up to {@code sequence} that revoked a policy's grant of this permission; empty if no policy ever
   * granted it. Another policy may still grant it.
   */
  public Optional<RevokedPermission> lastRevocation(String caller, String path, Permission permission, long sequence) {
    UnsealedState unsealedState = sealManager.requireUnsealed();
    int tenant = tenantOf(unsealedState, path);
    return unsealedState.readTenant(tenant, () -> {
      List<RevokedPermission> found = new ArrayList<>();
      long closedAt = closureSequence(tenant, sequence);
      for (int each : tenant == SYSTEM ? List.of(SYSTEM) : List.of(SYSTEM, tenant)) {
        String name = unsealedState.tenants().name(each).orElseThrow();
        log.forEachPolicy(each,
            head -> findLastGrantingVersion(unsealedState, head, sequence, each == SYSTEM ? closedAt : 0,
                policy -> PolicySet.of(name, List.of(policy)).findAllowingPolicy(caller, path, permission).isPresent())
                .ifPresent(found::add));
      }
      return found.stream().max(Comparator.comparingLong(RevokedPermission::revokedAtSequence));
    });
  }

  /**
   * Walks a policy's stream back to the newest version that granted the permission and ended before {@code sequence}.
   *
   * @param closedAt sequence of the entry that ended the active version and blocks newer ones from granting it; 0 if
   *     none
   */
  private Optional<RevokedPermission> findLastGrantingVersion(UnsealedState unsealedState, Policy head, long sequence,
      long closedAt,
      Predicate<ActivePolicy> allows) {
    long next = closedAt;
    for (long at = head.lastSequence(); at != 0;) {
      Header header = log.requireEntry(at).header();
      if (closedAt == 0 || at < closedAt) {
        if (next != 0 && next <= sequence && header.kind() == EntryKind.POLICY_WRITTEN) {
          Optional<ActivePolicy> policy = unsealedState.policies().read(at, header.logTime()).filter(allows);
          if (policy.isPresent()) {
            return Optional.of(new RevokedPermission(policy.get(), next));
          }
        }
        next = at;
      }
      at = header.previousSequence();
    }
    return Optional.empty();
  }

  /** A tenant's policies that were active at {@code sequence}, sorted by name. */
  List<ActivePolicy> activeAt(int tenant, long sequence) {
    UnsealedState unsealedState = sealManager.requireUnsealed();
    return unsealedState.readTenant(tenant, () -> {
      List<ActivePolicy> found = new ArrayList<>();
      log.forEachPolicy(tenant, head -> activeVersionAt(unsealedState, head, sequence).ifPresent(found::add));
      found.sort(Comparator.comparing(ActivePolicy::name));
      return found;
    });
  }

  /** The named policy, if it was active at {@code sequence}. */
  Optional<ActivePolicy> activeAt(int tenant, String name, long sequence) {
    UnsealedState unsealedState = sealManager.requireUnsealed();
    return unsealedState.readTenant(tenant,
        () -> head(unsealedState, tenant, name).flatMap(head -> activeVersionAt(unsealedState, head, sequence)));
  }

  private Optional<ActivePolicy> activeVersionAt(UnsealedState unsealedState, Policy head, long sequence) {
    return PastPolicy.of(head, sequence, log::requireEntry)
        .flatMap(past -> unsealedState.policies().read(past.textSequence(), past.created()))
        .map(policy -> policy.writesPoliciesByWildcard() ? policy.atLevel(featureLevelAt(sequence)) : policy);
  }

  private int featureLevelAt(long sequence) {
    long at = log.state().requireCluster().lastSequence();
    while (true) {
      Entry entry = log.requireEntry(at);
      if (entry.event() instanceof ClusterEvent.Initialized initialized) {
        return initialized.featureLevel();
      }
      if (at <= sequence && entry.event() instanceof ClusterEvent.FeatureLevelRaised raised) {
        return raised.level();
      }
      at = entry.header().previousSequence();
    }
  }

  /**
   * One version of a policy, active or not; empty if it had not been written by {@code sequence}. For explanations
   * only, never for authorization.
   */
  public Optional<ActivePolicy> version(int tenant, String name, long version, long sequence) {
    UnsealedState unsealedState = sealManager.requireUnsealed();
    return unsealedState.readTenant(tenant, () -> head(unsealedState, tenant, name)
        .flatMap(head -> PastPolicy.version(head, version, sequence, log::requireEntry))
        .flatMap(past -> unsealedState.policies().read(past.textSequence(), past.created())));
  }

  /**
   * One page of a policy's history, newest first; see {@link PolicyHistory#of}.
   *
   * @return empty if no policy of that name was ever written, or {@code from} is not one of its entries
   */
  public Optional<PolicyHistory> history(int tenant, String name, long from, int limit) {
    return head(sealManager.requireUnsealed(), tenant, name)
        .flatMap(head -> PolicyHistory.of(head, from, limit, log::requireEntry));
  }

  private Optional<Policy> head(UnsealedState unsealedState, int tenant, String name) {
    return log.policy(tenant, SealManager.requireKeys(unsealedState, tenant).blindPath(Subject.POLICY, name));
  }
}
