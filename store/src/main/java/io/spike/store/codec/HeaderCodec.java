package io.spike.store.codec;

import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.PayloadInfo;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Encodes and decodes the {@link Header} of a log entry as specified in docs/reference/verify.md. Stateless. */
final class HeaderCodec {

  /** The only format so far. */
  static final int FORMAT = 1;
  private static final int FIXED_BYTES = 2 + 2 + 8 * 3 + 4 + 1 + 2 + 16 * 3 + 2 + 2 + 8 * 5 + 4 + 4 + 8 * 3 + 1 + 1;
  private static final int LOG_TIME_OFFSET = 2 + 2 + 8 * 3 + 4 + 1 + 2 + 16 * 3 + 2 + 2;
  private static final int PAYLOAD_BYTES = 1 + 4 + PayloadInfo.COMMITMENT_BYTES;

  private HeaderCodec() {}

  static int size(Header header) {
    return FIXED_BYTES + 4 * header.scopes().size() + PAYLOAD_BYTES * header.payloads().size();
  }

  /** Appends the header as docs/reference/verify.md lays it out. */
  static void write(Header header, ByteBuffer out) {
    out.putShort((short) FORMAT).putShort((short) size(header));
    out.putLong(header.clusterEpoch()).putLong(header.sequence()).putLong(header.previousSequence());
    out.putInt(header.tenant()).put((byte) header.kind().subject().code()).putShort((short) header.kind().code());
    header.stream().write(out);
    header.actor().write(out);
    header.request().write(out);
    out.putShort((short) header.ordinal()).putShort((short) header.commandCount());
    out.putLong(header.logTime()).putLong(header.leaderTime()).putLong(header.validUntil());
    out.putLong(header.tenantAuthorization()).putLong(header.systemAuthorization());
    out.putInt(header.keyEpoch()).putInt(header.rootEpoch());
    out.putLong(header.version()).putLong(header.generation()).putLong(header.deletionTime());
    out.put((byte) header.scopes().size());
    for (int scope : header.scopes()) {
      out.putInt(scope);
    }
    out.put((byte) header.payloads().size());
    for (PayloadInfo payload : header.payloads()) {
      out.put((byte) payload.type().code()).putInt(payload.size()).put(payload.commitment());
    }
  }

  /** The log time of what {@link #write} wrote, without reading the rest. */
  static long logTime(byte[] stored) {
    return ByteBuffer.wrap(stored).getLong(LOG_TIME_OFFSET);
  }

  /**
   * Reads what {@link #write} wrote; throws {@link IllegalArgumentException} for an unknown format, kind or payload
   * type.
   */
  static Header read(ByteBuffer in) {
    int format = Short.toUnsignedInt(in.getShort());
    if (format != FORMAT) {
      throw new IllegalArgumentException("entry format " + format + " is unknown to this version");
    }
    int length = Short.toUnsignedInt(in.getShort());
    int start = in.position() - 4;
    long clusterEpoch = in.getLong();
    long sequence = in.getLong();
    long previous = in.getLong();
    int tenant = in.getInt();
    int subject = Byte.toUnsignedInt(in.get());
    EntryKind kind = EntryKind.of(Short.toUnsignedInt(in.getShort()));
    if (subject != kind.subject().code()) {
      throw new IllegalArgumentException("subject " + subject + " does not belong to kind " + kind);
    }
    BlindedName stream = BlindedName.read(in);
    BlindedName actor = BlindedName.read(in);
    BlindedName request = BlindedName.read(in);
    int ordinal = Short.toUnsignedInt(in.getShort());
    int count = Short.toUnsignedInt(in.getShort());
    long logTime = in.getLong();
    long leaderTime = in.getLong();
    long validUntil = in.getLong();
    long tenantAuthorization = in.getLong();
    long systemAuthorization = in.getLong();
    int keyEpoch = in.getInt();
    int rootEpoch = in.getInt();
    long version = in.getLong();
    long generation = in.getLong();
    long deletionTime = in.getLong();
    List<Integer> scopes = new ArrayList<>();
    for (int n = Byte.toUnsignedInt(in.get()); n > 0; n--) {
      scopes.add(in.getInt());
    }
    List<PayloadInfo> payloads = new ArrayList<>();
    for (int n = Byte.toUnsignedInt(in.get()); n > 0; n--) {
      PayloadType payload = PayloadType.of(Byte.toUnsignedInt(in.get()));
      int size = in.getInt();
      byte[] commitment = new byte[PayloadInfo.COMMITMENT_BYTES];
      in.get(commitment);
      payloads.add(new PayloadInfo(payload, size, commitment));
    }
    if (in.position() - start != length) {
      throw new IllegalArgumentException("header declares " + length + " bytes but has " + (in.position() - start));
    }
    return new Header(clusterEpoch, sequence, previous, tenant, kind, stream, actor, request, ordinal, count, logTime,
        leaderTime, validUntil, tenantAuthorization, systemAuthorization, keyEpoch, rootEpoch, version, generation,
        deletionTime, List.copyOf(scopes), List.copyOf(payloads));
  }
}
