package io.spike.store.log;

import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.Usage;
import io.spike.store.cluster.Cluster;
import io.spike.store.codec.EntryCodec;
import io.spike.store.crypto.Payload;
import io.spike.store.entry.Blinded;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Fold;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadKey;
import io.spike.store.entry.Subject;
import io.spike.store.merkle.TreeHash;
import io.spike.store.proposal.Proposal.EncryptedPayload;
import io.spike.store.rocks.Change;
import io.spike.store.rocks.Family;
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
final class Evolver implements Fold {

  private static final int FIRST_EPOCH = 1;
  /** Placeholder for a removed payload during a replay; the state root does not cover payload bytes. */
  private static final byte[] REMOVED = {};

  private final Entry entry;
  private final Header header;
  private final Iterator<byte[]> replacements;
  private final Transaction view;
  private final byte[] headKey;
  private final List<Change> changes = new ArrayList<>();
  private LogState state;

  /**
   * The result of folding an entry.
   *
   * @param state the new state, still at the previous Raft position
   * @param leaf the entry's Merkle leaf, 32 bytes
   * @param changes writes to the column families that the state root covers
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Step(LogState state, byte[] leaf, List<Change> changes) {}

  private Evolver(LogState state, Entry entry, List<byte[]> replacements, Transaction view) {
    this.state = state;
    this.entry = entry;
    this.replacements = replacements.iterator();
    this.view = view;
    this.header = entry.header();
    this.headKey = Keys.head(header.tenant(), header.kind().subject(), header.stream());
  }

  /**
   * The state after {@code entry}.
   *
   * @param before the state before it
   * @param bytes the stored entry
   * @param stored its stored payloads; missing ones were removed later
   * @param replacements the stored payloads of a *PayloadsResealed*, in its order; none if they are unavailable
   * @param view reads the heads as they were before the entry
   * @param window returns, and then skips, the records that expire with this entry
   */
  static Step evolve(LogState before, Entry entry, byte[] bytes, List<EncryptedPayload> stored,
      List<byte[]> replacements, Transaction view, Window window) {
    return new Evolver(before, entry, replacements, view).step(bytes, stored, window);
  }

  private Step step(byte[] bytes, List<EncryptedPayload> stored, Window window) {
    long sequence = header.sequence();
    for (PayloadInfo info : header.payloads()) {
      changes.add(payloadChange(info, stored));
    }
    updateUsage();
    entry.event().evolve(header, this);
    if (!header.kind().control() && header.ordinal() == 0) {
      byte[] request = Keys.request(header.tenant(), header.actor(), header.request());
      changes.add(Change.put(Family.REQUESTS, request, Window.record(sequence, header.count(), header.logTime())));
      changes.add(Change.put(Family.REQUESTS, Keys.age(header.logTime(), sequence), request));
    }
    for (Window.Expired expired : window.take(header.logTime())) {
      changes.add(Change.delete(Family.REQUESTS, expired.requestKey()));
      changes.add(Change.delete(Family.REQUESTS, expired.ageKey()));
      changes.add(Change.delete(Family.PAYLOADS, Keys.payload(expired.sequence(), PayloadType.REQUEST)));
    }
    byte[] leaf = TreeHash.leaf(bytes);
    byte[] root = StateRoot.next(state.root(), leaf, changes);
    return new Step(state.after(sequence, header.logTime(), root, state.keyRows() + keyRowsAdded(changes)), leaf,
        changes);
  }

  /** Updates usage. An entry that raises the feature level takes effect after this and counts all usage itself. */
  private void updateUsage() {
    Cluster cluster = state.cluster();
    if (cluster == null || cluster.featureLevel() < FeatureLevel.USE) {
      return;
    }
    Usage change = entry.event().usageChange(valueBytes(header), head(), sequence -> valueBytes(entry(sequence)));
    if (change.equals(Usage.NONE)) {
      return;
    }
    byte[] before = head(Subject.USE, Usage.stream(header.tenant()));
    put(Subject.USE, Usage.stream(header.tenant()),
        (before == null ? Usage.NONE : Usage.decode(before)).plus(change).encode());
    for (int scope : header.scopes()) {
      Blinded stream = Usage.stream(header.tenant(), scope);
      byte[] inside = head(Subject.USE, stream);
      // Ignore a scope number that the tenant never assigned.
      if (inside != null) {
        put(Subject.USE, stream, Usage.decode(inside).plus(change).encode());
      }
    }
  }

