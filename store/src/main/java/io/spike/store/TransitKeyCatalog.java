package io.spike.store;

import io.spike.store.crypto.SealedException;
import io.spike.store.metadata.RecordKind;
import io.spike.store.transit.TransitAction;
import io.spike.store.transit.TransitKey;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes transit keys without their material. Thread-safe; throws {@link SealedException} without the tenant's keys. */
public final class TransitKeyCatalog {

  private final StoredTransitKeys keys;

  /**
   * A key's versions and settings.
   *
   * @param latestCreated when the latest version was created, in nanoseconds since the epoch
   */
  public record Summary(int firstVersion, int latestVersion, long latestCreated, boolean isLatestImported,
      int lastImportedVersion, boolean isDerived, TransitKey.Settings settings) {}

  TransitKeyCatalog(StoredTransitKeys keys) {
    this.keys = keys;
  }

  public NavigableSet<String> names(int tenant) {
    return keys.list(tenant).names();
  }

  /** The full path of every action on the tenant's keys. */
  public Stream<String> actionPaths(int tenant, String tenantName) {
    return names(tenant).stream()
        .flatMap(key -> Stream.of(TransitAction.values()).map(action -> action.fullPath(tenantName, key))).distinct();
  }

  public Optional<Summary> find(int tenant, String name) {
    return Optional.ofNullable(keys.find(tenant, name).key()).map(TransitKeyCatalog::summarizeAndClose);
  }

  /** The key that the entry at {@code sequence} wrote; empty if that entry deleted it. */
  public Optional<Summary> findAt(long sequence) {
    return RecordKind.TRANSIT_KEY.decode(keys.readContent(sequence)).map(TransitKeyCatalog::summarizeAndClose);
  }

  private static Summary summarizeAndClose(TransitKey key) {
    try (key) {
      int latest = key.latestVersion();
      return new Summary(key.firstVersion(), latest, key.created(latest), key.isImported(latest),
          key.lastImportedVersion(), key.isDerived(), key.settings());
    }
  }
}
