package io.spike.client.audit;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * A log entry parsed from its stored bytes in a proof; see docs/reference/verify.md, section "Entry".
 *
 * @param sequence its sequence number
 * @param previousSequence the sequence number of the previous entry with the same subject; 0 if none
 * @param tenant the tenant's number
 * @param kind the kind's code
 * @param time log time, nanoseconds since 1970
 * @param version the secret version written; 0 for none
 * @param commitments the salted hash of each payload, 32 bytes, by payload number
 * @param subject the code of what the entry is about, such as a secret or a tenant
 * @param storedBytes the complete stored bytes
 */
record StoredEntry(long sequence, long previousSequence, long tenant, int kind, long time, long version,
    Map<Integer, byte[]> commitments, int subject, ByteBuffer storedBytes) {

  private static final int FORMAT = 1;
  private static final int COMMITMENT_BYTES = 32;

  /** A new buffer over the event data that follows the header, called facts in docs/reference/verify.md. */
  ByteBuffer eventData() {
    int start = Short.toUnsignedInt(storedBytes.getShort(2)) + 4;
    return storedBytes.slice(start, storedBytes.limit() - start);
  }

  /** The node name at this offset of the event data. */
  String nodeNameAt(int offset) {
    ByteBuffer eventData = eventData().position(offset);
    byte[] name = new byte[eventData.getShort()];
    eventData.get(name);
    return new String(name, US_ASCII);
  }

  static StoredEntry read(byte[] bytes) throws UnprovenException {
    try {
      return read(ByteBuffer.wrap(bytes));
    } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException ignored) {
      throw malformed();
    }
  }

  private static StoredEntry read(ByteBuffer in) throws UnprovenException {
    if (in.getShort(0) != FORMAT) {
      throw new UnprovenException("the entry's format is newer than this verifier supports; upgrade the verifier");
    }
    Map<Integer, byte[]> commitments = new HashMap<>();
    in.position(159);
    in.position(in.position() + 1 + 4 * Byte.toUnsignedInt(in.get(in.position())));
    for (int payloadsLeft = Byte.toUnsignedInt(in.get()); payloadsLeft > 0; payloadsLeft--) {
      int payloadNumber = Byte.toUnsignedInt(in.get());
      in.getInt();
      byte[] commitment = new byte[COMMITMENT_BYTES];
      in.get(commitment);
      commitments.put(payloadNumber, commitment);
    }
    if (in.position() != Short.toUnsignedInt(in.getShort(2)) || in.getInt() != in.remaining()) {
      throw malformed();
    }
    return new StoredEntry(in.getLong(12), in.getLong(20), Integer.toUnsignedLong(in.getInt(28)),
        Short.toUnsignedInt(in.getShort(33)),
        in.getLong(87), in.getLong(135), Map.copyOf(commitments), Byte.toUnsignedInt(in.get(32)), in);
  }

  private static UnprovenException malformed() {
    return new UnprovenException("the entry is malformed: expected a header followed by event data");
  }
}