  private static int valueBytes(Header header) {
    return header.payload(PayloadType.VALUE).map(PayloadInfo::size).orElse(0);
  }

  @Override
  public void countUsage() {
    UsageCount.of(view, sequence -> valueBytes(entry(sequence)))
        .forEach((tenant, use) -> put(Subject.USE, Usage.stream(tenant), use.encode()));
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
    byte[] counted = counted(epoch(info.type()), info);
    Family family = info.type() == PayloadType.KEYS ? Family.KEYS : Family.PAYLOADS;
    return Change.put(family, Keys.payload(header.sequence(), info.type()), payload, counted);
  }

  private static byte[] counted(int epoch, PayloadInfo info) {
    return ByteBuffer.allocate(4 + PayloadInfo.COMMITMENT).putInt(epoch).put(info.commitment()).array();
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
  public byte[] root() {
    return state.root();
  }

  @Override
  public long keyRows() {
    return state.keyRows();
  }

  @Override
  public byte @Nullable [] head() {
    return view.get(Family.HEADS, headKey);
  }

  @Override
  public byte @Nullable [] head(Subject subject, Blinded stream) {
    return view.get(Family.HEADS, Keys.head(0, subject, stream));
  }

  @Override
  public void put(byte[] head) {
    put(header.kind().subject(), headKey, head);
  }

  @Override
  public void put(Subject subject, Blinded stream, byte[] head) {
    put(subject, Keys.head(0, subject, stream), head);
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
    changes.add(Change.delete(Family.PAYLOADS, Keys.payload(target, PayloadType.VALUE)));
  }

  @Override
  public void removeDescriptor(long target) {
    changes.add(Change.delete(Family.PAYLOADS, Keys.payload(target, PayloadType.DESCRIPTOR)));
  }

  @Override
  public void removeKeys(long target) {
    changes.add(Change.delete(Family.KEYS, Keys.payload(target, PayloadType.KEYS)));
  }

  @Override
  public void removePayloads(int tenant, long first, long last) {
    for (long sequence = first; sequence <= last; sequence++) {
      Header of = entry(sequence);
      if (of.tenant() == tenant) {
        for (PayloadInfo info : of.payloads()) {
          if (info.type() != PayloadType.KEYS) {
            changes.add(Change.delete(Family.PAYLOADS, Keys.payload(sequence, info.type())));
          }
        }
      }
    }
  }

  @Override
  public void replacePayload(PayloadKey payload, int epoch) {
    PayloadInfo info = entry(payload.sequence()).payload(payload.type()).orElseThrow();
    byte[] stored = replacements.hasNext() ? replacements.next() : REMOVED;
    changes.add(Change.put(Family.PAYLOADS, Keys.payload(payload.sequence(), payload.type()), stored,
        counted(epoch, info)));
  }

  @Override
  public void recordRemoval() {
    put(Subject.CLUSTER, Blinded.NONE,
        state.initialized().withRemoved(header.sequence()).encode());
  }

  @Override
  public void changePermissions(int number) {
    Tenant tenant = state.tenants().get(number);
    if (tenant == null) {
      throw new IllegalStateException("entry " + header.sequence() + " belongs to a tenant that does not exist");
    }
    // A tenant's record is stored under its blinded name, which is also in the entry that created it; the system tenant
    // has no name.
    Blinded name = number == 0 ? Blinded.NONE : entry(tenant.named()).stream();
    put(Subject.TENANT, name, tenant.withAuthorization(header.sequence()).encode());
  }

  @Override
  public void createSystemTenant() {
    put(Subject.TENANT, Blinded.NONE,
        Tenant.created(0, header.logTime(), header.keyEpoch(), FIRST_EPOCH, 0, header.sequence()).encode());
  }

  private Header entry(long sequence) {
    return EntryCodec.header(Objects.requireNonNull(view.get(Family.ENTRIES, Keys.entry(sequence)),
        "an entry that another entry depends on is missing"));
  }
}
