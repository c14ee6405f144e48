package io.spike.store.log;

import io.spike.store.audit.AccessRecordProgress;
import io.spike.store.audit.RetentionState;
import io.spike.store.checkpoint.CheckpointState;
import io.spike.store.checkpoint.StateRootHead;
import io.spike.store.codec.EntryCodec;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Entry;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.entry.Usage;
import io.spike.store.issuer.IssuerHead;
import io.spike.store.merkle.MerkleTree;
import io.spike.store.node.NodeErasure;
import io.spike.store.policy.Policy;
import io.spike.store.proposal.Outcome;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.ForwardCursor;
import io.spike.store.rocks.RowKeys;
import io.spike.store.scope.ScopeHead;
import io.spike.store.secret.Secret;
import io.spike.store.segment.SegmentCatalog;
import io.spike.store.segment.StorageState;
import io.spike.store.segment.TiledNodes;
import io.spike.store.tenant.Tenant;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The read side of {@link LogStore}: log entries, their encrypted payloads, and the heads (stored current state) of
 * secrets, policies and tenants. A {@code stream} parameter is the keyed hash of an object's name. Needs no key.
 * Thread-safe.
 */
public abstract class LogReads {

  final GuardedDatabase rows;

  LogReads(GuardedDatabase rows) {
    this.rows = rows;
  }

  /** The entry at {@code sequence}; empty beyond the end of the log, and if it was packed into a segment. */
  public Optional<Entry> entry(long sequence) {
    return entryBytes(sequence).map(EntryCodec::decode);
  }

  /** The entry at {@code sequence}; throws {@link IllegalStateException} if the log does not hold it. */
  public Entry requireEntry(long sequence) {
    return entry(sequence)
        .orElseThrow(() -> new IllegalStateException("entry " + sequence + " is missing from the log"));
  }

  /** The outcome of a request; empty if it wrote nothing, or the log no longer remembers it. */
  public Optional<Outcome.Accepted> outcomeOf(int tenant, BlindedName actor, BlindedName request) {
    return Optional.ofNullable(rows.get(Family.REQUESTS, RowKeys.request(tenant, actor, request)))
        .map(record -> DeduplicationWindow.decodeOutcome(record, rows));
  }

  /** The bytes of the entry at {@code sequence}, as they are hashed. */
  public Optional<byte[]> entryBytes(long sequence) {
    return Optional.ofNullable(rows.get(Family.ENTRIES, RowKeys.entry(sequence)));
  }

  /**
   * Up to {@code max} entries from {@code first} to {@code last} in order, without those that were packed; payloads are
   * read lazily.
   *
   * @param last a sequence that the log has reached
   */
  public List<StoredEntry> readEntries(long first, long last, int max) {
    return entryBytes(first, last, max).stream()
        .<StoredEntry>map(bytes -> new LazyEntry(this, EntryCodec.decode(bytes))).toList();
  }

  /** Throws {@link IllegalStateException} for a gap that packing does not explain. */
  List<byte[]> entryBytes(long first, long last, int max) {
    List<byte[]> entries = rows.entries(first, last, max);
    long end = entries.size() < max ? last : EntryCodec.header(entries.getLast()).sequence();
    if (entries.size() <= end - first) {
      long expected = Math.max(first, storage().packedUpTo() + 1);
      for (byte[] entry : entries) {
        expected += EntryCodec.header(entry).sequence() == expected ? 1 : 0;
      }
      if (expected <= end) {
        throw new IllegalStateException("entry " + expected + " is missing from the log");
      }
    }
    return entries;
  }

  /** The entry at a sequence that the log has reached or, if it was packed, the next one that was not. */
  public Entry entryAtOrAfter(long sequence) {
    return EntryCodec.decode(bytesAtOrAfter(sequence));
  }

  byte[] bytesAtOrAfter(long sequence) {
    return entryBytes(sequence).orElseGet(() -> entryBytes(sequence, Long.MAX_VALUE, 1).getFirst());
  }

  /** An entry's log time; for a packed entry an upper bound, at most the end of its segment. */
  public long latestTimeOf(long sequence) {
    return entryBytes(sequence).map(EntryCodec::logTime).orElseGet(() -> Math
        .min(EntryCodec.logTime(bytesAtOrAfter(sequence)), segments().tile(sequence).orElseThrow().time()));
  }

