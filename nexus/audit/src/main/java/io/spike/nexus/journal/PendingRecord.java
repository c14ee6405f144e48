package io.spike.nexus.journal;

/**
 * An audit record in this node's on-disk buffer (the {@link Journal}) that is not yet committed to the replicated log.
 *
 * @param runId identifies the process run that served the request
 * @param number its number within that run and tenant, from 1
 * @param encrypted not copied
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record PendingRecord(int tenant, long runId, long number, byte[] encrypted) {

  /** Whether this one comes next after {@code other}, both of one tenant. */
  boolean follows(PendingRecord other) {
    return runId == other.runId && number == other.number + 1;
  }

  /** Shows only the numbers. */
  @Override
  public String toString() {
    return "record " + number + " of tenant " + Integer.toUnsignedString(tenant) + " and start " + runId;
  }
}
