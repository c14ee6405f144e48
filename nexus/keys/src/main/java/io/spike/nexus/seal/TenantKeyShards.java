package io.spike.nexus.seal;

import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.raft.RaftNode;
import io.spike.raft.model.PeerReport;
import io.spike.raft.model.RaftStatus;
import io.spike.raft.model.Role;
import io.spike.store.EventStore;
import io.spike.store.TenantHeldKeyManager;
import io.spike.store.crypto.SealedException;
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
 * Reconstructs and shares tenant-held keys, whose Shamir shards only the tenant keeps and which exist only in the
 * nodes' memory. The leader collects shards and, once a key is reconstructed, writes the entry that unseals the tenant.
 * A node that restarted or just joined fetches the key from a peer. If no node has it, the leader seals the tenant so
 * that all nodes respond alike. Thread-safe; processes one shard at a time.
 */
public final class TenantKeyShards implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(TenantKeyShards.class);
  private static final Duration TICK = Duration.ofMillis(250);
  private static final Duration PEER_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);
  /** How long to assume that an unresponsive member may be partitioned and still have the key. */
  private static final Duration UNRESPONSIVE_PEER_TIMEOUT = Duration.ofSeconds(30);
  private static final int SYSTEM = 0;

  private final EventStore store;
  private final RaftNode raft;
  private final LogReader reader;
  private final LogWriter writer;
  private final Caller self;
  private final RunningTask running;
  /** By tenant; valid for this leader's current term. */
  private final Map<Integer, TermCollection> collections = new HashMap<>();
  /**
   * The {@link System#nanoTime} since which this node has lacked each tenant-held key. Confined to the periodic task.
   */
  private final Map<Integer, Long> keyMissingSince = new HashMap<>();

  /**
   * @param lastTenantEntry the tenant's latest entry when the first shard arrived; shards from before a seal do not count after it
   */
  private record TermCollection(long term, long lastTenantEntry, ShardCollection shards) {}

  /** Starts immediately; {@code self} is this node's SPIFFE ID. */
  public TenantKeyShards(EventStore store, RaftNode raft, LogReader reader, LogWriter writer, String self) {
    this.store = store;
    this.raft = raft;
    this.reader = reader;
    this.writer = writer;
    this.self = new Caller(self, "keys of tenants' holders", "");
    this.running = PeriodicTask.every("tenant-held-keys", TICK, this::tick).start();
  }

  /** The key for a peer; empty if this node lacks it. The caller must wipe it. */
  byte[] keyForPeer(int tenant) {
    Optional<SecretBytes> key = TenantHeldKeyManager.of(store).copyKey(tenant);
    if (key.isEmpty()) {
      return new byte[0];
    }
    try (SecretBytes known = key.get()) {
      return known.copy();
    }
  }

  /** Accepts a shard if this node is the leader. */
  synchronized ShardReceipt collect(int number, Caller caller, int index, SecretBytes shard, Instant deadline)
      throws Exception {
    RaftStatus status = raft.status();
    if (status.role() != Role.LEADER || !status.readyLeader()) {
      return ShardReceipt.of(ShardReceipt.Status.NOT_LEADER, "");
    }
    reader.catchUpNow(deadline);
    if (!store.sealManager().isUnsealed()) {
      return ShardReceipt.of(ShardReceipt.Status.NOT_READY,
          "the leader is sealed; unseal the cluster before the tenant");
    }
    Tenant tenant = store.state().tenants().get(number);
    Optional<ShareCommitments> shareSet = tenant == null
        ? Optional.empty()
        : TenantHeldKeyManager.of(store).shareSet(tenant);
    if (tenant == null || shareSet.isEmpty()) {
      return ShardReceipt.of(ShardReceipt.Status.REFUSED,
          "this tenant does not use a tenant-held key, so it accepts no shards");
    }
    String error = validationError(shareSet.get(), index, shard);
    if (error != null) {
      LOG.warn("{} submitted an invalid shard for tenant {}: {}", caller.spiffeId(), number, error);
      return ShardReceipt.of(ShardReceipt.Status.REFUSED, error);
    }
    if (tenant.state() != Tenant.State.SEALED && TenantHeldKeyManager.of(store).hasKey(number)) {
      return new ShardReceipt(ShardReceipt.Status.ACCEPTED, shareSet.get().threshold(), 0, true, "");
    }
    ShardCollection current = collectionFor(tenant, shareSet.get(), status.term());
    boolean added = current.add(index, shard, caller.spiffeId());
    LOG.info("{} submitted shard {} for tenant {}: {} more needed", caller.spiffeId(), index, number,
        current.remainingCount());
    if (current.remainingCount() > 0) {
      return new ShardReceipt(ShardReceipt.Status.ACCEPTED, current.collectedCount(), current.remainingCount(), false,
          added ? "" : "shard " + index + " was already submitted");
    }
    unsealTenant(tenant, current, caller, deadline);
    discardShards(number);
    return new ShardReceipt(ShardReceipt.Status.ACCEPTED, shareSet.get().threshold(), 0, true, "");
  }

  private static @Nullable String validationError(ShareCommitments shareSet, int index, SecretBytes shard) {
    OptionalInt match = shareSet.indexOf(shard);
    if (match.isEmpty()) {
      return "shard " + index
          + " is not valid for this tenant: it is mistyped, or belongs to an older key or another tenant";
    }
    return match.getAsInt() == index
        ? null
        : "shard " + match.getAsInt() + " was submitted with the wrong index " + index;
  }

  private ShardCollection collectionFor(Tenant tenant, ShareCommitments shareSet, long term) {
    TermCollection known = collections.get(tenant.number());
    if (known == null || known.term != term || known.lastTenantEntry != tenant.lastSequence()) {
      discardShards(tenant.number());
      known = new TermCollection(term, tenant.lastSequence(), new ShardCollection(shareSet.threshold()));
      collections.put(tenant.number(), known);
    }
    return known.shards;
  }

  private void discardShards(int tenant) {
    TermCollection old = collections.remove(tenant);
    if (old != null) {
      old.shards.close();
    }
  }

  /**
   * Installs the key before writing the entry, as for the root key, so that no entry unseals a tenant whose key no node
   * has.
   */
  private void unsealTenant(Tenant tenant, ShardCollection complete, Caller caller, Instant deadline) throws Exception {
    try (SecretBytes key = complete.reconstructKey()) {
      if (!TenantHeldKeyManager.of(store).supplyKey(tenant.number(), key)) {
        throw new IllegalStateException(
            "the shards match their commitments but do not reconstruct the tenant-held key");
      }
      setSealed(tenant, false, complete.submitters(), caller, deadline);
      LOG.warn("tenant {} was unsealed by its key holders: {}", tenant.number(), complete.submitters());
    } finally {
      // If that failed, no node may keep the key.
      TenantHeldKeyManager.of(store).wipeKeyIfSealed(tenant.number());
    }
  }

  private void setSealed(Tenant tenant, boolean sealed, String reason, Caller caller, Instant deadline)
      throws Exception {
    Mutation mutation = Mutation.withReason(reason, store.tenants().name(tenant.number()).orElseThrow(),
        new TenantEvent.TenantChanged(tenant.number(), TenantSettings.of(TenantSetting.SEALED, sealed ? 1 : 0)));
    Outcome.Accepted accepted = writer.write(UUID.randomUUID().toString(), List.of(mutation), deadline,
        _ -> new LogWriter.Authorized(SYSTEM, caller));
    Await.on(store.log().await(accepted.sequence()), deadline);
  }

  private void tick() throws Exception {
    List<Tenant> tenantsMissingKey = TenantHeldKeyManager.of(store).tenantsMissingKeys();
    keyMissingSince.keySet().retainAll(tenantsMissingKey.stream().map(Tenant::number).toList());
    if (!tenantsMissingKey.isEmpty()) {
      List<PeerReport> peers = Await
          .on(raft.collectPeerReports(PEER_TIMEOUT), Instant.now().plus(PEER_TIMEOUT).plus(PEER_TIMEOUT))
          .stream()
          .filter(peer -> !peer.id().equals(raft.status().self())).toList();
      for (Tenant tenant : tenantsMissingKey) {
        long since = keyMissingSince.computeIfAbsent(tenant.number(), _ -> System.nanoTime());
        if (!tryFetchFromPeers(tenant.number(), peers)
            || System.nanoTime() - since > UNRESPONSIVE_PEER_TIMEOUT.toNanos()) {
          sealIfKeyIsLost(tenant.number());
        }
      }
    }
    discardStaleCollections();
  }

  /** Fetches the key from a peer. Returns whether it was found, or an unresponsive member may have it. */
  private boolean tryFetchFromPeers(int tenant, List<PeerReport> peers) throws InterruptedException {
    boolean unresponsive = false;
    for (PeerReport peer : peers) {
      try {
        byte[] key = peer.reachable()
            ? Await.on(raft.runTask(peer.id(), new KeyPeerRequest.GetTenantKey(tenant).encode(), PEER_TIMEOUT),
                Instant.now().plus(PEER_TIMEOUT))
            : new byte[0];
        unresponsive |= !peer.reachable();
        if (key.length == KeyPeerRequest.KEY_BYTES) {
          try (SecretBytes found = SecretBytes.copyAndWipe(key)) {
            if (TenantHeldKeyManager.of(store).supplyKey(tenant, found)) {
              return true;
            }
            unresponsive = true;
          }
        }
      } catch (InterruptedException e) {
        throw e;
      } catch (SealedException _) {
        return true;
      } catch (Exception e) {
        LOG.debug("cannot query node {} for the tenant-held key of tenant {}", peer.id(), tenant, e);
        unresponsive = true;
      }
    }
    return unresponsive;
  }

  private synchronized void sealIfKeyIsLost(int number) throws Exception {
    if (store.state().isFrozen() || store.log().isBelowFloor()) {
      return;
    }
    RaftStatus status = raft.status();
    Instant deadline = Instant.now().plus(WRITE_TIMEOUT);
    if (status.role() != Role.LEADER || !status.readyLeader()) {
      return;
    }
    reader.catchUp(deadline);
    // The key holders may have supplied it meanwhile.
    for (Tenant tenant : TenantHeldKeyManager.of(store).tenantsMissingKeys()) {
      if (tenant.number() == number) {
        setSealed(tenant, true, "no node has the key of its holders any more", self, deadline);
        LOG.warn("tenant {} is sealed until {} of its key holders submit their shards: no node has the "
            + "tenant-held key any more",
            number,
            tenant.lifecycle().heldKeyShares().threshold());
      }
    }
  }

  private synchronized void discardStaleCollections() {
    RaftStatus status = raft.status();
    List.copyOf(collections.entrySet()).stream()
        .filter(each -> status.role() != Role.LEADER || status.term() != each.getValue().term)
        .forEach(each -> {
          LOG.warn("this node lost leadership; the shards submitted for tenant {} must be submitted again",
              each.getKey());
          discardShards(each.getKey());
        });
  }

  /** Wipes the collected shards. */
  @Override
  public void close() {
    running.stop();
    synchronized (this) {
      List.copyOf(collections.keySet()).forEach(this::discardShards);
    }
  }
}
