package io.spike.store.log;

import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.Use;
import io.spike.store.cluster.Cluster;
import io.spike.store.codec.EntryCodec;
import io.spike.store.crypto.Payload;
import io.spike.store.entry.Blinded;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Fold;
import io.spike.store.entry.Header;
import io.spike.store.entry.Part;
import io.spike.store.entry.PartInfo;
import io.spike.store.entry.PayloadKey;
import io.spike.store.entry.Subject;
import io.spike.store.merkle.TreeHash;
import io.spike.store.proposal.Proposal.EncryptedPart;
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
 * Folds one entry into the state. The result depends only on the entry and the preceding state, so the event log can be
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
  static Step evolve(LogState before, Entry entry, byte[] bytes, List<EncryptedPart> stored,
      List<byte[]> replacements, Transaction view, Window window) {
    return new Evolver(before, entry, replacements, view).step(bytes, stored, window);
  }

  private Step step(byte[] bytes, List<EncryptedPart> stored, Window window) {
    long sequence = header.sequence();
    for (PartInfo info : header.parts()) {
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
      changes.add(Change.delete(Family.PAYLOADS, Keys.part(expired.sequence(), Part.REQUEST)));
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
    Use change = entry.event().uses(valueBytes(header), head(), sequence -> valueBytes(entry(sequence)));
    if (change.equals(Use.NONE)) {
      return;
    }
    byte[] before = head(Subject.USE, Use.stream(header.tenant()));
    put(Subject.USE, Use.stream(header.tenant()),
        (before == null ? Use.NONE : Use.decode(before)).plus(change).encode());
    for (int scope : header.scopes()) {
      Blinded stream = Use.stream(header.tenant(), scope);
      byte[] inside = head(Subject.USE, stream);
      // Ignore a scope number that the tenant never assigned.
      if (inside != null) {
        put(Subject.USE, stream, Use.decode(inside).plus(change).encode());
      }
    }
  }

  private static int valueBytes(Header header) {
    return header.part(Part.VALUE).map(PartInfo::size).orElse(0);
  }

  @Override
  public void countUse() {
    UsageCount.of(view, sequence -> valueBytes(entry(sequence)))
        .forEach((tenant, use) -> put(Subject.USE, Use.stream(tenant), use.encode()));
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

  private Change payloadChange(PartInfo info, List<EncryptedPart> stored) {
    byte[] payload = REMOVED;
    for (EncryptedPart encrypted : stored) {
      payload = encrypted.info().part() == info.part() ? encrypted.stored() : payload;
    }
    byte[] counted = counted(epoch(info.part()), info);
    Family family = info.part() == Part.KEYS ? Family.KEYS : Family.PAYLOADS;
    return Change.put(family, Keys.part(header.sequence(), info.part()), payload, counted);
  }

  private static byte[] counted(int epoch, PartInfo info) {
    return ByteBuffer.allocate(4 + PartInfo.COMMITMENT).putInt(epoch).put(info.commitment()).array();
  }

  /** The key epoch that a payload was first stored under, which the payload itself also records while it exists. */
  private int epoch(Part type) {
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
    changes.add(Change.delete(Family.PAYLOADS, Keys.part(target, Part.VALUE)));
  }

  @Override
  public void removeDescriptor(long target) {
    changes.add(Change.delete(Family.PAYLOADS, Keys.part(target, Part.DESCRIPTOR)));
  }

  @Override
  public void removeKeys(long target) {
    changes.add(Change.delete(Family.KEYS, Keys.part(target, Part.KEYS)));
  }

  @Override
  public void removePayloads(int tenant, long first, long last) {
    for (long sequence = first; sequence <= last; sequence++) {
      Header of = entry(sequence);
      if (of.tenant() == tenant) {
        for (PartInfo info : of.parts()) {
          if (info.part() != Part.KEYS) {
            changes.add(Change.delete(Family.PAYLOADS, Keys.part(sequence, info.part())));
          }
        }
      }
    }
  }

  @Override
  public void renew(PayloadKey payload, int epoch) {
    PartInfo info = entry(payload.sequence()).part(payload.part()).orElseThrow();
    byte[] stored = replacements.hasNext() ? replacements.next() : REMOVED;
    changes.add(Change.put(Family.PAYLOADS, Keys.part(payload.sequence(), payload.part()), stored,
        counted(epoch, info)));
  }

  @Override
  public void noteRemoval() {
    put(Subject.CLUSTER, Blinded.NONE,
        state.initialized().withRemoved(header.sequence()).encode());
  }

  @Override
  public void changeRights(int number) {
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
