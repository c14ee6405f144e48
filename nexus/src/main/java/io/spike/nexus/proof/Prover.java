package io.spike.nexus.proof;

import io.spike.api.AuditBundle;
import io.spike.api.AuditBundle.AuditRecord;
import io.spike.api.AuditBundle.OpenedPart;
import io.spike.api.AuditHistory;
import io.spike.api.AuditSpan;
import io.spike.api.ConsistencyProof;
import io.spike.api.wire.GoTime;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.VisibleEntries;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessFrame;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.RetentionState.RecordKind;
import io.spike.store.checkpoint.Checkpoint;
import io.spike.store.checkpoint.CheckpointState;
import io.spike.store.checkpoint.LogKey;
import io.spike.store.cluster.Cluster;
import io.spike.store.codec.EntryCodec;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.Entry;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.tenant.Tenant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
  /** The overhead per entry: salts, and hashes of the subtrees up to the next entry. */
  private static final int ENTRY_OVERHEAD = 1000;

  private final EventStore store;

  public Prover(EventStore store) {
    this.store = store;
  }

  public static Optional<String> logPublicKey(Optional<Cluster> cluster) {
    return cluster.map(c -> LogKey.verifierKey(Checkpoint.origin(c), c.logPublicKey()));
  }

  /** Whether the newest checkpoint covers the entry at {@code sequence}. */
  public boolean isCoveredByCheckpoint(long sequence) {
    return store.log().checkpointState().treeSize() >= sequence;
  }

  /**
   * Proves the entry at {@code sequence} under the newest checkpoint. Discloses its descriptor if this node has the
   * keys, but never its value.
   *
   * @throws IllegalArgumentException if there is no such entry, or no checkpoint covers it
   */
  public AuditBundle prove(long sequence) {
    CheckpointState latest = store.log().checkpointState();
    byte[] stored = store.log().entryBytes(sequence)
        .orElseThrow(() -> new IllegalArgumentException("there is no entry " + sequence));
    Cluster cluster = store.state().cluster();
    if (cluster == null || latest.treeSize() < sequence) {
      throw new IllegalArgumentException("no checkpoint covers entry " + sequence);
    }
    Header header = EntryCodec.decode(stored).header();
    Optional<DecryptedDescriptor> descriptor = descriptor(sequence);
    List<OpenedPart> parts = descriptor
        .map(d -> List.of(new OpenedPart(PayloadType.DESCRIPTOR.code(), d.salt(), d.content()))).orElse(List.of());
    return new AuditBundle(AuditBundle.FORMAT, LogKey.id(Checkpoint.origin(cluster), cluster.logPublicKey()),
        latest.checkpoint(), sequence, stored,
        store.log().tree().inclusionProof(sequence - 1, latest.treeSize()), parts,
        toAuditRecord(header, descriptor));
  }

  private Optional<DecryptedDescriptor> descriptor(long sequence) {
    try {
      return store.history().descriptor(sequence);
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
    List<byte[]> hashes = size < newer ? store.log().tree().consistencyProof(size, newer) : List.of();
    return Optional.of(new ConsistencyProof(latest.checkpoint(), hashes));
  }

  /**
   * Proves all entries from {@code first} to {@code last}, which the newest checkpoint must cover, with their access
   * records except for tenants without keys. The store must be unsealed.
   *
   * @param support further entries to prove, also covered by the checkpoint
   * @throws SealedException if another tenant's keys have not arrived yet
   */
  public AuditSpan proveSpan(long first, long last, SortedSet<Long> support) {
    CheckpointState latest = store.log().checkpointState();
    Cluster cluster = store.state().requireCluster();
    List<AuditSpan.Entry> entries = new ArrayList<>();
    SortedSet<Long> leaves = new TreeSet<>();
    for (long at = first; at <= last; at++) {
      entries.add(discloseEntry(EntryCodec.decode(storedBytes(at)), false));
      leaves.add(at - 1);
    }
    List<AuditSpan.Support> supportProofs = support.stream().map(at -> new AuditSpan.Support(storedBytes(at),
        store.log().tree().inclusionProof(at - 1, latest.treeSize()),
        discloseEntry(store.log().requireEntry(at), false).parts()))
        .toList();
    return new AuditSpan(supportProofs.isEmpty() ? AuditSpan.FORMAT : AuditSpan.FORMAT_WITH_SUPPORT,
        LogKey.id(Checkpoint.origin(cluster), cluster.logPublicKey()),
        latest.checkpoint(), first, store.log().tree().multiProof(leaves, latest.treeSize()), entries, supportProofs);
  }

  /** The entries outside of a span that a verifier needs: those that name its tenants, and those that removed its records. */
  public SortedSet<Long> findSupportingEntries(long first, long last) {
    Set<Integer> tenants = new HashSet<>();
    Map<Integer, Set<RecordKind>> removed = new HashMap<>();
    for (long at = first; at <= last; at++) {
      Header header = store.log().requireEntry(at).header();
      tenants.add(header.tenant());
      for (RecordKind category : RecordKind.values()) {
        if (category.isStoredIn(header.kind()) && store.log().retention(header.tenant()).removedUpTo(category) >= at) {
          removed.computeIfAbsent(header.tenant(), _ -> EnumSet.noneOf(RecordKind.class)).add(category);
        }
      }
    }
    SortedSet<Long> support = new TreeSet<>();
    for (int number : tenants) {
      Tenant tenant = Objects.requireNonNull(store.state().tenants().get(number));
      support.add(tenant.firstSequence());
      support.add(tenant.lifecycle().erasureSequence());
      removed.getOrDefault(number, Set.of()).forEach(category -> support.add(newestRemoval(number, category)));
    }
    support.removeIf(at -> at == 0 || (at >= first && at <= last));
    return support;
  }

  /** Records expire oldest first, so the newest removal accounts for all earlier ones. */
  private long newestRemoval(int tenant, RecordKind category) {
    Entry entry = store.log().requireEntry(store.log().retention(tenant).lastSequence());
    while (!(entry.event() instanceof AuditEvent.RecordsRemoved removal && removal.records() == category)) {
      entry = store.log().requireEntry(entry.header().previousSequence());
    }
    return entry.header().sequence();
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
    Cluster cluster = store.state().requireCluster();
    List<AuditSpan.Entry> entries = new ArrayList<>();
    SortedSet<Long> leaves = new TreeSet<>();
    long bytes = 0;
    long next = first;
    while (next <= size && next - first < max && bytes < MAX_PAGE_BYTES) {
      Entry entry = EntryCodec.decode(storedBytes(next));
      if (VisibleEntries.belongsToTenant(tenant, entry)) {
        entries.add(discloseEntry(entry, true));
        leaves.add(next - 1);
        bytes += size(entries.getLast());
      }
      next++;
    }
    return new AuditHistory(AuditHistory.FORMAT, LogKey.id(Checkpoint.origin(cluster), cluster.logPublicKey()),
        checkpoint, Integer.toUnsignedLong(tenant), first, next - 1, store.log().tree().multiProof(leaves, size),
        entries,
        store.tenantChunks().signHistory(size, tenant, first, next - 1,
            leaves.stream().map(leaf -> leaf + 1).toList()));
  }

  private static long size(AuditSpan.Entry entry) {
    return ENTRY_OVERHEAD + entry.entry().length + entry.parts().stream().mapToLong(part -> part.content().length).sum()
        + entry.answers().stream().mapToLong(record -> record.length + 4).sum();
  }

  private byte[] storedBytes(long sequence) {
    return store.log().entryBytes(sequence).orElseThrow();
  }

  private AuditSpan.Entry discloseEntry(Entry entry, boolean withPolicyText) {
    long at = entry.header().sequence();
    if (!hasKeys(entry.header())) {
      return new AuditSpan.Entry(storedBytes(at), List.of(), new byte[0], List.of());
    }
    List<OpenedPart> parts = new ArrayList<>();
    store.history().descriptor(at)
        .ifPresent(d -> parts.add(new OpenedPart(PayloadType.DESCRIPTOR.code(), d.salt(), d.content())));
    if (withPolicyText && entry.header().kind() == EntryKind.POLICY_WRITTEN) {
      store.history().policyText(at)
          .ifPresent(text -> parts.add(new OpenedPart(PayloadType.VALUE.code(), text.salt(), text.content())));
    }
    Optional<AccessFrame> frame = store.log().hasPayload(at, PayloadType.VALUE)
        ? store.accessRecords().decryptFrame(entry)
        : Optional.empty();
    return new AuditSpan.Entry(storedBytes(at), parts, frame.map(AccessFrame::seed).orElse(new byte[0]),
        frame.map(AccessFrame::records).orElse(List.of()));
  }

  private boolean hasKeys(Header header) {
    Tenant tenant = store.state().tenants().get(header.tenant());
    return tenant == null || !tenant.isSealedOrErased();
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
