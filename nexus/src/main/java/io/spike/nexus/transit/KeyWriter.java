package io.spike.nexus.transit;

import io.spike.nexus.call.Call;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RefusedException;
import io.spike.store.EventStore;
import io.spike.store.StoredTransitKeys;
import io.spike.store.StoredTransitKeys.Slot;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Refusal;
import io.spike.store.transit.TransitKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Changes one transit key with check-and-set, and starts again if another write came first. Thread-safe. */
final class KeyWriter {

  private final EventStore store;
  private final StoredTransitKeys keys;
  private final LogWriter writer;

  KeyWriter(EventStore store, LogWriter writer) {
    this.store = store;
    this.keys = new StoredTransitKeys(store.metadata());
    this.writer = writer;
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

  /** Writes mutations atomically, as some caller. */
  @FunctionalInterface
  interface Submitter {
    /** Returns the sequence of the last entry. */
    long submit(List<Mutation> mutations) throws Exception;
  }

  /** Writes as the caller of {@code call}. The entries are then its audit record. */
  Submitter asRequest(Call call, String requestId, int tenant) {
    return mutations -> writer.write(call, requestId, tenant, mutations).position().sequence();
  }

  /** Writes as a side effect of {@code call}, which still gets its own access record. */
  Submitter asSideEffect(Call call, String requestId, LogWriter.WriteAuthorizer authorizer) {
    return mutations -> writer.write(requestId, mutations, call.deadline(), authorizer).sequence() + mutations.size()
        - 1;
  }

  /** Returns once this node has applied the change. The node must have caught up, because no change writes no entry. */
  void change(Call call, int tenant, String name, Submitter submitter, Edit edit) throws Exception {
    // An older node would not serve the keys, and would leave them out of an export.
    writer.awaitFeatureLevel(FeatureLevel.TRANSIT_KEYS, call.deadline());
    while (true) {
      try (Slot slot = keys.find(tenant, name)) {
        long last = switch (edit.plan(slot.key())) {
          case Change.None _ -> 0;
          case Change.Delete _ -> submitter.submit(keys.list(tenant).remove(slot));
          case Change.Put put -> put(call, tenant, slot, put, submitter);
        };
        Await.on(store.log().await(last), call.deadline());
        return;
      } catch (RefusedException e) {
        if (!(e.refusal() instanceof Refusal.VersionConflict)) {
          throw e;
        }
        Await.on(store.log().await(e.sequence()), call.deadline());
      }
    }
  }

  /** Throws a 503 failure unless all nodes can use such a key. */
  void requireSupported(Call call, TransitKey key) throws Exception {
    writer.awaitFeatureLevel(key.minFeatureLevel(), call.deadline());
  }

  private long put(Call call, int tenant, Slot slot, Change.Put put, Submitter submitter) throws Exception {
    try (TransitKey next = put.next()) {
      requireSupported(call, next);
      TransitKey current = slot.key();
      if (current != null) {
        return next.hasSameContentAs(current) ? 0 : submitter.submit(List.of(slot.replace(next, put.reason())));
      }
      StoredTransitKeys.KeyList list = keys.list(tenant);
      TransitRules.requireRoom(list);
      return submitter.submit(list.add(slot, next, put.reason()));
    }
  }
}
