package io.spike.api;

import io.spike.api.AuditBundle.OpenedPart;
import java.util.List;

/**
 * What proves a span of the log to somebody who has the log's public key and nothing else: every entry, and every answer that they
 * tell of. None can be left out without a trace.
 *
 * @param format {@link #FORMAT}, or {@link #FORMAT_WITH_SUPPORT} if it has {@code support}
 * @param logKey name and key hash of the key that signed
 * @param checkpoint the signed head
 * @param first sequence of the first entry
 * @param beside hashes of the subtrees before and behind the span, from left to right, 32 bytes each
 * @param entries all of them, in order
 * @param support entries outside of the span that name its tenants, and that removed what it lacks
 */
@Json(strict = "a span")
public record AuditSpan(String format, String logKey, String checkpoint, long first, List<byte[]> beside,
    List<Entry> entries, @OmitEmpty List<Support> support) {

  /** Without support. */
  public static final String FORMAT = "spike-audit-span/1";
  /** With support. */
  public static final String FORMAT_WITH_SUPPORT = "spike-audit-span/2";

  /** Copies the lists. */
  public AuditSpan {
    beside = List.copyOf(beside);
    entries = List.copyOf(entries);
    support = List.copyOf(support);
  }

  /** Without support. */
  public AuditSpan(String format, String logKey, String checkpoint, long first, List<byte[]> beside,
      List<Entry> entries) {
    this(format, logKey, checkpoint, first, beside, entries, List.of());
  }

  /** The same under the same head with other signatures. */
  public AuditSpan withCheckpoint(String signed) {
    return new AuditSpan(format, logKey, signed, first, beside, entries, support);
  }

  /**
   * One entry.
   *
   * @param entry as stored: header and facts
   * @param parts its descriptor, or nothing where that was removed; in a history the text of a policy behind it
   * @param seed of the salts of its answers, 32 bytes; empty where it has none, or they were removed
   * @param answers as the log keeps them, in the order of their numbers
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  @Json(strict = "a span")
  public record Entry(byte[] entry, List<OpenedPart> parts, byte[] seed, List<byte[]> answers) {

    /** Copies the lists. */
    public Entry {
      parts = List.copyOf(parts);
      answers = List.copyOf(answers);
    }
  }

  /**
   * An entry outside of the span, under the same signed head.
   *
   * @param entry as stored: header and facts
   * @param inclusion its inclusion proof
   * @param parts its descriptor, or nothing
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  @Json(strict = "a span")
  public record Support(byte[] entry, List<byte[]> inclusion, List<OpenedPart> parts) {

    /** Copies the lists. */
    public Support {
      inclusion = List.copyOf(inclusion);
      parts = List.copyOf(parts);
    }
  }
}
