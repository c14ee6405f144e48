package io.spike.store.projection;

import io.spike.store.cluster.ClusterEvent;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.policy.ActivePolicies;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Permission;
import io.spike.store.policy.Policy;
import io.spike.store.policy.PolicyEvent;
import io.spike.store.policy.PolicySet;
import io.spike.store.policy.PolicyText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * Holds and evaluates the active policies of all tenants, which are loaded on first use. One thread writes; any thread
 * may read, through {@link UnsealedState#readTenant}.
 */
public final class TenantPolicies extends SynchronousProjection {

  private static final int SYSTEM = 0;

  private final LogStore log;
  private final KeyRing keys;
  private final EntryDecryptor decryptor;
  private final TenantNames names;
  private final ActivePolicies sets = new ActivePolicies();
  private final TenantAvailability availability;
  private final TenantLoader loader;
  private volatile int featureLevel = FeatureLevel.FIRST;

  TenantPolicies(LogStore log, KeyRing keys, EntryDecryptor decryptor, TenantNames names,
      TenantAvailability availability, SkippedEntries skipped) {
    super(skipped);
    this.log = log;
    this.keys = keys;
    this.decryptor = decryptor;
    this.names = names;
    this.availability = availability;
    this.loader = new TenantLoader(name(), availability, this::readTenant);
  }

  @Override
  public String name() {
    return "policies";
  }

  public PolicySet of(int tenant) {
    loader.load(tenant);
    return sets.of(tenant, names.name(tenant).orElse(""));
  }

  public Optional<ActivePolicy> findAllowingPolicy(String caller, String path, int tenant, Permission permission,
      LongSupplier now) {
    loader.load(tenant);
    return sets.findAllowingPolicy(caller, path, tenant, permission, now);
  }

  /** Among the tenants that are loaded; see {@link ActivePolicies#nextEndAfter}. */
  public long nextEndAfter(long time) {
    return sets.nextEndAfter(time);
  }

  @Override
  void updateFrom(LogState now) {
    featureLevel = now.cluster() == null ? FeatureLevel.FIRST : now.requireCluster().featureLevel();
    now.tenants().keySet().stream().filter(tenant -> !keys.isUnavailable(tenant)).forEach(loader::defer);
    // Every decision consults them.
    loader.load(SYSTEM);
  }

  private Runnable readTenant(int tenant) {
    List<Policy> heads = new ArrayList<>();
    log.forEachPolicy(tenant, heads::add);
    List<ActivePolicy> policies = new ArrayList<>();
    for (Policy head : heads) {
      if (head.isActive()) {
        read(head.textSequence(), head.created()).map(policy -> policy.atLevel(featureLevel)).ifPresent(policies::add);
      }
      if (Thread.currentThread().isVirtual()) {
        // Virtual threads are not preempted, and other tenants' requests share this one's carrier.
        Thread.yield();
      }
    }
    PolicySet set = PolicySet.of(names.name(tenant).orElse(""), policies);
    return () -> sets.set(tenant, set);
  }

  /**
   * The policy that the entry at {@code sequence} wrote, active or not; empty if it cannot be decrypted. It allows all that
   * it did at any feature level.
   *
   * @param created when it was created, or recreated after its last deletion
   */
  public Optional<ActivePolicy> read(long sequence, long created) {
    Header header = log.requireEntry(sequence).header();
    try {
      return Optional.of(decryptPolicy(header, log.payload(sequence, PayloadType.DESCRIPTOR).orElseThrow(),
          log.payload(sequence, PayloadType.VALUE).orElseThrow(), created));
    } catch (DecryptionException e) {
      if (!availability.isUnavailable(header.tenant())) {
        skip(header, e);
      }
      return Optional.empty();
    }
  }

  /** The name of the policy that an entry wrote or deleted; empty if it cannot be decrypted. */
  public String nameAt(long sequence) {
    Header header = log.requireEntry(sequence).header();
    try {
      return decryptor.name(header, log.payload(sequence, PayloadType.DESCRIPTOR).orElseThrow());
    } catch (DecryptionException _) {
      return "";
    }
  }

  private ActivePolicy decryptPolicy(Header header, byte[] descriptor, byte[] value, long created)
      throws DecryptionException {
    String name = decryptor.name(header, descriptor);
    PolicyText text = PolicyText.decode(decryptor.value(header, value));
    try {
      return new ActivePolicy(name, header.version(), header.sequence(), created, header.logTime(), text)
          .atLevel(FeatureLevel.FIRST);
    } catch (IllegalArgumentException e) {
      throw new DecryptionException(String.valueOf(e.getMessage()));
    }
  }

  @Override
  void updateFrom(StoredEntry next) throws DecryptionException {
    if (keys.isUnavailable(next.header().tenant())) {
      return;
    }
    switch (next.entry().event()) {
      case PolicyEvent.PolicyWritten _ -> add(next.header(), next.storedPayload(PayloadType.DESCRIPTOR).orElseThrow(),
          next.storedPayload(PayloadType.VALUE).orElseThrow());
      case PolicyEvent.PolicyDeleted _ ->
        remove(next.header(), next.storedPayload(PayloadType.DESCRIPTOR).orElseThrow());
      case ClusterEvent.Initialized initialized -> featureLevel = initialized.featureLevel();
      case ClusterEvent.FeatureLevelRaised raised -> {
        featureLevel = raised.level();
        // No other tenant's policies can grant a reserved path that depends on the level.
        update(SYSTEM, before -> before.with(before.all().stream().map(each -> each.atLevel(raised.level())).toList()));
      }
      default -> {
      }
    }
  }

  /** Forgets a tenant's policies, after its keys came or went. */
  void resetTenant(int tenant) {
    loader.reset(tenant, !keys.isUnavailable(tenant), () -> sets.remove(tenant));
  }

  private void update(int tenant, UnaryOperator<PolicySet> change) {
    String name = names.name(tenant).orElse("");
    loader.update(tenant, () -> sets.set(tenant, change.apply(sets.of(tenant, name))));
  }

  /**
   * Activates the policy of this entry, the newest in its stream. If it cannot be decrypted, no policy of that name
   * stays active.
   */
  private void add(Header header, byte[] descriptor, byte[] value) throws DecryptionException {
    try {
      ActivePolicy written = decryptPolicy(header, descriptor, value, header.logTime()).atLevel(featureLevel);
      update(header.tenant(), before -> before
          .with(before.policy(written.name()).map(old -> written.withCreated(old.created())).orElse(written)));
    } catch (DecryptionException e) {
      remove(header, descriptor);
      throw e;
    }
  }

  /** Deactivates this entry's policy regardless of its descriptor: permissions must not outlive a deletion. */
  private void remove(Header header, byte[] descriptor) {
    try {
      String name = decryptor.name(header, descriptor);
      update(header.tenant(), before -> before.without(name));
    } catch (DecryptionException e) {
      skip(header, e);
      keys.of(header.tenant()).ifPresent(tenantKeys -> update(header.tenant(),
          before -> before.all().stream().map(ActivePolicy::name)
              .filter(known -> tenantKeys.blindPath(header.kind().subject(), known).equals(header.stream()))
              .findFirst().map(before::without).orElse(before)));
    }
  }
}
