package io.spike.store.log;

import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.codec.EntryCodec;
import io.spike.store.crypto.Payload;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.entry.MutableState;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadKey;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.entry.Usage;
import io.spike.store.merkle.TreeHash;
import io.spike.store.proposal.Proposal.EncryptedPayload;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.tenant.Tenant;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Computes the row changes and the new state that result from one log entry. A head is the stored current state of one
 * object, such as a secret. The result depends only on the entry and the preceding state, so the event log can be
 * replayed without the original proposals and without payloads that were removed since.
 */
final class EntryApplier implements MutableState {

  private static final int FIRST_EPOCH = 1;
  /** Placeholder for a removed payload during a replay; the state root does not cover payload bytes. */
  private static final byte[] REMOVED = {};

  private final Entry entry;
  private final Header header;
  private final Iterator<byte[]> replacements;
  private final Transaction rows;
  private final byte[] headKey;
  private final List<Change> changes = new ArrayList<>();
  private LogState state;

  /**
   * The result of applying an entry.
   *
   * @param state the new state, still at the previous Raft position
   * @param leaf the entry's Merkle leaf, 32 bytes
   * @param changes writes to the column families that the state root covers
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record EntryEffects(LogState state, byte[] leaf, List<Change> changes) {}

  private EntryApplier(LogState state, Entry entry, List<byte[]> replacements, Transaction rows) {
    this.state = state;
    this.entry = entry;
    this.replacements = replacements.iterator();
    this.rows = rows;
    this.header = entry.header();
    this.headKey = RowKeys.head(header.tenant(), header.kind().subject(), header.stream());
  }

  /**
   * The state after {@code entry}.
   *
   * @param before the state before it
   * @param bytes the stored entry
   * @param stored its stored payloads; missing ones were removed later
   * @param replacements the stored payloads of a *PayloadsReencrypted* event, in its order; none if they are
   *     unavailable
   * @param rows reads the heads as they were before the entry
   * @param deduplication returns, and then skips, the records that expire with this entry
   */
  static EntryEffects evolve(LogState before, Entry entry, byte[] bytes, List<EncryptedPayload> stored,
      List<byte[]> replacements, Transaction rows, DeduplicationWindow deduplication) {
    return new EntryApplier(before, entry, replacements, rows).apply(bytes, stored, deduplication);
  }

  private EntryEffects apply(byte[] bytes, List<EncryptedPayload> stored, DeduplicationWindow deduplication) {
    long sequence = header.sequence();
    for (PayloadInfo info : header.payloads()) {
      changes.add(payloadChange(info, stored));
    }
    updateUsage();
    entry.event().evolve(header, this);
    if (header.isDeduplicated()) {
      byte[] request = RowKeys.request(header.tenant(), header.actor(), header.request());
      changes.add(Change.put(Family.REQUESTS, request,
          DeduplicationWindow.encodeRecord(sequence, header.commandCount(), header.logTime())));
      changes.add(Change.put(Family.REQUESTS, RowKeys.requestByAge(header.logTime(), sequence), request));
    }
    for (DeduplicationWindow.RequestRecord expired : deduplication.pollExpired(header.logTime())) {
      changes.add(Change.delete(Family.REQUESTS, expired.requestKey()));
      changes.add(Change.delete(Family.REQUESTS, expired.ageKey()));
      changes.add(Change.delete(Family.PAYLOADS, RowKeys.payload(expired.sequence(), PayloadType.REQUEST)));
    }
    byte[] leaf = TreeHash.leaf(bytes);
    byte[] root = StateRoot.next(state.root(), leaf, changes);
    return new EntryEffects(
        state.withNextEntry(sequence, header.logTime(), root, state.keyRowCount() + keyRowsAdded(changes)), leaf,
        changes);
  }

  /** Updates usage. An entry that raises the feature level takes effect after this and counts all usage itself. */
  private void updateUsage() {
    Cluster cluster = state.cluster();
    if (cluster == null || cluster.featureLevel() < FeatureLevel.USAGE_TRACKING) {
      return;
    }
    Usage change = entry.event().usageChange(valueBytes(header), head(), sequence -> valueBytes(entry(sequence)));
    if (change.equals(Usage.NONE)) {
      return;
    }
    byte[] before = head(Subject.USE, Usage.stream(header.tenant()));
    putHead(Subject.USE, Usage.stream(header.tenant()),
        (before == null ? Usage.NONE : Usage.decode(before)).plus(change).encode());
    for (int scope : header.scopes()) {
      BlindedName stream = Usage.stream(header.tenant(), scope);
      byte[] scopeUsage = head(Subject.USE, stream);
      // Ignore a scope number that the tenant never assigned.
      if (scopeUsage != null) {
        putHead(Subject.USE, stream, Usage.decode(scopeUsage).plus(change).encode());
      }
    }
  }

  private static int valueBytes(Header header) {
    return header.payload(PayloadType.VALUE).map(PayloadInfo::size).orElse(0);
  }

  @Override
  public void recountUsage() {
    UsageCounter.of(rows, sequence -> valueBytes(entry(sequence)))
        .forEach((tenant, use) -> putHead(Subject.USE, Usage.stream(tenant), use.encode()));
  }

