package io.spike.api;

import java.util.List;

/**
 * A page of what the log has of one tenant, to somebody who has the log's public key and nothing else: every entry of and about it in some
 * part of the log. None can be left out without a trace.
 *
 * @param format {@link #FORMAT}
 * @param logKey name and key hash of the key that signed
 * @param checkpoint the signed head
 * @param tenant its number
 * @param first sequence from which on the page has all entries of the tenant
 * @param last sequence up to which it has them
 * @param beside hashes of the subtrees without any of the entries, from left to right, 32 bytes each
 * @param entries in order; where one brought a policy, its text is opened too
 * @param signature of the log's key, that no others between first and last are the tenant's; 64 bytes, not copied
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@Json(strict = "a history")
public record AuditHistory(String format, String logKey, String checkpoint, @JsonField(absent = "-1") long tenant,
    long first, long last, List<byte[]> beside, List<AuditSpan.Entry> entries, byte[] signature) {

  /** The only form so far. */
  public static final String FORMAT = "spike-audit-history/1";

  /** Copies the lists. */
  public AuditHistory {
    beside = List.copyOf(beside);
    entries = List.copyOf(entries);
  }
}
