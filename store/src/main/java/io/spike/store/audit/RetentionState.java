package io.spike.store.audit;

import io.spike.store.crypto.Crypto;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Fields;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A tenant's audit retention: how long the records of served requests (access records) and of denied requests are kept,
 * and up to which log entry expired ones have been removed. Immutable.
 *
 * @param lastSequence sequence of the newest log entry that changed this state, 0 for none
 * @param accessDays days that access records are kept, 0 for unlimited
 * @param denialDays days that denials are kept, 0 for unlimited
 * @param accessRemovedUpTo sequence of the newest entry whose access records were removed, 0 for none
 * @param denialsRemovedUpTo the same for denials
 * @param keepsSummary whether the summary of who has read what outlives the access records
 * @param summaryRemovedUpTo the sequence up to which access records have expired from the summary
 */
public record RetentionState(long lastSequence, int accessDays, int denialDays, long accessRemovedUpTo,
    long denialsRemovedUpTo, boolean keepsSummary, long summaryRemovedUpTo) {

  /** With a summary that expires with the records. */
  public RetentionState(long lastSequence, int accessDays, int denialDays, long accessRemovedUpTo,
      long denialsRemovedUpTo) {
    this(lastSequence, accessDays, denialDays, accessRemovedUpTo, denialsRemovedUpTo, false, accessRemovedUpTo);
  }

  /** The kinds of record that can expire. */
  public enum AuditKind {
    /** Access records. The name appears in the output of log listings, so it cannot change. */
    ANSWERS(1), DENIALS(2);

    private final int code;

    AuditKind(int code) {
      this.code = code;
    }

    /** Whether entries of this kind hold such records. */
    public boolean isStoredIn(EntryKind kind) {
      return switch (kind) {
        case ACCESS_RECORDED -> this == ANSWERS;
        case ACCESS_DENIED, ACCESS_DENIED_BY_NODE -> this == DENIALS;
        default -> false;
      };
    }

    public int code() {
      return code;
    }

    /** Looks up a stored code; throws {@link IllegalArgumentException} for an unknown one. */
    public static AuditKind of(int code) {
      return switch (code) {
        case 1 -> ANSWERS;
        case 2 -> DENIALS;
        default -> throw new IllegalArgumentException("unknown audit record type " + code);
      };
    }
  }

  /** Maximum entries per removal. Apply reads each one, so this keeps it fast. */
  public static final int MAX_ENTRIES_PER_REMOVAL = 500;
  /** Formats 1 and 2 belong to {@link DenialStateCodec} and {@link AccessRecordProgress}, which share this key space. */
  private static final int FORMAT = 3;
  private static final int FORMAT_KEEPING_SUMMARY = 4;

  /** Before the first entry: unlimited retention. */
  public static final RetentionState EMPTY = new RetentionState(0, 0, 0, 0, 0);
  /** The key of this state in every tenant: SHA-256 of a label, cut to 16 bytes. */
  public static final BlindedName STREAM = BlindedName.of(
      Arrays.copyOf(Crypto.sha256("spike/v1/retention".getBytes(StandardCharsets.US_ASCII)), BlindedName.BYTES));

  /** Retention of such records in days, 0 for unlimited. */
  public int days(AuditKind recordKind) {
    return recordKind == AuditKind.ANSWERS ? accessDays : denialDays;
  }

  /** Sequence of the newest entry from which such records were removed, 0 for none. */
  public long removedUpTo(AuditKind recordKind) {
    return recordKind == AuditKind.ANSWERS ? accessRemovedUpTo : denialsRemovedUpTo;
  }

  /** The sequence up to which such records have expired from the summary. */
  public long summaryRemovedUpTo(AuditKind recordKind) {
    return recordKind == AuditKind.ANSWERS ? summaryRemovedUpTo : denialsRemovedUpTo;
  }

  RetentionState apply(long sequence, AuditEvent.RetentionChanged event) {
    return new RetentionState(sequence, event.accessDays(), event.denialDays(), accessRemovedUpTo, denialsRemovedUpTo,
        event.keepsSummary(), event.keepsSummary() ? summaryRemovedUpTo : accessRemovedUpTo);
  }

  RetentionState apply(long sequence, AuditEvent.RecordsRemoved event) {
    long lastRemoved = event.entries().getLast();
    return event.records() == AuditKind.ANSWERS
        ? new RetentionState(sequence, accessDays, denialDays, lastRemoved, denialsRemovedUpTo, keepsSummary,
            keepsSummary ? summaryRemovedUpTo : lastRemoved)
        : new RetentionState(sequence, accessDays, denialDays, accessRemovedUpTo, lastRemoved, keepsSummary,
            summaryRemovedUpTo);
  }

  /** The stored form, as specified in docs/reference/verify.md. */
  public byte[] encode() {
    ByteBuffer out = ByteBuffer.allocate(2 + 8 + 4 + 4 + 8 + 8 + (keepsSummary ? 8 : 0))
        .putShort((short) (keepsSummary ? FORMAT_KEEPING_SUMMARY : FORMAT)).putLong(lastSequence).putInt(accessDays)
        .putInt(denialDays).putLong(accessRemovedUpTo).putLong(denialsRemovedUpTo);
    return (keepsSummary ? out.putLong(summaryRemovedUpTo) : out).array();
  }

  /** Whether these stored bytes hold a retention state, rather than other audit state. */
  static boolean isRetentionState(byte @Nullable [] stored) {
    int format = stored == null ? 0 : ByteBuffer.wrap(stored).getShort();
    return format == FORMAT || format == FORMAT_KEEPING_SUMMARY;
  }

  /** Decodes the stored state; {@link #EMPTY} if no retention was ever set. */
  public static RetentionState decodeOrEmpty(byte @Nullable [] stored) {
    return stored == null || !isRetentionState(stored) ? EMPTY : decode(stored);
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for an unknown format. */
  public static RetentionState decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    if (in.getShort(0) == FORMAT_KEEPING_SUMMARY) {
      in.getShort();
      return new RetentionState(in.getLong(), in.getInt(), in.getInt(), in.getLong(), in.getLong(), true, in.getLong());
    }
    Fields.requireFormat(in, FORMAT, "retention head");
    return new RetentionState(in.getLong(), in.getInt(), in.getInt(), in.getLong(), in.getLong());
  }
}
