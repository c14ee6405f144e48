package io.spike.store;

import io.spike.store.crypto.SealedException;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.proposal.Mutation;
import io.spike.store.transit.TransitKey;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads a tenant's transit keys, and builds the mutations that change them. Each key is one metadata record. Record
 * names are blinded, so a further record lists the keys. Thread-safe; throws {@link SealedException} without the tenant's keys.
 */
public final class StoredTransitKeys {

  private final StoredMetadata metadata;

  private StoredTransitKeys(StoredMetadata metadata) {
    this.metadata = metadata;
  }

  /** Only the classes in {@code config/key-access.txt} may call this. Others use {@link TransitKeyCatalog}. */
  public static StoredTransitKeys of(EventStore store) {
    return new StoredTransitKeys(store.metadata());
  }

  /**
   * A key's record, as it was read. Closes the key.
   *
   * @param sequence the entry that holds it; 0 if it was never written
   * @param key null if there is no such key
   */
  public record Slot(String name, long sequence, @Nullable TransitKey key) implements AutoCloseable {

    /** Replaces the key, unless it has changed since. {@code next} must stay open until the write ends. */
    public Mutation replace(TransitKey next, String reason) {
      return write(Optional.of(next), reason);
    }

    private Mutation write(Optional<TransitKey> next, String reason) {
      return new StoredRecord<>(RecordKind.TRANSIT_KEY, name, sequence, Optional.empty()).replace(next, reason);
    }

    @Override
    public void close() {
      if (key != null) {
        key.close();
      }
    }
  }

  /** The list of a tenant's keys, as it was read. Its mutations are refused if it has changed since. */
  public record KeyList(long sequence, NavigableSet<String> names) {

    /** {@code key} must stay open until the write ends. */
    public List<Mutation> add(Slot slot, TransitKey key, String reason) {
      NavigableSet<String> next = new TreeSet<>(names);
      next.add(slot.name);
      return List.of(slot.replace(key, reason), write(next, "add " + slot.name));
    }

    public List<Mutation> remove(Slot slot) {
      NavigableSet<String> next = new TreeSet<>(names);
      next.remove(slot.name);
      return List.of(slot.write(Optional.empty(), "delete"), write(next, "remove " + slot.name));
    }

    private Mutation write(NavigableSet<String> next, String reason) {
      return new StoredRecord<>(RecordKind.TRANSIT_KEY_NAMES, "", sequence, Optional.of(names)).replace(next, reason);
    }
  }

  public Slot find(int tenant, String name) {
    StoredRecord<Optional<TransitKey>> stored = metadata.readAnyKind(tenant, RecordKind.TRANSIT_KEY, name,
        Long.MAX_VALUE);
    return new Slot(name, stored.sequence(), stored.value().flatMap(key -> key).orElse(null));
  }

  /** The encoded key in the entry at {@code sequence}, which the caller wipes. */
  public byte[] readContent(long sequence) {
    if (RecordKind.TRANSIT_KEY.keyOf(metadata.recordName(metadata.header(sequence))).isEmpty()) {
      throw new IllegalArgumentException("entry " + sequence + " does not hold a transit key");
    }
    return metadata.decrypt(sequence);
  }

  public KeyList list(int tenant) {
    StoredRecord<NavigableSet<String>> stored = metadata.read(tenant, RecordKind.TRANSIT_KEY_NAMES, "");
    return new KeyList(stored.sequence(), stored.value().orElseGet(TreeSet::new));
  }
}
