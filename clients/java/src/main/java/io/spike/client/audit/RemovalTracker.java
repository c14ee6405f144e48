package io.spike.client.audit;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Distinguishes content that retention or tenant erasure removed from content that someone stripped from a proof: the
 * log has an entry for each real removal. Not thread-safe.
 */
final class RemovalTracker {

  /**
   * Kinds of removable content, with the codes that RecordsRemoved entries use. Only erasing the tenant removes
   * {@link #OTHER} content.
   */
  static final int ACCESS_RECORDS = 1;
  static final int DENIAL = 2;
  static final int OTHER = 0;

  private static final int TENANT_ERASED = 23;
  private static final int RECORDS_REMOVED = 77;

  private record RecordKey(long tenant, int contentKind) {}

  private final Set<Long> erasedTenants = new HashSet<>();
  /** The latest removed sequence number for each key; records expire oldest first. */
  private final Map<RecordKey, Long> lastRemovedSequence = new HashMap<>();
  private final Map<RecordKey, Long> lastMissingSequence = new HashMap<>();

  /** Registers an entry that is proven to be in the log. */
  void recordProvenEntry(StoredEntry entry) {
    ByteBuffer eventData = entry.eventData();
    if (entry.kind() == TENANT_ERASED) {
      erasedTenants.add(Integer.toUnsignedLong(eventData.getInt()));
    } else if (entry.kind() == RECORDS_REMOVED) {
      lastRemovedSequence.merge(new RecordKey(entry.tenant(), eventData.get()),
          eventData.getLong(eventData.limit() - Long.BYTES), Math::max);
    }
  }

  void markMissing(long tenant, long sequence, int contentKind) {
    lastMissingSequence.merge(new RecordKey(tenant, contentKind), sequence, Math::max);
  }

  /** Throws unless proven entries account for all missing content. */
  void requireAccountedFor() throws UnprovenException {
    for (Map.Entry<RecordKey, Long> each : lastMissingSequence.entrySet()) {
      if (!erasedTenants.contains(each.getKey().tenant)
          && lastRemovedSequence.getOrDefault(each.getKey(), 0L) < each.getValue()) {
        throw new UnprovenException(
            "the records of entry " + each.getValue()
                + " are missing, and the file has no evidence that the log removed them; the file was edited, "
                + "or was created by an older version and must be recreated");
      }
    }
  }
}
