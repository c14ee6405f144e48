package io.spike.api;

import io.spike.api.AuditBundle.OpenedPart;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A proof of a span of the log, with every entry and access record. Verifiable with only the log's public key; any
 * omission is detectable.
 *
 * @param format the oldest format that has all its fields: {@link #FORMAT}, {@link #FORMAT_WITH_SUPPORT} or
 *     {@link #FORMAT_WITH_BATCHES}
 * @param logKey the name and hash of the signing key
 * @param checkpoint the signed tree head
 * @param first the first entry's sequence number
 * @param beside hashes of the subtrees before and after the span, left to right, 32 bytes each
 * @param entries all entries, in order
 * @param support entries outside the span that name its tenants or removed the content that it lacks
 * @param tenant the number of the only tenant whose sections its batches disclose; 0 if they disclose all
 */
@Json(strict = "a span")
public record AuditSpan(String format, String logKey, String checkpoint, long first, List<byte[]> beside,
    List<Entry> entries, @OmitEmpty List<Support> support, @OmitEmpty long tenant) {

  /** The format without supporting entries. */
  public static final String FORMAT = "spike-audit-span/1";
  /** The format with supporting entries. */
  public static final String FORMAT_WITH_SUPPORT = "spike-audit-span/2";

  /** The format with entries that hold the access records of several tenants. */
  public static final String FORMAT_WITH_BATCHES = "spike-audit-span/3";

  public AuditSpan {
    beside = List.copyOf(beside);
    entries = List.copyOf(entries);
    support = List.copyOf(support);
  }

  /** The format of a span with this content. */
  public static String formatFor(List<Entry> entries, List<Support> support) {
    if (hasBatches(entries))
      return FORMAT_WITH_BATCHES;
    return support.isEmpty() ? FORMAT : FORMAT_WITH_SUPPORT;
  }

  /** Whether any of the entries has a {@link Batch}. */
  public static boolean hasBatches(List<Entry> entries) {
    return entries.stream().anyMatch(entry -> entry.batch() != null);
  }

  /** Returns a copy with the same tree head but different signatures. */
  public AuditSpan withCheckpoint(String signed) {
    return new AuditSpan(format, logKey, signed, first, beside, entries, support, tenant);
  }

  /**
   * One entry.
   *
   * @param entry the stored header and facts
   * @param parts its descriptor, unless removed; in a history, followed by any policy text
   * @param seed the 32-byte seed for the salts of its access records; empty if it has none or they were removed
   * @param answers its access records as stored, in number order
   * @param batch the sections of an AccessBatch; null for other kinds
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  @Json(strict = "a span")
  public record Entry(byte[] entry, List<OpenedPart> parts, byte[] seed, List<byte[]> answers,
      @OmitEmpty @Nullable Batch batch) {

    public Entry {
      parts = List.copyOf(parts);
      answers = List.copyOf(answers);
    }

    /** An entry that is not an AccessBatch. */
    public Entry(byte[] entry, List<OpenedPart> parts, byte[] seed, List<byte[]> answers) {
      this(entry, parts, seed, answers, null);
    }
  }

  /**
   * The disclosed sections of an AccessBatch, which has one section per tenant.
   *
   * @param size the number of sections in the entry
   * @param beside hashes of the subtrees without a disclosed section, left to right, 32 bytes each
   * @param sections in ascending order of index
   */
  @Json(strict = "a span")
  public record Batch(int size, List<byte[]> beside, List<BatchSection> sections) {

    public Batch {
      beside = List.copyOf(beside);
      sections = List.copyOf(sections);
    }
  }

  /**
   * One tenant's access records in an AccessBatch.
   *
   * @param index its index among the entry's sections, from 0
   * @param section the stored section
   * @param seed the 32-byte seed for the salts of its records; empty if they were removed
   * @param records its access records as stored, in number order; empty if they were removed
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  @Json(strict = "a span")
  public record BatchSection(@JsonField(absent = "-1") long index, byte[] section, byte[] seed, List<byte[]> records) {

    public BatchSection {
      records = List.copyOf(records);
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
