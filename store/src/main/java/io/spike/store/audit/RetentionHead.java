package io.spike.store.audit;

import io.spike.store.crypto.Crypto;
import io.spike.store.entry.Blinded;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Fields;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The head of a tenant's stream of retention: how long its log tells of answers and of denials. Immutable.
 *
 * @param last sequence of the stream's newest entry, 0 for none
 * @param answers days that records of answers stay, 0 for ever
 * @param denials the same of denials
 * @param answersRemoved sequence of the newest entry whose answers were removed, 0 for none
 * @param denialsRemoved the same of denials
 */
public record RetentionHead(long last, int answers, int denials, long answersRemoved, long denialsRemoved) {

  /** What can be removed from the log when it is old. */
  public enum Records {
    /** What nodes answered. */
    ANSWERS(1),
    /** Who was denied what. */
    DENIALS(2);

    private final int code;

    Records(int code) {
      this.code = code;
    }

    /** Whether entries of this kind tell of some. */
    public boolean areIn(EntryKind kind) {
      return switch (kind) {
        case ACCESS_RECORDED -> this == ANSWERS;
        case ACCESS_DENIED, ACCESS_DENIED_BY_NODE -> this == DENIALS;
        default -> false;
      };
    }

    /** The stored code. */
    public int code() {
      return code;
    }

    /** That of a stored code; throws {@link IllegalArgumentException} for an unknown one. */
    public static Records of(int code) {
      return switch (code) {
        case 1 -> ANSWERS;
        case 2 -> DENIALS;
        default -> throw new IllegalArgumentException("there are no records of number " + code);
      };
    }
  }

  /** Entries that one may remove records of, so that apply is quick: it looks at each. */
  public static final int MAX_REMOVED = 500;
  /** Formats 1 and 2 of subject audit are those of callers' and nodes' streams. */
  private static final int FORMAT = 3;

  /** Before the first entry: all stays. */
  public static final RetentionHead EMPTY = new RetentionHead(0, 0, 0, 0, 0);
  /** The stream's name in every tenant: SHA-256 of a label, cut to 16 bytes. */
  public static final Blinded STREAM = Blinded.of(
      Arrays.copyOf(Crypto.sha256("spike/v1/retention".getBytes(StandardCharsets.US_ASCII)), Blinded.BYTES));

  /** Days that such records stay, 0 for ever. */
  public int days(Records which) {
    return which == Records.ANSWERS ? answers : denials;
  }

  /** Sequence of the newest entry that lost such records, 0 for none. */
  public long removed(Records which) {
    return which == Records.ANSWERS ? answersRemoved : denialsRemoved;
  }

  /** The state after an entry that sets how long they stay. */
  RetentionHead after(long sequence, AuditEvent.RetentionChanged event) {
    return new RetentionHead(sequence, event.answers(), event.denials(), answersRemoved, denialsRemoved);
  }

  /** The state after an entry that removes some. */
  RetentionHead after(long sequence, AuditEvent.RecordsRemoved event) {
    long newest = event.entries().getLast();
    return event.which() == Records.ANSWERS
        ? new RetentionHead(sequence, answers, denials, newest, denialsRemoved)
        : new RetentionHead(sequence, answers, denials, answersRemoved, newest);
  }

  /** The stored head, as docs/verify.md lays it out. */
  public byte[] encode() {
    return ByteBuffer.allocate(2 + 8 + 4 + 4 + 8 + 8).putShort((short) FORMAT).putLong(last).putInt(answers)
        .putInt(denials).putLong(answersRemoved).putLong(denialsRemoved).array();
  }

  /** Whether a stored head of subject audit is one of these. */
  static boolean is(byte @Nullable [] stored) {
    return stored != null && ByteBuffer.wrap(stored).getShort() == FORMAT;
  }

  /** The head of the stream; {@link #EMPTY} where nothing was ever set. */
  public static RetentionHead find(byte @Nullable [] stored) {
    return stored == null || !is(stored) ? EMPTY : decode(stored);
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for an unknown format. */
  public static RetentionHead decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    Fields.requireFormat(in, FORMAT, "head of retention");
    return new RetentionHead(in.getLong(), in.getInt(), in.getInt(), in.getLong(), in.getLong());
  }
}
