package io.spike.api;

import io.spike.api.AuditBundle.OpenedPart;
import java.util.List;

/**
 * A proof of a span of the log, with every entry and access record. Verifiable with only the log's public key; any
 * omission is detectable.
 *
 * @param format {@link #FORMAT}, or {@link #FORMAT_WITH_SUPPORT} if it has {@code support}
 * @param logKey the name and hash of the signing key
 * @param checkpoint the signed tree head
 * @param first the first entry's sequence number
 * @param beside hashes of the subtrees before and after the span, left to right, 32 bytes each
 * @param entries all entries, in order
 * @param support entries outside the span that name its tenants or removed the content that it lacks
 */
@Json(strict = "a span")
public record AuditSpan(String format, String logKey, String checkpoint, long first, List<byte[]> beside,
    List<Entry> entries, @OmitEmpty List<Support> support) {

  /** The format without supporting entries. */
  public static final String FORMAT = "spike-audit-span/1";
  /** The format with supporting entries. */
  public static final String FORMAT_WITH_SUPPORT = "spike-audit-span/2";

  public AuditSpan {
    beside = List.copyOf(beside);
    entries = List.copyOf(entries);
    support = List.copyOf(support);
  }

  /** The format without supporting entries. */
  public AuditSpan(String format, String logKey, String checkpoint, long first, List<byte[]> beside,
      List<Entry> entries) {
    this(format, logKey, checkpoint, first, beside, entries, List.of());
  }

  /** Returns a copy with the same tree head but different signatures. */
  public AuditSpan withCheckpoint(String signed) {
    return new AuditSpan(format, logKey, signed, first, beside, entries, support);
  }

  /**
   * One entry.
   *
   * @param entry the stored header and facts
   * @param parts its descriptor, unless removed; in a history, followed by any policy text
   * @param seed the 32-byte seed for the salts of its access records; empty if it has none or they were removed
   * @param answers its access records as stored, in number order
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  @Json(strict = "a span")
  public record Entry(byte[] entry, List<OpenedPart> parts, byte[] seed, List<byte[]> answers) {

    public Entry {
      parts = List.copyOf(parts);
      answers = List.copyOf(answers);
    }
  }

  /**
   * An entry outside the span, covered by the same checkpoint.
   *
   * @param entry the stored header and facts
   * @param inclusion its inclusion proof
   * @param parts its descriptor; empty if not disclosed
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  @Json(strict = "a span")
  public record Support(byte[] entry, List<byte[]> inclusion, List<OpenedPart> parts) {

    public Support {
      inclusion = List.copyOf(inclusion);
      parts = List.copyOf(parts);
    }
  }
}
