package io.spike.store;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.crypto.SealedException;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.proposal.Mutation;
import io.spike.store.proto.TransitKeyList;
import io.spike.store.transit.TransitAction;
import io.spike.store.transit.TransitKey;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a tenant's transit keys, and builds the mutations that change them. Each key is one metadata record. Record
 * names are blinded, so a further record lists the keys. Thread-safe; throws {@link SealedException} without the tenant's keys.
 */
public final class StoredTransitKeys {

  private static final String LIST_RECORD = TransitAction.LIST.path("");

  private final StoredMetadata metadata;

  public StoredTransitKeys(StoredMetadata metadata) {
    this.metadata = metadata;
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
      return write(next.encoded(), reason);
    }

    private Mutation write(byte[] content, String reason) {
      return Mutation.withReason(reason, TransitAction.MANAGE.path(name), new MetadataCommand.WriteMetadata(sequence),
          content);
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
      return List.of(slot.write(new byte[0], "delete"), write(next, "remove " + slot.name));
    }

    private Mutation write(NavigableSet<String> next, String reason) {
      return Mutation.withReason(reason, LIST_RECORD, new MetadataCommand.WriteMetadata(sequence),
          TransitKeyList.newBuilder().addAllNames(next).build().toByteArray());
    }
  }

  public Slot find(int tenant, String name) {
    return metadata.find(tenant, TransitAction.MANAGE.path(name))
        .map(stored -> new Slot(name, stored.sequence(),
            stored.content().length == 0 ? null : TransitKey.decode(stored.content())))
        .orElseGet(() -> new Slot(name, 0, null));
  }

  /** The full path of every action on the tenant's keys. */
  public Stream<String> actionPaths(int tenant, String tenantName) {
    return list(tenant).names().stream()
        .flatMap(key -> Stream.of(TransitAction.values()).map(action -> action.fullPath(tenantName, key))).distinct();
  }

  public KeyList list(int tenant) {
    Optional<StoredMetadata.VersionedRecord> stored = metadata.find(tenant, LIST_RECORD);
    try {
      return stored.isEmpty()
          ? new KeyList(0, new TreeSet<>())
          : new KeyList(stored.get().sequence(),
              new TreeSet<>(TransitKeyList.parseFrom(stored.get().content()).getNamesList()));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the list of transit keys is malformed", e);
    }
  }
}
