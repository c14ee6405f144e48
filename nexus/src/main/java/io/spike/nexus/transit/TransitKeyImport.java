package io.spike.nexus.transit;

import io.spike.api.ErrorCode;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.transit.KeyWriter.Change;
import io.spike.store.EventStore;
import io.spike.store.StoredTransitKeys;
import io.spike.store.move.MovedTransitKey;
import io.spike.store.transit.TransitKey;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Imports the transit keys of a tenant export. It adds a missing key, or the versions that a key gained in the source
 * cluster since an earlier import, and never replaces a version. Thread-safe.
 */
public final class TransitKeyImport {

  private final StoredTransitKeys keys;
  private final KeyWriter writer;

  public TransitKeyImport(EventStore store, LogWriter writer) {
    this.keys = new StoredTransitKeys(store.metadata());
    this.writer = new KeyWriter(store, writer);
  }

  /**
   * @param tenant empty only in a dry run
   * @return why the key was not imported unchanged, if it was not
   */
  public Optional<String> importKey(Call call, String requestId, Optional<Integer> tenant, MovedTransitKey moved,
      boolean dryRun) throws Exception {
    try {
      if (moved.key().isDerived()) {
        writer.requireSupported(call, moved.key());
      }
    } catch (Failure e) {
      return Optional.of("it is a derived key, and " + e.message() + "; then import again");
    }
    String nameError = TransitRules.nameError(moved.name());
    if (nameError != null || tenant.isEmpty()) {
      return Optional.ofNullable(nameError);
    }
    int number = tenant.get();
    TransitKey exported = moved.key();
    try {
      if (!dryRun) {
        writer.change(call, number, moved.name(), writer.asRequest(call, requestId, number),
            local -> plan(local, exported));
      }
      try (StoredTransitKeys.Slot slot = keys.find(number, moved.name())) {
        TransitKey local = slot.key();
        if (local == null) {
          TransitRules.requireRoom(keys.list(number));
          return Optional.empty();
        }
        return difference(local, exported);
      }
    } catch (Failure e) {
      if (e.code() != ErrorCode.TENANT_LIMIT_REACHED) {
        throw e;
      }
      return Optional.ofNullable(e.message());
    }
  }

  private static Change plan(@Nullable TransitKey local, TransitKey exported) {
    String reason = "import up to version " + exported.latestVersion();
    if (local == null) {
      return new Change.Put(TransitKey.decode(exported.encoded().clone()), reason);
    }
    return local.sharesHistoryWith(exported)
        ? new Change.Put(local.withLaterVersionsOf(exported), reason)
        : Change.NONE;
  }

  private static Optional<String> difference(TransitKey local, TransitKey exported) {
    if (!local.sharesHistoryWith(exported)) {
      return Optional.of("this cluster has a different key with this name, or both clusters have rotated it; decrypt "
          + "its ciphertexts in the source cluster and encrypt them again in this one");
    }
    return local.settings().equals(exported.settings())
        ? Optional.empty()
        : Optional.of("its settings differ in this cluster and are kept; its new versions are imported");
  }
}
