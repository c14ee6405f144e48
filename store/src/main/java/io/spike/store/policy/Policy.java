package io.spike.store.policy;

import io.spike.store.entry.Fields;
import io.spike.store.entry.Header;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The stored current state of a policy: its version numbers, and the log entries that hold its encrypted name and text.
 * Immutable. Times are nanoseconds since 1970.
 *
 * @param currentVersion the active version, 0 for none
 * @param highestVersion the largest version ever assigned; numbering continues when a deleted policy is recreated
 * @param textSequence sequence of the entry with the active text, 0 for none
 * @param created when it was created, or recreated after its last deletion
 * @param updated log time of the newest entry
 * @param firstSequence sequence of the first entry
 * @param lastSequence sequence of the newest entry
 */
public record Policy(long currentVersion, long highestVersion, long textSequence, long created, long updated,
    long firstSequence, long lastSequence) {

  private static final int FORMAT = 1;

  public boolean isActive() {
    return currentVersion != 0;
  }

  /**
   * The state after the next entry of this stream; must handle every event that was ever accepted.
   *
   * @param policy the state so far, null before the first entry
   */
  public static Policy evolve(@Nullable Policy policy, Header header, PolicyEvent event) {
    return switch (event) {
      case PolicyEvent.PolicyWritten _ -> new Policy(header.version(), header.version(), header.sequence(),
          policy != null && policy.isActive() ? policy.created : header.logTime(), header.logTime(),
          policy == null ? header.sequence() : policy.firstSequence, header.sequence());
      case PolicyEvent.PolicyDeleted _ -> {
        if (policy == null) {
          throw new IllegalArgumentException("the first event of a policy must write it");
        }
        yield new Policy(0, policy.highestVersion, 0, policy.created, header.logTime(), policy.firstSequence,
            header.sequence());
      }
    };
  }

  /** The stored form, as specified in docs/reference/verify.md. */
  public byte[] encode() {
    return ByteBuffer.allocate(2 + 8 * 7).putShort((short) FORMAT).putLong(currentVersion).putLong(highestVersion)
        .putLong(textSequence).putLong(created).putLong(updated).putLong(firstSequence)
        .putLong(lastSequence).array();
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for an unknown format. */
  public static Policy decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    Fields.requireFormat(in, FORMAT, "policy head");
    return new Policy(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(),
        in.getLong());
  }
}