  /** The cluster epoch of a sequence that the log has reached, packed or not. */
  public long clusterEpochOf(long sequence) {
    Header next = EntryCodec.header(bytesAtOrAfter(sequence));
    return next.clusterEpoch() - (next.sequence() > sequence && next.kind() == EntryKind.EPOCH_STARTED ? 1 : 0);
  }

  /**
   * Whether a restore left out the content that this metadata entry replaces. The erasure that it kept in force was
   * among the entries that it discarded.
   */
  public boolean replacesRecordErasedByRestore(Header replacement) {
    return !replacement.isTemporary() && entry(replacement.previousSequence()).map(Entry::header)
        .filter(previous -> !previous.isTemporary() && previous.clusterEpoch() < replacement.clusterEpoch()
            && !hasPayload(previous.sequence(), PayloadType.VALUE))
        .isPresent();
  }

  private record LazyEntry(LogReads log, Entry entry) implements StoredEntry {
    @Override
    public Optional<byte[]> storedPayload(PayloadType type) {
      return log.payload(header().sequence(), type);
    }
  }

  /** One stored payload; empty if it was removed or never existed. */
  public Optional<byte[]> payload(long sequence, PayloadType type) {
    return Optional
        .ofNullable(
            rows.get(type == PayloadType.KEYS ? Family.KEYS : Family.PAYLOADS, RowKeys.payload(sequence, type)));
  }

  /**
   * An entry's header and its encrypted value.
   *
   * @param ciphertext not copied
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record StoredValue(Header header, byte[] ciphertext) {}

  /** The value of the entry at {@code sequence}, which stays in memory for later requests; empty if it was removed. */
  public Optional<StoredValue> cachedValue(long sequence) {
    byte[] entry = rows.getCached(Family.ENTRIES, RowKeys.entry(sequence));
    if (entry == null) {
      throw new IllegalStateException("entry " + sequence + " is missing from the log");
    }
    return Optional.ofNullable(rows.getCached(Family.PAYLOADS, RowKeys.payload(sequence, PayloadType.VALUE)))
        .map(ciphertext -> new StoredValue(EntryCodec.header(entry), ciphertext));
  }

  /** The values that the first {@code entries} of the requested entries still have. */
  public record ValueBatch(int entries, List<StoredValue> values) {}

  /** Reads by ascending {@code sequences} until it has {@code maxBytes}. Leaves the caches to requests. */
  public ValueBatch readValues(long[] sequences, int maxBytes) {
    return rows.read(database -> {
      List<StoredValue> values = new ArrayList<>();
      int count = 0;
      try (ForwardCursor entries = database.cursor(Family.ENTRIES);
          ForwardCursor payloads = database.cursor(Family.PAYLOADS)) {
        for (long bytes = 0; count < sequences.length && bytes < maxBytes; count++) {
          Header header = requireHeader(entries, sequences[count]);
          byte[] ciphertext = payloads.get(RowKeys.payload(sequences[count], PayloadType.VALUE));
          if (ciphertext != null) {
            values.add(new StoredValue(header, ciphertext));
            bytes += ciphertext.length;
          }
        }
      }
      return new ValueBatch(count, values);
    });
  }

  private static Header requireHeader(ForwardCursor entries, long sequence) {
    byte[] entry = entries.get(RowKeys.entry(sequence));
    if (entry == null) {
      throw new IllegalStateException("entry " + sequence + " is missing from the log");
    }
    return EntryCodec.header(entry);
  }

  /** Wipes the rows that are kept in memory for requests. */
  public void clearCache() {
    rows.cache().clear();
  }

  /** The approximate size of those rows. */
  public long cachedBytes() {
    return rows.cache().bytes();
  }

  /** The Merkle tree over all entries of {@link LogStore#state()}; entry n is leaf n - 1. Usable while the log grows. */
  public MerkleTree tree() {
    return new MerkleTree(new TiledNodes(rows));
  }

  /** The settings and progress of log compaction. */
  public StorageState storage() {
    return segments().state();
  }

  public SegmentCatalog segments() {
    return new SegmentCatalog(rows);
  }

  /** The head of the log's own stream, with the newest checkpoint. */
  public CheckpointState checkpointState() {
    byte[] head = rows.get(Family.HEADS, RowKeys.head(0, Subject.LOG, BlindedName.NONE));
    return head == null ? CheckpointState.EMPTY : CheckpointState.decode(head);
  }

