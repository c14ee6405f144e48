package io.spike.nexus.seal;

import io.spike.nexus.log.Await;
import io.spike.nexus.log.Reader;
import io.spike.nexus.log.Writer;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.RaftStatus;
import io.spike.raft.model.Role;
import io.spike.store.EventStore;
import io.spike.store.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.ShareCommitments;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys that holders of tenants have: in the memory of nodes alone. The leader collects shards; once a key is back the entry that opens
 * the tenant follows. A node that lacks a key, since it was started again or has just joined, gets it from another one. What no node has any
 * more the leader seals, so that everybody is told the same. Thread-safe; one shard at a time.
 */
public final class HoldersShards implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(HoldersShards.class);
  private static final Duration TICK = Duration.ofMillis(250);
  private static final Duration ASK = Duration.ofSeconds(1);
  private static final Duration WRITE = Duration.ofSeconds(5);
  /** So long a member that does not answer may be one that has the key and was cut off. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int SYSTEM = 0;

  private final EventStore store;
  private final RaftNode raft;
  private final Reader reader;
  private final Writer writer;
  private final Caller self;
  private final RunningTask running;
  /** By tenant; of this term of this leader. */
  private final Map<Integer, Collected> collections = new HashMap<>();
  /** Since when this node lacks the key of a tenant's holders, as {@link System#nanoTime} counts; the duty's alone. */
  private final Map<Integer, Long> lacking = new HashMap<>();

  /** @param last newest entry about the tenant when the first shard came: what came before a seal does not count after it */
  private record Collected(long term, long last, ShardCollection shards) {}

  /**
   * Starts at once.
   *
   * @param self this node's SPIFFE ID
   */
  public HoldersShards(EventStore store, RaftNode raft, Reader reader, Writer writer, String self) {
    this.store = store;
    this.raft = raft;
    this.reader = reader;
    this.writer = writer;
    this.self = new Caller(self, "keys of tenants' holders", "");
    this.running = PeriodicTask.every("holders' keys", TICK, this::look).start();
  }

  /** For another node; no bytes where this one lacks it. The caller wipes them. */
  byte[] key(int tenant) {
    Optional<SecretBytes> key = store.tenantHolders().key(tenant);
    if (key.isEmpty()) {
      return new byte[0];
    }
    try (SecretBytes known = key.get()) {
      return known.copy();
    }
  }

  /** Takes a shard where this node leads. */
  synchronized ShardReceipt collect(int number, Caller caller, int index, SecretBytes shard, Instant deadline)
      throws Exception {
    RaftStatus status = raft.status();
    if (status.role() != Role.LEADER || !status.ready()) {
      return ShardReceipt.of(ShardReceipt.Status.NOT_LEADER, "");
    }
    reader.confirm(deadline);
    if (!store.isUnsealed()) {
      return ShardReceipt.of(ShardReceipt.Status.NOT_READY, "the leader is sealed: the cluster's own key comes first");
    }
    Tenant tenant = store.state().tenants().get(number);
    Optional<ShareCommitments> shareSet = tenant == null ? Optional.empty() : store.tenantHolders().shareSet(tenant);
    if (tenant == null || shareSet.isEmpty()) {
      return ShardReceipt.of(ShardReceipt.Status.REFUSED, "the holders of this tenant have no key: it takes no shards");
    }
    String fault = fault(shareSet.get(), index, shard);
    if (fault != null) {
      LOG.warn("{} gave a shard of tenant {} that is refused: {}", caller.spiffeId(), number, fault);
      return ShardReceipt.of(ShardReceipt.Status.REFUSED, fault);
    }
    if (tenant.state() != Tenant.State.SEALED && store.tenantHolders().isHere(number)) {
      return new ShardReceipt(ShardReceipt.Status.TAKEN, shareSet.get().threshold(), 0, true, "");
    }
    ShardCollection current = collection(tenant, shareSet.get(), status.term());
    boolean added = current.add(index, shard, caller.spiffeId());
    LOG.info("{} gave shard {} of tenant {}: {} more needed", caller.spiffeId(), index, number, current.remaining());
    if (current.remaining() > 0) {
      return new ShardReceipt(ShardReceipt.Status.TAKEN, current.collected(), current.remaining(), false,
          added ? "" : "shard " + index + " was given before");
    }
    open(tenant, current, caller, deadline);
    forget(number);
    return new ShardReceipt(ShardReceipt.Status.TAKEN, shareSet.get().threshold(), 0, true, "");
  }

  private static @Nullable String fault(ShareCommitments shareSet, int index, SecretBytes shard) {
    OptionalInt match = shareSet.indexOf(shard);
    if (match.isEmpty()) {
      return "shard " + index + " is not one of this tenant's: it is mistyped, of an older key or of another tenant";
    }
    return match.getAsInt() == index ? null : "shard " + match.getAsInt() + " is given as shard " + index;
  }

  private ShardCollection collection(Tenant tenant, ShareCommitments shareSet, long term) {
    Collected known = collections.get(tenant.number());
    if (known == null || known.term != term || known.last != tenant.last()) {
      forget(tenant.number());
      known = new Collected(term, tenant.last(), new ShardCollection(shareSet));
      collections.put(tenant.number(), known);
    }
    return known.shards;
  }

  private void forget(int tenant) {
    Collected old = collections.remove(tenant);
    if (old != null) {
      old.shards.close();
    }
  }

  /** The key comes before the entry, as with the cluster's own: so none says that the tenant is open while nobody can open it. */
  private void open(Tenant tenant, ShardCollection complete, Caller caller, Instant deadline) throws Exception {
    try (SecretBytes key = complete.key()) {
      if (!store.tenantHolders().take(tenant.number(), key)) {
        throw new IllegalStateException("shards that match their commitments do not give the key of the holders");
      }
      set(tenant, false, complete.givers(), caller, deadline);
      LOG.warn("tenant {} is unsealed by its holders: {}", tenant.number(), complete.givers());
    } finally {
      // Where that failed, nobody shall have it.
      store.tenantHolders().forget(tenant.number());
    }
  }

  private void set(Tenant tenant, boolean sealed, String reason, Caller caller, Instant deadline) throws Exception {
    Mutation mutation = Mutation.because(reason, store.tenantName(tenant.number()).orElseThrow(),
        new TenantEvent.TenantChanged(tenant.number(), TenantSettings.of(TenantSetting.SEALED, sealed ? 1 : 0)));
    Outcome.Accepted accepted = writer.write(UUID.randomUUID().toString(), List.of(mutation), deadline,
        _ -> new Writer.Authorized(SYSTEM, caller));
    Await.on(store.await(accepted.sequence()), deadline);
  }

  private void look() throws Exception {
    List<Tenant> now = store.tenantHolders().lacking();
    lacking.keySet().retainAll(now.stream().map(Tenant::number).toList());
    if (!now.isEmpty()) {
      List<PeerReport> others = Await.on(raft.peers(ASK), Instant.now().plus(ASK).plus(ASK)).stream()
          .filter(peer -> !peer.id().equals(raft.status().self())).toList();
      for (Tenant tenant : now) {
        long since = lacking.computeIfAbsent(tenant.number(), _ -> System.nanoTime());
        if (!find(tenant.number(), others) || System.nanoTime() - since > TIMEOUT.toNanos()) {
          sealWhatNobodyHas(tenant.number());
        }
      }
    }
    forgetWhenOver();
  }

  /** Whether it was found, or may be with a member that did not answer. */
  private boolean find(int tenant, List<PeerReport> others) throws InterruptedException {
    boolean silent = false;
    for (PeerReport peer : others) {
      try {
        byte[] key = peer.reachable()
            ? Await.on(raft.ask(peer.id(), new SealTask.AskHoldersKey(tenant).encode(), ASK), Instant.now().plus(ASK))
            : new byte[0];
        silent |= !peer.reachable();
        if (key.length == SealTask.SECRET) {
          try (SecretBytes found = SecretBytes.take(key)) {
            if (store.tenantHolders().take(tenant, found)) {
              return true;
            }
            silent = true;
          }
        }
      } catch (InterruptedException e) {
        throw e;
      } catch (SealedException _) {
        return true;
      } catch (Exception e) {
        LOG.debug("node {} was not asked for the key of the holders of tenant {}", peer.id(), tenant, e);
        silent = true;
      }
    }
    return silent;
  }

  private synchronized void sealWhatNobodyHas(int number) throws Exception {
    RaftStatus status = raft.status();
    Instant deadline = Instant.now().plus(WRITE);
    if (status.role() != Role.LEADER || !status.ready()) {
      return;
    }
    reader.confirm(deadline);
    // Its holders may have been quicker.
    for (Tenant tenant : store.tenantHolders().lacking()) {
      if (tenant.number() == number) {
        set(tenant, true, "no node has the key of its holders any more", self, deadline);
        LOG.warn("tenant {} is sealed until {} of its holders give their shards: no node has their key any more",
            number,
            tenant.life().holders().threshold());
      }
    }
  }

  private synchronized void forgetWhenOver() {
    RaftStatus status = raft.status();
    List.copyOf(collections.entrySet()).stream()
        .filter(each -> status.role() != Role.LEADER || status.term() != each.getValue().term)
        .forEach(each -> {
          LOG.warn("this node leads no more, so the shards of tenant {} that were given are to be given again",
              each.getKey());
          forget(each.getKey());
        });
  }

  /** Zeroes what was collected. */
  @Override
  public void close() {
    running.stop();
    synchronized (this) {
      List.copyOf(collections.keySet()).forEach(this::forget);
    }
  }
}
