package io.spike.store.codec;

import io.spike.store.entry.Entry;
import io.spike.store.entry.Event;
import io.spike.store.entry.Header;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/** Converts between an {@link Entry} and the bytes that the log stores and the Merkle tree hashes. Stateless. */
public final class EntryCodec {

  private EntryCodec() {}

  /** The stored bytes: header, u32 length of the event data, event data. */
  public static byte[] encode(Entry entry) {
    byte[] eventData = entry.event().encodeData();
    ByteBuffer out = ByteBuffer.allocate(HeaderCodec.size(entry.header()) + 4 + eventData.length);
    HeaderCodec.write(entry.header(), out);
    return out.putInt(eventData.length).put(eventData).array();
  }

  /** The log time of a stored entry, nanoseconds since 1970, without reading the rest. */
  public static long logTime(byte[] stored) {
    return HeaderCodec.logTime(stored);
  }

  /**
   * The header of a stored entry, without reading the event data; throws {@link IllegalArgumentException} as
   * {@link #decode} does.
   */
  public static Header header(byte[] stored) {
    try {
      return HeaderCodec.read(ByteBuffer.wrap(stored));
    } catch (BufferUnderflowException _) {
      throw truncatedError(stored);
    }
  }

  /** Decodes a stored entry; throws {@link IllegalArgumentException} with a one-sentence message for invalid bytes. */
  public static Entry decode(byte[] stored) {
    try {
      ByteBuffer in = ByteBuffer.wrap(stored);
      Header header = HeaderCodec.read(in);
      int length = in.getInt();
      if (length != in.remaining()) {
        throw new IllegalArgumentException(
            "entry declares " + length + " bytes of event data but has " + in.remaining());
      }
      Event event = SubjectDecoders.decodeEvent(header.kind(), in);
      if (in.hasRemaining()) {
        throw new IllegalArgumentException(
            "event data of kind " + header.kind() + " has " + in.remaining() + " trailing bytes");
      }
      return new Entry(header, event);
    } catch (BufferUnderflowException _) {
      throw truncatedError(stored);
    }
  }

  private static IllegalArgumentException truncatedError(byte[] stored) {
    return new IllegalArgumentException("entry is truncated after " + stored.length + " bytes");
  }
}
