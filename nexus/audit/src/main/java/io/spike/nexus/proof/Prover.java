package io.spike.nexus.proof;

import io.spike.api.AuditBundle;
import io.spike.api.AuditBundle.AuditRecord;
import io.spike.api.AuditBundle.OpenedPart;
import io.spike.api.AuditSpan;
import io.spike.api.ConsistencyProof;
import io.spike.api.audit.AuditHistory;
import io.spike.api.wire.GoTime;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.VisibleEntries;
import io.spike.store.EventStore;
import io.spike.store.checkpoint.Checkpoint;
import io.spike.store.checkpoint.CheckpointState;
import io.spike.store.checkpoint.LogKey;
import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.history.AuditLogReader;
import io.spike.store.history.LoggedEntry;
import io.spike.store.merkle.MerkleTree;
import io.spike.store.projection.DecryptedDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Builds Merkle inclusion and consistency proofs for the event log. A checkpoint is a signed tree head, and an entry's
 * descriptor is its encrypted actor and path. Thread-safe.
 */
public final class Prover {

  /**
   * Bytes of entries per history page. With one more entry's access records (256 KiB), base64-encoded twice, it still
   * fits in a request.
   */
  private static final int MAX_PAGE_BYTES = 384 * 1024;

  private final EventStore store;

  public Prover(EventStore store) {
    this.store = store;
  }

  public static Optional<String> logPublicKey(Optional<Cluster> cluster) {
    return cluster.map(c -> LogKey.verifierKey(Checkpoint.origin(c), c.logPublicKey()));
  }

  static String logKeyId(EventStore store) {
    Cluster cluster = store.state().requireCluster();
    return LogKey.id(Checkpoint.origin(cluster), cluster.logPublicKey());
  }

  /** Proves an entry under a checkpoint that covers it. Discloses its descriptor if this node has the keys, but never its value. */
  public AuditBundle prove(LoggedEntry logged, MerkleTree tree, CheckpointState latest) {
    Header header = logged.header();
    Optional<DecryptedDescriptor> descriptor = descriptor(logged);
    List<OpenedPart> parts = descriptor
        .map(d -> List.of(new OpenedPart(PayloadType.DESCRIPTOR.code(), d.salt(), d.content()))).orElse(List.of());
    return new AuditBundle(AuditBundle.FORMAT, logKeyId(store), latest.checkpoint(), header.sequence(), logged.bytes(),
        tree.inclusionProof(header.sequence() - 1, latest.treeSize()), parts,
        toAuditRecord(header, descriptor));
  }

  private static Optional<DecryptedDescriptor> descriptor(LoggedEntry logged) {
    try {
      return logged.descriptor();
    } catch (SealedException _) {
      return Optional.empty();
    }
  }

  /**
   * The newest checkpoint and a proof that the tree of {@code size} leaves is a prefix of the tree of {@code to}; no
   * hashes unless the latter is larger. Empty if there is no checkpoint yet.
   *
   * @param size at least 1
   * @param to 0 for the checkpoint's size
   */
  public Optional<ConsistencyProof> proveConsistency(long size, long to) {
    CheckpointState latest = store.log().checkpointState();
    if (latest.checkpoint().isEmpty()) {
      return Optional.empty();
    }
    long newer = to == 0 ? latest.treeSize() : to;
    List<byte[]> hashes = size < newer ? store.auditLog().newReader().tree().consistencyProof(size, newer) : List.of();
    return Optional.of(new ConsistencyProof(latest.checkpoint(), hashes));
  }

  /**
   * Proves one page of the entries of and about a tenant, starting at {@code first}; the page says where it ends. The
   * store and the tenant must be unsealed.
   *
   * @param checkpoint a signed tree head
   * @param size its size, at least {@code first}
   * @param max the maximum log entries to scan, so that a request for a quiet tenant stays short
   */
  public AuditHistory proveTenantHistory(int tenant, String checkpoint, long size, long first, int max) {
    AuditLogReader log = store.auditLog().newReader();
    EntryDiscloser discloser = new EntryDiscloser(store, section -> section.tenant() == tenant,
        /* withPolicyText= */ true);
    List<AuditSpan.Entry> entries = new ArrayList<>();
    SortedSet<Long> leaves = new TreeSet<>();
    long bytes = 0;
    long removed = 0;
    // What was removed or archived before the tenant existed does not affect its history.
    long next = Math.clamp(Objects.requireNonNull(store.state().tenants().get(tenant)).firstSequence(), first, size);
    for (int scanned = 0; next <= size && scanned < max && bytes < MAX_PAGE_BYTES; scanned++) {
      LoggedEntry logged = log.next(next, size).orElse(null);
      long sequence = logged == null ? size + 1 : logged.header().sequence();
      removed += sequence - next;
      next = Math.min(sequence, size) + 1;
      if (logged != null && (VisibleEntries.belongsToTenant(tenant, logged.entry())
          || discloser.tenantsOf(logged).contains(tenant))) {
        entries.add(discloser.disclose(logged));
        leaves.add(sequence - 1);
        bytes += EntryDiscloser.size(entries.getLast());
      }
    }
    byte[] signature = store.tenantChunks().signHistory(log.tree().root(size), tenant, first, next - 1,
        leaves.stream().map(leaf -> leaf + 1).toList(), removed);
    return new AuditHistory(AuditHistory.formatFor(entries, removed), logKeyId(store), checkpoint,
        Integer.toUnsignedLong(tenant), first, next - 1, log.tree().multiProof(leaves, size), entries, signature,
        removed);
  }

  private static AuditRecord toAuditRecord(Header header, Optional<DecryptedDescriptor> descriptor) {
    String time = GoTime.format(Clocks.instant(header.logTime()));
    String kind = header.kind().label();
    return descriptor
        .map(d -> new AuditRecord(time, Integer.toUnsignedLong(header.tenant()), kind, header.version(), d.actor(),
            d.path(), d.policy(),
            d.reason(), d.clientAddress(), d.operation()))
        .orElseGet(() -> new AuditRecord(time, Integer.toUnsignedLong(header.tenant()), kind, header.version(), null,
            null, null, null, null,
            null));
  }
}
