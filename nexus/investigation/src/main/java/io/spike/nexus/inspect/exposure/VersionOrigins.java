package io.spike.nexus.inspect.exposure;

import io.spike.store.EventStore;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Finds who may have chosen the values of a version. Not thread-safe. */
final class VersionOrigins {

  /** A patch keeps the values of earlier writers. Bounded, because a secret may have a million writes. */
  private static final int MAX_WRITES = 16;
  private static final int MAX_ENTRIES = 256;

  private final EventStore store;
  private final Map<BlindedName, String> actors = new HashMap<>();
  private final Map<Long, Entry> entries = new HashMap<>();
  private long cachedSecret;

  /** A version's tenant, and the SPIFFE IDs that created its secret or wrote it or its recent predecessors. */
  record Origin(int tenant, Set<String> writers) {}

  VersionOrigins(EventStore store) {
    this.store = store;
  }

  /** Of the version that the entry at {@code sequence} wrote. */
  Origin of(Secret secret, long sequence) {
    return of(secret.firstSequence(), sequence);
  }

  /** Of a version that the first entry of its secret wrote. Reads no entry. */
  Origin ofFirst(Header header) {
    return new Origin(header.tenant(), Set.of(actor(header)));
  }

  /** @param firstSequence that of the secret */
  Origin of(long firstSequence, long sequence) {
    if (cachedSecret != firstSequence) {
      cachedSecret = firstSequence;
      entries.clear();
    }
    Header first = entry(firstSequence).header();
    Set<String> writers = new HashSet<>();
    writers.add(actor(first));
    long at = sequence;
    int writes = 0;
    for (int i = 0; writes < MAX_WRITES && at > first.sequence(); i++) {
      if (i == MAX_ENTRIES) {
        // Repeated deletes must not hide a writer, so it counts as unknown.
        writers.add("");
        break;
      }
      Entry entry = entry(at);
      if (entry.event() instanceof SecretEvent.VersionAdded) {
        writers.add(actor(entry.header()));
        writes++;
      }
      at = entry.header().previousSequence();
    }
    return new Origin(first.tenant(), writers);
  }

  private Entry entry(long sequence) {
    return entries.computeIfAbsent(sequence, store.log()::requireEntry);
  }

  /** Empty if it is unknown. */
  private String actor(Header header) {
    return actors.computeIfAbsent(header.actor(),
        _ -> store.history().descriptor(header.sequence()).map(DecryptedDescriptor::actor).orElse(""));
  }
}