  /** Every put adds a new row, and every delete removes an existing one. */
  private static long keyRowsAdded(List<Change> changes) {
    long added = 0;
    for (Change change : changes) {
      if (change.family() == Family.KEYS) {
        added += change.isDelete() ? -1 : 1;
      }
    }
    return added;
  }

  private Change payloadChange(PayloadInfo info, List<EncryptedPayload> stored) {
    byte[] payload = REMOVED;
    for (EncryptedPayload encrypted : stored) {
      payload = encrypted.info().type() == info.type() ? encrypted.stored() : payload;
    }
    byte[] hashed = hashedBytes(epoch(info.type()), info);
    Family family = info.type() == PayloadType.KEYS ? Family.KEYS : Family.PAYLOADS;
    return Change.put(family, RowKeys.payload(header.sequence(), info.type()), payload, hashed);
  }

  private static byte[] hashedBytes(int epoch, PayloadInfo info) {
    return ByteBuffer.allocate(4 + PayloadInfo.COMMITMENT_BYTES).putInt(epoch).put(info.commitment()).array();
  }

  /** The key epoch that a payload was first stored under, which the payload itself also records while it exists. */
  private int epoch(PayloadType type) {
    return switch (type) {
      case DESCRIPTOR, VALUE -> header.keyEpoch();
      case KEYS, REQUEST -> Payload.CLEAR_EPOCH;
    };
  }

  // ---- what events change

  @Override
  public long sequence() {
    return state.sequence();
  }

  @Override
  public byte[] stateRoot() {
    return state.root();
  }

  @Override
  public long keyRowCount() {
    return state.keyRowCount();
  }

  @Override
  public byte @Nullable [] head() {
    return rows.get(Family.HEADS, headKey);
  }

  @Override
  public byte @Nullable [] head(Subject subject, BlindedName stream) {
    return rows.get(Family.HEADS, RowKeys.head(0, subject, stream));
  }

  @Override
  public void putHead(byte[] head) {
    put(header.kind().subject(), headKey, head);
  }

  @Override
  public void putHead(Subject subject, BlindedName stream, byte[] head) {
    put(subject, RowKeys.head(0, subject, stream), head);
  }

  /** The state keeps the heads of the cluster and of tenants in memory, too. */
  private void put(Subject subject, byte[] key, byte[] head) {
    if (subject == Subject.CLUSTER) {
      state = state.with(Cluster.decode(head));
    } else if (subject == Subject.TENANT) {
      state = state.with(Tenant.decode(head));
    }
    changes.add(Change.put(Family.HEADS, key, head));
  }

  @Override
  public void removeValue(long target) {
    changes.add(Change.delete(Family.PAYLOADS, RowKeys.payload(target, PayloadType.VALUE)));
  }

  @Override
  public void removeDescriptor(long target) {
    changes.add(Change.delete(Family.PAYLOADS, RowKeys.payload(target, PayloadType.DESCRIPTOR)));
  }

  @Override
  public void removeKeys(long target) {
    changes.add(Change.delete(Family.KEYS, RowKeys.payload(target, PayloadType.KEYS)));
  }

  @Override
  public void removePayloads(int tenant, long first, long last) {
    for (byte[] stored : rows.entries(first, last, Integer.MAX_VALUE)) {
      Header entryHeader = EntryCodec.header(stored);
      long sequence = entryHeader.sequence();
      if (entryHeader.tenant() == tenant) {
        for (PayloadInfo info : entryHeader.payloads()) {
          if (info.type() != PayloadType.KEYS) {
            changes.add(Change.delete(Family.PAYLOADS, RowKeys.payload(sequence, info.type())));
          }
        }
      }
    }
  }

  @Override
  public void replacePayload(PayloadKey payload, int epoch) {
    if (rows.get(Family.ENTRIES, RowKeys.entry(payload.sequence())) == null) {
      // In a replay, the entry may have been packed since.
      return;
    }
    PayloadInfo info = entry(payload.sequence()).payload(payload.type()).orElseThrow();
    byte[] stored = replacements.hasNext() ? replacements.next() : REMOVED;
    changes.add(Change.put(Family.PAYLOADS, RowKeys.payload(payload.sequence(), payload.type()), stored,
        hashedBytes(epoch, info)));
  }

  @Override
  public void recordRemoval() {
    putHead(Subject.CLUSTER, BlindedName.NONE,
        state.requireCluster().withLastRemoval(header.sequence()).encode());
  }

  @Override
  public void markPermissionsChanged(int number) {
    Tenant tenant = state.tenants().get(number);
    if (tenant == null) {
      throw new IllegalStateException("entry " + header.sequence() + " belongs to a tenant that does not exist");
    }
    // A tenant's record is stored under its blinded name, which is also in the entry that created it; the system tenant
    // has no name.
    BlindedName name = number == 0 ? BlindedName.NONE : entry(tenant.firstSequence()).stream();
    putHead(Subject.TENANT, name, tenant.withAuthorization(header.sequence()).encode());
  }

  @Override
  public void createSystemTenant() {
    putHead(Subject.TENANT, BlindedName.NONE,
        Tenant.created(0, header.logTime(), header.keyEpoch(), FIRST_EPOCH, 0, header.sequence()).encode());
  }

  private Header entry(long sequence) {
    return EntryCodec.header(Objects.requireNonNull(rows.get(Family.ENTRIES, RowKeys.entry(sequence)),
        "an entry that another entry depends on is missing"));
  }
}
