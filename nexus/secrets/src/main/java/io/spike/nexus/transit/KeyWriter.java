package io.spike.nexus.transit;

import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RecordUpdater;
import io.spike.nexus.log.RecordUpdater.Cause;
import io.spike.nexus.log.RecordUpdater.Plan;
import io.spike.store.EventStore;
import io.spike.store.StoredTransitKeys;
import io.spike.store.StoredTransitKeys.Slot;
import io.spike.store.proposal.Mutation;
import io.spike.store.transit.TransitKey;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Changes one transit key, together with the list of keys. Thread-safe. */
final class KeyWriter {

  private final StoredTransitKeys keys;
  private final RecordUpdater updater;

  KeyWriter(EventStore store, LogWriter writer) {
    this.keys = StoredTransitKeys.of(store);
    this.updater = new RecordUpdater(store, writer);
  }

  /** What becomes of a key. */
  sealed interface Change {

    Change NONE = new None();

    record None() implements Change {}

    record Delete() implements Change {}

    /**
     * @param next closed by the writer
     * @param reason what the entry records, since it holds the whole key
     */
    record Put(TransitKey next, String reason) implements Change {}
  }

  /** Decides a change, or throws to reject the request. May be repeated. */
  @FunctionalInterface
  interface Edit {
    /** @param current null if there is no such key */
    Change plan(@Nullable TransitKey current) throws Exception;
  }

  /** On whose behalf a change is written. */
  record Author(Cause cause, LogWriter.WriteAuthorizer authorizer) {}

  /** The caller of {@code call}. The entries are then its audit record. */
  Author asRequest(Call call, String requestId, int tenant) {
    return new Author(new Cause(requestId, call.deadline(), call), RecordUpdater.authorizedBy(call, tenant));
  }

  /** A side effect of {@code call}, which still gets its own access record. */
  Author asSideEffect(Call call, LogWriter.WriteAuthorizer authorizer) {
    return new Author(Cause.sideEffect(call), authorizer);
  }

  /** Returns once this node has applied the change. The node must have caught up, because no change writes no entry. */
  void change(Call call, int tenant, String name, Author author, Edit edit) throws Exception {
    // A mutation refers to its key's material, so keys stay open until the write has ended.
    List<TransitKey> open = new ArrayList<>();
    try {
      updater.update(author.cause, () -> {
        try (Slot slot = keys.find(tenant, name)) {
          Change change = edit.plan(slot.key());
          boolean onlyRevokes = call.permissions().access().operation() == Operation.TRANSIT_KEY_CHANGE
              && enablesNoVersion(slot.key(), change);
          return new Plan<>(name, switch (change) {
            case Change.None _ -> List.of();
            case Change.Delete _ -> keys.list(tenant).remove(slot);
            case Change.Put put -> {
              open.add(put.next());
              yield put(call, tenant, slot, put);
            }
          }, view -> {
            LogWriter.Authorized authorized = author.authorizer.authorize(view);
            return new LogWriter.Authorized(authorized.tenant(), authorized.caller(), onlyRevokes);
          });
        }
      });
    } finally {
      open.forEach(TransitKey::close);
    }
  }

  /** Such a change must work when space runs out: disabling or trimming versions, and allowing or making a deletion. */
  private static boolean enablesNoVersion(@Nullable TransitKey current, Change change) {
    return !(change instanceof Change.Put put)
        || (current != null && put.next().latestVersion() == current.latestVersion()
            && put.next().settings().minDecryptionVersion() >= current.settings().minDecryptionVersion()
            && put.next().settings().minEncryptionVersion() >= current.settings().minEncryptionVersion());
  }

  private List<Mutation> put(Call call, int tenant, Slot slot, Change.Put put) throws Exception {
    TransitKey current = slot.key();
    if (current != null) {
      return put.next().hasSameContentAs(current) ? List.of() : List.of(slot.replace(put.next(), put.reason()));
    }
    StoredTransitKeys.KeyList list = keys.list(tenant);
    TransitRules.requireRoom(list);
    return list.add(slot, put.next(), put.reason());
  }
}
