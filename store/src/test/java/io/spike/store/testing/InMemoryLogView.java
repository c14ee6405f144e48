package io.spike.store.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.audit.StorageSettings;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.cluster.Rotation;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Event;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadKey;
import io.spike.store.entry.Subject;
import io.spike.store.merkle.MerkleTree;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Refusal;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.rocks.Rows;
import io.spike.store.segment.SegmentCatalog;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The input of a decider. A test sets it directly, to reach limits and states that take a real log long to reach. */
public final class InMemoryLogView implements LogView {

  /** The wrapped keys that each entry added. */
  public final Map<Long, List<WrappedKey>> keysByEntry = new HashMap<>();
  public List<WrappedKey> proposedKeys = List.of();
  /** The head of the command's stream. */
  public byte @Nullable [] head;
  public int tenant;
  public int proposerRootEpoch = 1;
  public long time = StoreFixture.START;

  private final NavigableMap<Long, Entry> entries = new TreeMap<>();
  private final Map<Family, NavigableMap<byte[], byte[]>> rows = new EnumMap<>(Family.class);

  public InMemoryLogView() {
    setCluster(FeatureLevel.NEWEST, null, new byte[32]);
  }

  public void setCluster(int featureLevel, @Nullable Rotation rotation, byte[] logPublicKey) {
    putHead(Subject.CLUSTER, BlindedName.NONE, new Cluster(new byte[16], root(), rotation, true, featureLevel, 1, 1,
        logPublicKey, new byte[32], 1, 0, false, 0, List.of(), 0).encode());
  }

  public void setFeatureLevel(int level) {
    setCluster(level, null, new byte[32]);
  }

  public void startRootRotation() {
    setCluster(FeatureLevel.NEWEST, new Rotation(root(), true, 0, true), new byte[32]);
  }

  private static RootEpoch root() {
    return new RootEpoch(1, 1, 1, new byte[32], List.of(new byte[32]), 10);
  }

  public void enableCompaction() {
    putHead(Subject.LOG, StorageSettings.STREAM, new StorageSettings(true, 0, false).encode());
  }

  public void putHead(Subject subject, BlindedName stream, byte[] value) {
    put(Family.HEADS, RowKeys.head(0, subject, stream), value);
  }

  public void put(Family family, byte[] key, byte[] value) {
    family(family).put(key, value);
  }

  public void append(int count, Event event) {
    for (int i = 0; i < count; i++) {
      append(event, 0, 0);
    }
  }

  /** Appends an entry of the system tenant at the current time. */
  public Header append(Event event, long previousSequence, long deletionTime, PayloadInfo... payloads) {
    Header header = new Header(1, sequence() + 1, previousSequence, 0, event.kind(), stream(), BlindedName.NONE,
        BlindedName.NONE, 0, 1, time, time, time, 0, 0, 1, 1, 0, 0, deletionTime, List.of(), List.of(payloads));
    entries.put(header.sequence(), new Entry(header, event));
    // Deciders only copy the stored form of an entry, so its key can stand in for it.
    put(Family.ENTRIES, RowKeys.entry(sequence()), RowKeys.entry(sequence()));
    return header;
  }

  public Decision.Accepted assertAccepts(Command command) {
    Decision decision = command.decide(this);
    assertThat(decision).isInstanceOf(Decision.Accepted.class);
    return (Decision.Accepted) decision;
  }

  public void assertRefuses(Command command, Refusal reason) {
    assertThat(command.decide(this)).isEqualTo(Decision.refuse(reason));
  }

  @Override
  public int tenant() {
    return tenant;
  }

  @Override
  public int rootEpoch() {
    return proposerRootEpoch;
  }

  @Override
  public BlindedName stream() {
    return BlindedName.NONE;
  }

  @Override
  public List<WrappedKey> keys() {
    return proposedKeys;
  }

  @Override
  public Optional<List<WrappedKey>> keys(long entry) {
    return Optional.ofNullable(keysByEntry.get(entry));
  }

  @Override
  public byte @Nullable [] head() {
    return head;
  }

  @Override
  public byte @Nullable [] head(Subject subject, BlindedName stream) {
    return rows().get(Family.HEADS, RowKeys.head(0, subject, stream));
  }

  @Override
  public long sequence() {
    return entries.size();
  }

  @Override
  public byte[] stateRoot() {
    return new byte[32];
  }

  @Override
  public long logTime() {
    return time;
  }

  @Override
  public Optional<Entry> entry(long sequence) {
    return Optional.ofNullable(entries.get(sequence));
  }

  @Override
  public List<Entry> entries(long first, long last, int max) {
    return entries.subMap(first, last + 1).values().stream().limit(max).toList();
  }

  @Override
  public Optional<byte[]> payload(PayloadKey payload) {
    return Optional.ofNullable(rows().get(Family.PAYLOADS, RowKeys.payload(payload.sequence(), payload.type())));
  }

  @Override
  public MerkleTree tree() {
    return new MerkleTree((_, _) -> new byte[32]);
  }

  @Override
  public int newestLevel() {
    return FeatureLevel.NEWEST;
  }

  /** Every entry counts as the end of a packed range. */
  @Override
  public OptionalLong packedRangeEndTime(long sequence) {
    return entry(sequence).stream().mapToLong(entry -> entry.header().logTime()).findFirst();
  }

  @Override
  public OptionalInt keyEpoch(int tenant) {
    return OptionalInt.of(1);
  }

  @Override
  public boolean isCompactionEnabled() {
    return StorageSettings.of(this::head).enabled();
  }

  @Override
  public boolean hasCompactedDataUnder(int tenant, int keyEpoch) {
    return new SegmentCatalog(rows()).hasDataUnder(tenant, keyEpoch);
  }

  @Override
  public Rows rows() {
    return new Rows() {
      @Override
      public byte @Nullable [] get(Family family, byte[] key) {
        return family(family).get(key);
      }

      @Override
      public void scan(Family family, byte[] prefix, byte[] from, Database.RowVisitor visitor) {
        for (Map.Entry<byte[], byte[]> row : family(family).tailMap(from).entrySet()) {
          if (!Arrays.equals(Arrays.copyOf(row.getKey(), prefix.length), prefix)
              || !visitor.visit(row.getKey(), row.getValue())) {
            return;
          }
        }
      }
    };
  }

  private NavigableMap<byte[], byte[]> family(Family family) {
    return rows.computeIfAbsent(family, _ -> new TreeMap<>(Arrays::compareUnsigned));
  }
}
