package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The identities with access whose last read was of a replaced credential that still works.
 *
 * @param holders the first 100, by SPIFFE ID
 * @param incomplete whether reads may be missing from the audit log
 * @param err null on success
 */
@Json
public record RotationHoldersResponse(List<Holder> holders, @OmitEmpty boolean incomplete, @Nullable ErrorCode err) {

  /**
   * One identity.
   *
   * @param actor its SPIFFE ID
   * @param version the version that it read last
   * @param readAt when it did
   * @param path the secret with a derived key that it read; empty for the rule's own
   * @param keptUntil when the last offline copy that it declared of the version ends or ended; null for none
   */
  @Json
  public record Holder(String actor, long version, Instant readAt, @OmitEmpty String path,
      @OmitEmpty @Nullable Instant keptUntil) {
    /** A reader without an offline copy. */
    public Holder(String actor, long version, Instant readAt, String path) {
      this(actor, version, readAt, path, null);
    }

    /** A reader of the rule's own secret. */
    public Holder(String actor, long version, Instant readAt) {
      this(actor, version, readAt, "");
    }
  }
}
