package io.spike.store.projection;

import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Permission;
import io.spike.store.policy.ActivePolicies;
import io.spike.store.policy.PolicyEvent;
import io.spike.store.policy.PolicySet;
import io.spike.store.policy.PolicyText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Holds and evaluates the active policies of all tenants. One thread writes; any thread may read. */
public final class TenantPolicies extends SynchronousProjection {

  private final LogStore log;
  private final KeyRing keys;
  private final EntryDecryptor decryptor;
  private final TenantNames names;
  private final ActivePolicies sets = new ActivePolicies();

  TenantPolicies(LogStore log, KeyRing keys, EntryDecryptor decryptor, TenantNames names, SkippedEntries skipped) {
    super(skipped);
    this.log = log;
    this.keys = keys;
    this.decryptor = decryptor;
    this.names = names;
  }

  @Override
  public String name() {
    return "policies";
  }

  public PolicySet of(int tenant) {
    return sets.of(tenant, names.name(tenant).orElse(""));
  }

  public Optional<ActivePolicy> findAllowingPolicy(String caller, String path, int tenant, Permission permission) {
    return sets.findAllowingPolicy(caller, path, tenant, permission);
  }

  @Override
  void updateFrom(LogState now) {
    now.tenants().keySet().forEach(this::loadTenant);
  }

  private void loadTenant(int tenant) {
    if (!keys.isUnavailable(tenant)) {
      List<ActivePolicy> policies = new ArrayList<>();
      log.forEachPolicy(tenant, policy -> {
        if (policy.isActive()) {
          read(policy.textSequence(), policy.created()).ifPresent(policies::add);
        }
      });
      if (!policies.isEmpty()) {
        sets.set(tenant, PolicySet.of(names.name(tenant).orElse(""), policies));
      }
    }
  }

  /**
   * The policy that the entry at {@code sequence} wrote, active or not; empty if it cannot be decrypted.
   *
   * @param created when it was created, or recreated after its last deletion
   */
  public Optional<ActivePolicy> read(long sequence, long created) {
    Header header = log.requireEntry(sequence).header();
    try {
      return Optional.of(decryptPolicy(header, log.payload(sequence, PayloadType.DESCRIPTOR).orElseThrow(),
          log.payload(sequence, PayloadType.VALUE).orElseThrow(), created));
    } catch (DecryptionException e) {
      if (!keys.isUnavailable(header.tenant())) {
        skip(header, e);
      }
      return Optional.empty();
    }
  }

  private ActivePolicy decryptPolicy(Header header, byte[] descriptor, byte[] value, long created)
      throws DecryptionException {
    String name = decryptor.name(header, descriptor);
    PolicyText text = PolicyText.decode(decryptor.value(header, value));
    try {
      return new ActivePolicy(name, header.version(), header.sequence(), created, header.logTime(), text);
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
      case TenantEvent.TenantErased e -> removeTenant(e.tenant());
      case TenantEvent.TenantChanged e when e.changes().values().containsKey(TenantSetting.SEALED) -> {
        reloadTenant(e.tenant());
      }
      case PolicyEvent.PolicyDeleted _ ->
        remove(next.header(), next.storedPayload(PayloadType.DESCRIPTOR).orElseThrow());
      default -> {
      }
    }
  }

  /** Reloads a tenant's active policies, after it may have been sealed or unsealed. */
  void reloadTenant(int tenant) {
    removeTenant(tenant);
    loadTenant(tenant);
  }

  private void removeTenant(int tenant) {
    sets.set(tenant, PolicySet.of(names.name(tenant).orElse(""), List.of()));
  }

  /**
   * Activates the policy of this entry, the newest in its stream. If it cannot be decrypted, no policy of that name
   * stays active.
   */
  private void add(Header header, byte[] descriptor, byte[] value) throws DecryptionException {
    PolicySet before = of(header.tenant());
    try {
      ActivePolicy written = decryptPolicy(header, descriptor, value, header.logTime());
      sets.set(header.tenant(),
          before.with(before.policy(written.name()).map(old -> written.withCreated(old.created())).orElse(written)));
    } catch (DecryptionException e) {
      remove(header, descriptor);
      throw e;
    }
  }

  /** Deactivates this entry's policy regardless of its descriptor: permissions must not outlive a deletion. */
  private void remove(Header header, byte[] descriptor) {
    PolicySet before = of(header.tenant());
    String name;
    try {
      name = decryptor.name(header, descriptor);
    } catch (DecryptionException e) {
      skip(header, e);
      name = before.all().stream().map(ActivePolicy::name).filter(known -> keys.of(header.tenant())
          .filter(keys -> keys.blindPath(header.kind().subject(), known).equals(header.stream())).isPresent())
          .findFirst().orElse("");
    }
    sets.set(header.tenant(), before.without(name));
  }
}
