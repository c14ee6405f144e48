package io.spike.nexus.seal;

import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import io.spike.keeper.Shamir;
import io.spike.keeper.Shard;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.TenantHeldKeyManager;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShareCommitments;
import io.spike.store.crypto.TenantHeldKey;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.tenant.Tenant;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Switches a tenant to a tenant-held key, whose Shamir shards only the tenant keeps, and back, and accepts that key's
 * shards for unsealing. The caller generates the key; this class verifies the shards and stores none. Thread-safe.
 */
public final class TenantHeldKeyService {

  private static final Logger LOG = LoggerFactory.getLogger(TenantHeldKeyService.class);
  private static final int SYSTEM = 0;

  private final EventStore store;
  private final LogReader reader;
  private final LogWriter writer;
  private final RootKeyRestorer restorer;
  private final TenantRotations rotations;

  /** {@code restorer} is still owned by the caller. */
  public TenantHeldKeyService(EventStore store, LogReader reader, LogWriter writer, RootKeyRestorer restorer,
      TenantRotations rotations) {
    this.store = store;
    this.reader = reader;
    this.writer = writer;
    this.restorer = restorer;
    this.rotations = rotations;
  }

  /** Builds the mutation from the current state. */
  @FunctionalInterface
  private interface MutationFactory {
    Mutation mutation(int tenant);
  }

  /**
   * Protects a tenant's keys with a new tenant-held key. Later writes use keys that were never protected any other way.
   *
   * @param threshold the number of shards needed to reconstruct the key
   * @param sent all shards, index 1 first; still owned by the caller
   */
  public void switchToTenantHeldKey(Call call, String name, int threshold, List<byte[]> sent) throws Exception {
    int number = requireOwnTenant(call, name);
    List<SecretBytes> shards = new ArrayList<>();
    try {
      sent.forEach(shard -> shards.add(SecretBytes.copyOf(shard)));
      try (SecretBytes key = reconstructKey(shards, threshold)) {
        ShareCommitments shareSet = ShareCommitments.of(store.state().requireCluster().clusterId(), TenantHeldKey.EPOCH,
            threshold,
            shards);
        TenantHeldKeyManager.of(store).stageKey(number, key);
        write(call, number, () -> usesShareSetOf(number, shards),
            tenant -> TenantHeldKeyManager.of(store).switchToTenantHeldKey(tenant, name, shareSet, key));
        TenantHeldKeyManager.of(store).supplyKey(number, key);
      }
    } finally {
      TenantHeldKeyManager.of(store).unstageKey(number);
      shards.forEach(SecretBytes::close);
    }
    LOG.warn("tenant {} now uses a tenant-held key with a threshold of {} of {} shards", number, threshold,
        sent.size());
    rotations.tryRotateCipher(call, name);
  }

  /** A request may be retried after its response was lost. */
  private boolean usesShareSetOf(int number, List<SecretBytes> shards) throws Failure {
    Optional<ShareCommitments> now = TenantHeldKeyManager.of(store).shareSet(tenantRecord(number));
    return now.isPresent() && now.get().indexOf(shards.getFirst()).isPresent();
  }

  /** Reconstructs the key; all shards must belong to the same share set. */
  private static SecretBytes reconstructKey(List<SecretBytes> shards, int threshold) throws Failure {
    try {
      List<Shard> baseShards = new ArrayList<>();
      for (int index = 1; index < threshold; index++) {
        baseShards.add(new Shard(index, shards.get(index - 1)));
      }
      SecretBytes key = combineWith(baseShards, threshold, shards);
      for (int last = threshold + 1; last <= shards.size(); last++) {
        try (SecretBytes otherReconstruction = combineWith(baseShards, last, shards)) {
          if (!otherReconstruction.use(key::matches)) {
            key.close();
            throw Failure.badRequest("shard " + last + " does not belong to the same key as the preceding shards");
          }
        }
      }
      return key;
    } catch (IllegalArgumentException e) {
      throw Failure.badRequest(String.valueOf(e.getMessage()));
    }
  }

