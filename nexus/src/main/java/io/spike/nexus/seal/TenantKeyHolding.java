package io.spike.nexus.seal;

import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import io.spike.keeper.Shamir;
import io.spike.keeper.Shard;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.Reader;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.log.Writer;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.crypto.ShareCommitments;
import io.spike.store.crypto.HoldersKey;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.proposal.Mutation;
import io.spike.store.tenant.Tenant;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the keys of a tenant lie under a key that its own holders have in shards, or under the root key alone again, and takes such shards.
 * Whoever asks for it has made the key and keeps the shards: this looks at them and keeps none. Thread-safe.
 */
public final class TenantKeyHolding {

  private static final Logger LOG = LoggerFactory.getLogger(TenantKeyHolding.class);
  private static final int SYSTEM = 0;

  private final EventStore store;
  private final Reader reader;
  private final Writer writer;
  private final Restoration restoration;
  private final TenantRotations rotations;

  /** Of this store; {@code restoration} stays with the caller. */
  public TenantKeyHolding(EventStore store, Reader reader, Writer writer, Restoration restoration,
      TenantRotations rotations) {
    this.store = store;
    this.reader = reader;
    this.writer = writer;
    this.restoration = restoration;
    this.rotations = rotations;
  }

  /** Makes the wish anew on what there is. */
  @FunctionalInterface
  private interface Move {
    Mutation now(int tenant);
  }

  /**
   * Has a tenant's keys lie under a new key. What it writes from then on is under keys that were never anywhere else.
   *
   * @param threshold how many shards give that key
   * @param sent all shards, index 1 first; stay with the caller
   */
  public void hold(Call call, String name, int threshold, List<byte[]> sent) throws Exception {
    int number = own(call, name);
    List<SecretBytes> shards = new ArrayList<>();
    try {
      sent.forEach(shard -> shards.add(SecretBytes.copyOf(shard)));
      try (SecretBytes key = key(shards, threshold)) {
        ShareCommitments shareSet = ShareCommitments.of(store.state().initialized().clusterId(), HoldersKey.EPOCH,
            threshold,
            shards);
        store.tenantHolders().expect(number, key);
        write(call, number, () -> isDone(number, shards),
            tenant -> store.tenantHolders().hold(tenant, name, shareSet, key));
        store.tenantHolders().take(number, key);
      }
    } finally {
      store.tenantHolders().expectNoMore(number);
      shards.forEach(SecretBytes::close);
    }
    LOG.warn("the keys of tenant {} lie under one that its holders have, {} of {} shards", number, threshold,
        sent.size());
    rotations.renewCipher(call, name);
  }

  /** A request may come again after its answer was lost. */
  private boolean isDone(int number, List<SecretBytes> shards) throws Failure {
    Optional<ShareCommitments> now = store.tenantHolders().shareSet(record(number));
    return now.isPresent() && now.get().indexOf(shards.getFirst()).isPresent();
  }

  /** The key of a deal, of which every shard must be. */
  private static SecretBytes key(List<SecretBytes> shards, int threshold) throws Failure {
    try {
      List<Shard> some = new ArrayList<>();
      for (int index = 1; index < threshold; index++) {
        some.add(new Shard(index, shards.get(index - 1)));
      }
      SecretBytes key = combined(some, threshold, shards);
      for (int last = threshold + 1; last <= shards.size(); last++) {
        try (SecretBytes same = combined(some, last, shards)) {
          if (!same.use(key::matches)) {
            key.close();
            throw Failure.badRequest("shard " + last + " does not give the same key as those before it");
          }
        }
      }
      return key;
    } catch (IllegalArgumentException e) {
      throw Failure.badRequest(String.valueOf(e.getMessage()));
    }
  }

  private static SecretBytes combined(List<Shard> some, int last, List<SecretBytes> shards) {
    List<Shard> enough = new ArrayList<>(some);
    enough.add(new Shard(last, shards.get(last - 1)));
    return Shamir.combine(enough);
  }

  /** Has a tenant's keys lie under the root key alone again. */
  public void giveBack(Call call, String name) throws Exception {
    int number = own(call, name);
    if (record(number).isHeld()) {
      write(call, number, () -> !record(number).isHeld(), tenant -> store.tenantHolders().giveBack(tenant, name));
      LOG.warn("the keys of tenant {} lie under the root key alone again", number);
    }
  }

  /**
   * Takes a shard of a sealed tenant's holders.
   *
   * @param sent stays with the caller
   * @throws Failure 400 where it is a wrong one
   */
  public Result<ShardReceipt> give(Call call, String name, int index, byte[] sent) throws Exception {
    int number = within(call, name);
    try (SecretBytes shard = SecretBytes.copyOf(sent)) {
      ShardReceipt receipt = restoration.give(number, call.rights().on(store.state()), index, shard, call.deadline());
      return switch (receipt.status()) {
        case TAKEN -> new Result<>(receipt, store.state().position());
        case REFUSED -> throw Failure.badRequest(receipt.sentence());
        case NOT_READY, NOT_LEADER -> throw Failure.notReady(Reason.SEALED, receipt.sentence());
      };
    }
  }

  private int within(Call call, String name) throws Exception {
    // Whoever may see the whole tenant may see any secret in it.
    call.rights().requireWithin("tenants/" + name + "/-");
    reader.confirm(call.deadline());
    return store.tenant(name).orElseThrow(Tenants::unknown);
  }

  private int own(Call call, String name) throws Exception {
    int number = within(call, name);
    if (call.principal().scope().isEmpty()) {
      throw Failure
          .badRequest("the pilot of a tenant alone decides who holds its key: whoever deals it has seen all shards");
    }
    return number;
  }

  private Tenant record(int number) throws Failure {
    Tenant tenant = store.state().tenants().get(number);
    if (tenant == null) {
      throw Tenants.unknown();
    }
    return tenant;
  }

  /** Other keys of the tenant may come, or another request may be quicker with the same, while the wish is on its way. */
  private void write(Call call, int number, Callable<Boolean> isDone, Move move) throws Exception {
    while (!isDone.call()) {
      if (store.state().initialized().rotation() != null) {
        throw Failure.of(ErrorCode.ENTITY_EXISTS, "the root key is being rotated: try again once that has ended");
      }
      if (record(number).state() == Tenant.State.SEALED) {
        throw Failure.of(ErrorCode.TENANT_SEALED, "the tenant is sealed");
      }
      Mutation mutation = move.now(number);
      try {
        Outcome.Accepted accepted = writer.write(call.requestId(), List.of(mutation), call.deadline(),
            view -> new Writer.Authorized(SYSTEM, call.rights().on(view)));
        call.isDoneByEntry();
        Await.on(store.await(accepted.sequence()), call.deadline());
        return;
      } catch (RefusedException e) {
        boolean overtaken = e.refusal() instanceof Refusal.NothingNew || e.refusal() instanceof Refusal.NotReady;
        if (!overtaken || !Instant.now().isBefore(call.deadline())) {
          throw e;
        }
        Await.on(store.await(e.sequence()), call.deadline());
      }
    }
  }
}