  /** Whether a payload is still stored. */
  public boolean hasPayload(long sequence, PayloadType type) {
    return rows.has(type == PayloadType.KEYS ? Family.KEYS : Family.PAYLOADS, RowKeys.payload(sequence, type));
  }

  public Optional<Secret> secret(int tenant, BlindedName stream) {
    return Optional.ofNullable(rows.getCached(Family.HEADS, RowKeys.head(tenant, Subject.SECRET, stream)))
        .map(Secret::decode);
  }

  /** A visitor of entries and their descriptors. */
  @FunctionalInterface
  public interface DescriptorVisitor {
    /** Visits one entry and its stored descriptor, which is null if it was removed. */
    void visit(Header header, byte @Nullable [] descriptor);
  }

  /** Visits existing entries by ascending {@code sequences}. This blocks closing the store, so keep it short. */
  public void visitDescriptors(long[] sequences, DescriptorVisitor each) {
    rows.read(database -> {
      try (ForwardCursor entries = database.cursor(Family.ENTRIES);
          ForwardCursor payloads = database.cursor(Family.PAYLOADS)) {
        for (long sequence : sequences) {
          each.visit(requireHeader(entries, sequence), payloads.get(RowKeys.payload(sequence, PayloadType.DESCRIPTOR)));
        }
      }
      return true;
    });
  }

  /** Number of partitions into which {@link #forEachFirstEntry} splits a tenant's secrets. */
  public static final int PARTITIONS = 4;

  /**
   * Scans the heads in one partition of a tenant's secrets; partitions are about equal in size.
   *
   * @param partition from 0, below {@link #PARTITIONS}
   * @param each receives {@link Secret#firstSequence}
   */
  public void forEachFirstEntry(int tenant, int partition, LongConsumer each) {
    forEachSecretHead(tenant, partition, head -> each.accept(Secret.firstSequence(head)));
  }

  /** The same with whole heads. This blocks closing the store, so keep it short. */
  public void forEachSecret(int tenant, int partition, Consumer<Secret> each) {
    forEachSecretHead(tenant, partition, head -> each.accept(Secret.decode(head)));
  }

  private void forEachSecretHead(int tenant, int partition, Consumer<byte[]> each) {
    byte[] prefix = RowKeys.headPrefix(tenant, Subject.SECRET);
    byte[] from = Arrays.copyOf(prefix, prefix.length + 1);
    // Blinded names are evenly spread.
    from[prefix.length] = (byte) (partition * 256 / PARTITIONS);
    rows.scan(Family.HEADS, prefix, from, (key, value) -> {
      boolean inPartition = Byte.toUnsignedInt(key[prefix.length]) * PARTITIONS / 256 == partition;
      if (inPartition) {
        each.accept(value);
      }
      return inPartition;
    });
  }

  /** The stored head of a metadata record by its blinded name; empty if it was never written. */
  public Optional<byte[]> metadataHead(int tenant, BlindedName stream) {
    return Optional.ofNullable(rows.getCached(Family.HEADS, RowKeys.head(tenant, Subject.NOTE, stream)));
  }

  /** Scans the blinded names of all of a tenant's metadata records. */
  public void forEachMetadataRecord(int tenant, Consumer<BlindedName> each) {
    byte[] prefix = RowKeys.headPrefix(tenant, Subject.NOTE);
    rows.scan(Family.HEADS, prefix, prefix, (key, _) -> {
      ByteBuffer name = ByteBuffer.wrap(key, prefix.length, BlindedName.BYTES);
      each.accept(new BlindedName(name.getLong(), name.getLong()));
      return true;
    });
  }

  /** The head of a tenant by its blinded name, which may be newer than {@link LogStore#state()}. */
  public Optional<Tenant> tenant(BlindedName stream) {
    return Optional.ofNullable(rows.get(Family.HEADS, RowKeys.head(0, Subject.TENANT, stream))).map(Tenant::decode);
  }

  /** Whether a tenant has or once had a metadata record. */
  public boolean hasMetadataRecords(int tenant) {
    byte[] prefix = RowKeys.headPrefix(tenant, Subject.NOTE);
    boolean[] found = {false};
    rows.scan(Family.HEADS, prefix, prefix, (_, _) -> {
      found[0] = true;
      return false;
    });
    return found[0];
  }

