package io.spike.api.audit;

import io.spike.api.AuditSpan;
import io.spike.api.Json;
import io.spike.api.JsonField;
import io.spike.api.OmitEmpty;
import java.util.List;

/**
 * A page of one tenant's history: every entry of and about it in a range of the log. Verifiable with only the log's
 * public key; any omission is detectable.
 *
 * @param format {@link #FORMAT}, or {@link #FORMAT_COMPACTED} if the page has batches or {@code removed}
 * @param logKey the name and hash of the signing key
 * @param checkpoint the signed tree head
 * @param tenant the tenant's number
 * @param first the first sequence number of the range
 * @param last the last sequence number of the range
 * @param beside hashes of the subtrees that contain none of the entries, left to right, 32 bytes each
 * @param entries in order; an entry that wrote a policy also discloses its text
 * @param signature the log key's signature that the range has no other entries of the tenant; 64 bytes, not copied
 * @param removed the number of entries in the range, of any tenant, that compaction has removed
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@Json(strict = "a history")
public record AuditHistory(String format, String logKey, String checkpoint, @JsonField(absent = "-1") long tenant,
    long first, long last, List<byte[]> beside, List<AuditSpan.Entry> entries, byte[] signature,
    @OmitEmpty long removed) {

  /** The format of a page that compaction has not affected. */
  public static final String FORMAT = "spike-audit-history/1";

  /** The format of a page with batches or removed entries. */
  public static final String FORMAT_COMPACTED = "spike-audit-history/2";

  public AuditHistory {
    beside = List.copyOf(beside);
    entries = List.copyOf(entries);
  }

  /** The format of a page with this content. */
  public static String formatFor(List<AuditSpan.Entry> entries, long removed) {
    return removed != 0 || AuditSpan.hasBatches(entries) ? FORMAT_COMPACTED : FORMAT;
  }
}