  private static SecretBytes combineWith(List<Shard> baseShards, int last, List<SecretBytes> shards) {
    List<Shard> thresholdShards = new ArrayList<>(baseShards);
    thresholdShards.add(new Shard(last, shards.get(last - 1)));
    return Shamir.combine(thresholdShards);
  }

  /** Protects a tenant's keys with only the root key again. */
  public void switchToRootKey(Call call, String name) throws Exception {
    int number = requireOwnTenant(call, name);
    if (tenantRecord(number).hasTenantHeldKey()) {
      write(call, number, () -> !tenantRecord(number).hasTenantHeldKey(),
          tenant -> TenantHeldKeyManager.of(store).switchToRootKey(tenant, name));
      LOG.warn("tenant {} no longer uses a tenant-held key; only the root key protects its keys", number);
    }
  }

  /**
   * Accepts a shard of a sealed tenant's tenant-held key.
   *
   * @param sent still owned by the caller
   * @throws Failure 400 if the shard is invalid
   */
  public Result<ShardReceipt> submitShard(Call call, String name, int index, byte[] sent) throws Exception {
    int number = requireInScope(call, name);
    try (SecretBytes shard = SecretBytes.copyOf(sent)) {
      ShardReceipt receipt = restorer.submit(number, call.permissions().authorize(store.state()), index, shard, "",
          call.deadline());
      return switch (receipt.status()) {
        case ACCEPTED -> new Result<>(receipt, store.state().position());
        case REFUSED -> throw Failure.badRequest(receipt.message());
        case NOT_READY, NOT_LEADER -> throw Failure.notReady(Reason.SEALED, receipt.message());
      };
    }
  }

  private int requireInScope(Call call, String name) throws Exception {
    // Check a placeholder path: a scope that covers the whole tenant covers any secret in it.
    call.permissions().requireWithinScope("tenants/" + name + "/-");
    reader.catchUp(call.deadline());
    return store.tenants().number(name).orElseThrow(Tenants::notFound);
  }

  private int requireOwnTenant(Call call, String name) throws Exception {
    int number = requireInScope(call, name);
    if (call.principal().scope().isEmpty()) {
      throw Failure
          .badRequest("only the tenant's pilot can change who holds its key, because whoever generates the key sees "
              + "all its shards");
    }
    if (call.principal().credential().login() != null) {
      throw Failure.badRequest("changing who holds a tenant's key needs the pilot's SVID, not a login: superusers can"
          + " grant logins, and logins fail while the tenant is sealed");
    }
    return number;
  }

  private Tenant tenantRecord(int number) throws Failure {
    Tenant tenant = store.state().tenants().get(number);
    if (tenant == null) {
      throw Tenants.notFound();
    }
    return tenant;
  }

  /**
   * While the mutation is in flight, the tenant may get new keys, or another request may make the same change first.
   */
  private void write(Call call, int number, Callable<Boolean> isDone, MutationFactory mutationFactory)
      throws Exception {
    while (!isDone.call()) {
      if (store.state().requireCluster().rotation() != null) {
        throw Failure.of(ErrorCode.ENTITY_EXISTS, "a root key rotation is in progress; retry when it has finished");
      }
      if (tenantRecord(number).state() == Tenant.State.SEALED) {
        throw Failure.of(ErrorCode.TENANT_SEALED, "the tenant is sealed");
      }
      Mutation mutation = mutationFactory.mutation(number);
      try {
        Outcome.Accepted accepted = writer.write(call, call.requestId(), List.of(mutation),
            view -> new LogWriter.Authorized(SYSTEM, call.permissions().authorize(view)));
        Await.on(store.log().await(accepted.sequence()), call.deadline());
        return;
      } catch (RefusedException e) {
        boolean lostRace = e.refusal() instanceof Refusal.NothingNew || e.refusal() instanceof Refusal.NotReady;
        if (!lostRace) {
          throw e;
        }
        if (!Instant.now().isBefore(call.deadline())) {
          throw new TimeoutException("the tenant kept changing");
        }
        Await.on(store.log().await(e.sequence()), call.deadline());
      }
    }
  }
}