  /** The head of an issuer by its blinded name. */
  public IssuerHead issuer(int tenant, BlindedName stream) {
    return IssuerHead.decode(rows.get(Family.HEADS, RowKeys.head(tenant, Subject.ISSUER, stream)));
  }

  /** The heads of all issuers that a tenant has or once had. */
  public List<IssuerHead> issuers(int tenant) {
    byte[] prefix = RowKeys.headPrefix(tenant, Subject.ISSUER);
    List<IssuerHead> heads = new ArrayList<>();
    rows.scan(Family.HEADS, prefix, prefix, (_, head) -> heads.add(IssuerHead.decode(head)));
    return heads;
  }

  /** Whether a secret has a version with a value, deleted or not: then {@link #usage} counts it. */
  public boolean hasValue(int tenant, BlindedName stream) {
    return secret(tenant, stream).filter(secret -> secret.versions().stream().anyMatch(Secret.Version::hasValue))
        .isPresent();
  }

  /** A tenant's usage; zero until the log reaches the feature level that tracks usage. */
  public Usage usage(int tenant) {
    return usage(tenant, 0);
  }

  /** A scope's usage; complete once its existing secrets have been counted. */
  public Usage usage(int tenant, int scope) {
    byte[] head = rows.get(Family.HEADS, RowKeys.head(0, Subject.USE, Usage.stream(tenant, scope)));
    return head == null ? Usage.NONE : Usage.decode(head);
  }

  /** The head of a scope by its number; empty if the tenant has no such scope. */
  public Optional<ScopeHead> scope(int tenant, int scope) {
    return Optional.ofNullable(rows.get(Family.HEADS, RowKeys.head(tenant, Subject.SCOPE, ScopeHead.stream(scope))))
        .map(ScopeHead::decode);
  }

  /** The head of a policy by its blinded name; empty when it was never written. */
  public Optional<Policy> policy(int tenant, BlindedName stream) {
    return Optional.ofNullable(rows.get(Family.HEADS, RowKeys.head(tenant, Subject.POLICY, stream)))
        .map(Policy::decode);
  }

  /** Scans the heads of all of a tenant's policies, including inactive ones. */
  public void forEachPolicy(int tenant, Consumer<Policy> each) {
    byte[] prefix = RowKeys.headPrefix(tenant, Subject.POLICY);
    rows.scan(Family.HEADS, prefix, prefix, (_, value) -> {
      each.accept(Policy.decode(value));
      return true;
    });
  }

  /** How far the log has a node's access records for a tenant. */
  public AccessRecordProgress accessRecordProgress(int tenant, String node) {
    byte[] head = rows.get(Family.HEADS, RowKeys.head(tenant, Subject.AUDIT, NodeErasure.stream(node)));
    return AccessRecordProgress.decodeOrEmpty(head);
  }

  /** The retention of a tenant's access and denial records. */
  public RetentionState retention(int tenant) {
    return RetentionState
        .decodeOrEmpty(rows.get(Family.HEADS, RowKeys.head(tenant, Subject.AUDIT, RetentionState.STREAM)));
  }

  /**
   * For each node, the sequence up to which its files are known to be purged of removed data. Omits nodes that never
   * reported.
   */
  public Map<String, Long> purgedSequenceByNode() {
    Map<String, Long> purgedSequences = new HashMap<>();
    byte[] prefix = RowKeys.headPrefix(0, Subject.NODE);
    rows.scan(Family.HEADS, prefix, prefix, (_, value) -> {
      NodeErasure node = NodeErasure.decode(value);
      purgedSequences.put(node.node(), node.purgedUpTo());
      return true;
    });
    return purgedSequences;
  }

  public StateRootHead stateRootHead() {
    byte[] head = rows.get(Family.HEADS, RowKeys.head(0, Subject.LOG, StateRootHead.STREAM));
    return head == null ? StateRootHead.EMPTY : StateRootHead.decode(head);
  }

  /** A visitor of the stored keys payloads, in entry order. */
  @FunctionalInterface
  public interface KeyRowVisitor {
    /** Visits the keys payload of the entry at {@code sequence}; returns false to stop. */
    boolean visit(long sequence, byte[] stored);
  }

  /** Scans a consistent snapshot of all stored keys payloads. */
  public void scanWrappedKeys(KeyRowVisitor each) {
    rows.scan(Family.KEYS, new byte[0], new byte[0], (key, value) -> each.visit(ByteBuffer.wrap(key).getLong(), value));
  }
}
