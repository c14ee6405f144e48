package io.spike.store.segment;

import io.spike.store.audit.RetentionState;
import io.spike.store.entry.Fields;
import java.nio.ByteBuffer;

/**
 * The stored value of a summary row: {@code u8 kind ‖ u64 sequence ‖ envelope}. The unencrypted prefix lets it expire
 * without being decrypted.
 *
 * @param kind the retention period that applies
 * @param sequence the entry of the newest record that the row counts
 * @param envelope a {@link SummaryValue} in an {@link AuditEnvelope}, not copied
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record SummaryRow(RetentionState.AuditKind kind, long sequence, byte[] envelope) {

  public static SummaryRow decode(byte[] row) {
    ByteBuffer in = ByteBuffer.wrap(row);
    return new SummaryRow(RetentionState.AuditKind.of(in.get()), in.getLong(), Fields.readBytes(in, in.remaining()));
  }

  public byte[] encode() {
    return ByteBuffer.allocate(1 + 8 + envelope.length).put((byte) kind.code()).putLong(sequence).put(envelope).array();
  }

  public boolean isExpired(RetentionState retention) {
    return sequence <= retention.summaryRemovedUpTo(kind);
  }
}
