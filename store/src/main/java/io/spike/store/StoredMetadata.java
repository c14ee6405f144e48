package io.spike.store;

import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.log.LogStore;
import io.spike.store.metadata.HolderRegistration;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.MetadataHead;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.projection.UnsealedState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads metadata records: named, encrypted documents in the log of a {@link RecordKind}.
 * Transit keys are such records too, but only {@link StoredTransitKeys} returns them. Thread-safe; throws {@link SealedException} while sealed.
 */
public final class StoredMetadata {

  private static final int SYSTEM = 0;

  private final LogStore log;
  private final SealManager sealManager;

  /** A metadata record as it was written, with the sequence of the entry that holds it. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record VersionedRecord(long sequence, byte[] content) {}

  StoredMetadata(LogStore log, SealManager sealManager) {
    this.log = log;
    this.sealManager = sealManager;
  }

  /** Sequence of the entry that holds the named record; 0 if it was never written. */
  public long sequence(int tenant, String name) {
    return log
        .metadataHead(tenant,
            SealManager.requireKeys(sealManager.requireUnsealed(), tenant).blindPath(Subject.NOTE, name))
        .map(MetadataHead::decode)
        .orElse(0L);
  }

  /** The same as of the entry at {@code upTo}. */
  public long sequence(int tenant, String name, long upTo) {
    long sequence = sequence(tenant, name);
    while (sequence > upTo) {
      sequence = log.requireEntry(sequence).header().previousSequence();
    }
    return sequence;
  }

  /** The paths inside a tenant that begin with {@code prefix} and have or once had metadata, in order. */
  public List<String> paths(int tenant, String prefix) {
    List<String> paths = sealManager.requireUnsealed().metadata().paths(tenant, prefix);
    // Throws if the tenant was sealed meanwhile, in which case the list may be incomplete.
    SealManager.requireKeys(sealManager.requireUnsealed(), tenant);
    return paths;
  }

  /** The first of a tenant's {@link #paths} that sorts after this one. Does not scan the others. */
  public Optional<String> pathAfter(int tenant, String path) {
    Optional<String> next = sealManager.requireUnsealed().metadata().pathAfter(tenant, path);
    SealManager.requireKeys(sealManager.requireUnsealed(), tenant);
    return next;
  }

  /**
   * The text of the metadata record, or of the tenant's description, in the entry at {@code sequence}.
   *
   * @throws IllegalArgumentException if the entry holds something else, such as a secret or a transit key
   */
  public byte[] readContent(long sequence) {
    Header header = header(sequence);
    if (header.kind().subject() != Subject.TENANT) {
      refuseTransitKey(recordName(header));
    }
    return decrypt(sequence);
  }

  /** Decodes an entry that the caller knows to hold a secret's metadata. Spares listings the decryption of its name. */
  public MetadataFields readSecretMetadata(long sequence) {
    return RecordKind.SECRET_METADATA.decode(decrypt(sequence));
  }

  private static void refuseTransitKey(String name) {
    if (RecordKind.TRANSIT_KEY.keyOf(name).isPresent()) {
      throw new IllegalArgumentException("a transit key can be read only through StoredTransitKeys");
    }
  }

  Header header(long sequence) {
    return log.entry(sequence).orElseThrow(() -> removed(sequence)).header();
  }

  String recordName(Header header) {
    long sequence = header.sequence();
    if (header.kind().subject() != Subject.NOTE) {
      throw new IllegalArgumentException("entry " + sequence + " is not a metadata record");
    }
    try {
      return sealManager.requireUnsealed().decryptor().descriptorWithSalt(header,
          log.payload(sequence, PayloadType.DESCRIPTOR).orElseThrow(() -> removed(sequence))).path();
    } catch (DecryptionException e) {
      throw new IllegalStateException("cannot decrypt the metadata in entry " + sequence + ": " + e.getMessage(), e);
    }
  }

  /** Decrypts the content of any entry, so the caller must know what the entry holds. */
  byte[] decrypt(long sequence) {
    return findContent(sequence).orElseThrow(() -> removed(sequence));
  }

