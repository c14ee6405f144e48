package io.spike.store.projection;

import io.spike.store.crypto.DecryptionException;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.metadata.IdBlockChange;
import io.spike.store.metadata.MetadataHead;
import io.spike.store.metadata.RecordKind;
import java.nio.BufferUnderflowException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** The blocks and unblocks of each SPIFFE ID, in memory because every request looks up its caller. Thread-safe. */
public final class IdBlockProjection extends SynchronousProjection {

  private static final int SYSTEM = 0;

  private final LogStore log;
  private final KeyRing keys;
  private final EntryDecryptor decryptor;
  private final Map<String, NavigableMap<Long, IdBlockChange>> changesById = new ConcurrentHashMap<>();

  IdBlockProjection(LogStore log, KeyRing keys, EntryDecryptor decryptor, SkippedEntries skipped) {
    super(skipped);
    this.log = log;
    this.keys = keys;
    this.decryptor = decryptor;
  }

  @Override
  public String name() {
    return "id-blocks";
  }

  /** The ID's latest change up to the entry at {@code upTo}, with its sequence. */
  public Optional<Map.Entry<Long, IdBlockChange>> find(String id, long upTo) {
    NavigableMap<Long, IdBlockChange> changes = changesById.get(id);
    return changes == null ? Optional.empty() : Optional.ofNullable(changes.floorEntry(upTo));
  }

  /** All IDs that were ever blocked, sorted. */
  public List<String> ids() {
    return changesById.keySet().stream().sorted().toList();
  }

  @Override
  void updateFrom(LogState now) {
    long sequence = stream().flatMap(name -> log.metadataHead(SYSTEM, name)).map(MetadataHead::decode).orElse(0L);
    while (sequence != 0) {
      Header header = log.requireEntry(sequence).header();
      try {
        add(header);
      } catch (DecryptionException e) {
        skip(header, e);
      }
      sequence = header.previousSequence();
    }
  }

  @Override
  void updateFrom(StoredEntry next) throws DecryptionException {
    Header header = next.header();
    if (header.kind() == EntryKind.PERMISSION_NOTE_WRITTEN && header.tenant() == SYSTEM
        && stream().equals(Optional.of(header.stream()))) {
      add(header);
    }
  }

  private Optional<BlindedName> stream() {
    return keys.of(SYSTEM).map(system -> system.blindPath(Subject.NOTE, RecordKind.ID_BLOCKS.name()));
  }

  private void add(Header header) throws DecryptionException {
    byte[] content = decryptor.value(header, log.payload(header.sequence(), PayloadType.VALUE)
        .orElseThrow(() -> new DecryptionException("the payload was removed")));
    try {
      IdBlockChange change = RecordKind.ID_BLOCKS.decode(content);
      changesById.computeIfAbsent(change.id(), _ -> new ConcurrentSkipListMap<>()).put(header.sequence(), change);
    } catch (IllegalArgumentException | BufferUnderflowException _) {
      throw new DecryptionException("the block is malformed");
    }
  }
}