  private static IllegalStateException removed(long sequence) {
    return new IllegalStateException("cannot decrypt the metadata in entry " + sequence + ": the payload was removed");
  }

  private Optional<byte[]> findContent(long sequence) {
    UnsealedState unsealedState = sealManager.requireUnsealed();
    Optional<Entry> entry = log.entry(sequence);
    Optional<byte[]> stored = log.payload(sequence, PayloadType.VALUE);
    try {
      return entry.isEmpty() || stored.isEmpty()
          ? Optional.empty()
          : Optional.of(unsealedState.decryptor().value(entry.get().header(), stored.get()));
    } catch (DecryptionException e) {
      throw new IllegalStateException("cannot decrypt the metadata in entry " + sequence + ": " + e.getMessage(), e);
    }
  }

  /** The named record; empty if it was never written. */
  public Optional<VersionedRecord> find(int tenant, String name) {
    refuseTransitKey(name);
    long sequence = sequence(tenant, name);
    return sequence == 0 ? Optional.empty() : Optional.of(new VersionedRecord(sequence, decrypt(sequence)));
  }

  /** The current record with this key, decoded. */
  public <T> StoredRecord<T> read(int tenant, RecordKind<T> kind, String key) {
    return read(tenant, kind, key, Long.MAX_VALUE);
  }

  /** The same as of the entry at {@code upTo}, which only the kinds that are kept permanently support. */
  public <T> StoredRecord<T> read(int tenant, RecordKind<T> kind, String key, long upTo) {
    refuseTransitKey(kind.name(key));
    return readAnyKind(tenant, kind, key, upTo);
  }

  <T> StoredRecord<T> readAnyKind(int tenant, RecordKind<T> kind, String key, long upTo) {
    long sequence = sequence(tenant, kind.name(key), upTo);
    if (sequence == 0) {
      return new StoredRecord<>(kind, key, 0, Optional.empty());
    }
    if (!kind.retention().allowsTemporaryEntries()) {
      return new StoredRecord<>(kind, key, sequence, Optional.of(kind.decode(decrypt(sequence))));
    }
    // The content is gone if it has just been replaced and removed, or if a restore went back to such an entry.
    Optional<T> value = findContent(sequence).map(kind::decode);
    return value.isEmpty() && sequence(tenant, kind.name(key), upTo) != sequence
        ? readAnyKind(tenant, kind, key, upTo)
        : new StoredRecord<>(kind, key, sequence, value);
  }

  /** The holders of recovery shards, for {@link HolderRegistration#of}. */
  public StoredRecord<HolderRegistration> holders() {
    return read(SYSTEM, RecordKind.SHARD_HOLDERS, "");
  }

  /** Whether holders receive new root keys, so that nobody needs to export shards. False while sealed. */
  public boolean hasReadyHolders() {
    try {
      return HolderRegistration.of(holders()).canReceiveNewKey(log.state().requireCluster())
          && !log.origin().isRehearsal();
    } catch (SealedException _) {
      return false;
    }
  }

  /** The entries of a permanent record after the one at {@code after}, oldest first. */
  public List<Long> entries(int tenant, String name, long after) {
    List<Long> entries = new ArrayList<>();
    for (long at = sequence(tenant, name); at > after; at = log.requireEntry(at).header().previousSequence()) {
      entries.add(at);
    }
    return entries.reversed();
  }

  /** The entries of any record, newest first, up to one that compaction has removed. */
  public Stream<Header> recentEntries(int tenant, String name) {
    return Stream
        .iterate(log.entry(sequence(tenant, name)), Optional::isPresent,
            entry -> log.entry(entry.orElseThrow().header().previousSequence()))
        .map(entry -> entry.orElseThrow().header());
  }

  /** The entry after {@code after} in which this request wrote the named record, unless it has been removed. */
  public Optional<Header> findWrite(int tenant, String name, long after, String requestId) {
    BlindedName request = SealManager.requireKeys(sealManager.requireUnsealed(), tenant).blindRequestId(requestId);
    return recentEntries(tenant, name).takeWhile(header -> header.sequence() > after)
        .filter(header -> header.request().equals(request)).findFirst();
  }
}
