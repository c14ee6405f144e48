package io.spike.client.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A protobuf message indexed by field number. If a field repeats, the last value wins, except in {@link #texts}.
 *
 * @param numbers varint and fixed64 fields
 * @param contents strings, bytes, messages and packed numbers, not copied
 */
record ProtobufFields(Map<Long, Long> numbers, Map<Long, List<byte[]>> contents) {

  private static final int VARINT = 0;
  private static final int FIXED_64 = 1;
  private static final int LENGTH_DELIMITED = 2;
  private static final int FIXED_32 = 5;

  static ProtobufFields read(byte[] message) throws UnprovenException {
    ProtobufFields fields = new ProtobufFields(new HashMap<>(), new HashMap<>());
    try {
      ByteBuffer in = ByteBuffer.wrap(message);
      while (in.hasRemaining()) {
        long tag = readVarint(in);
        long field = tag >>> 3;
        switch ((int) (tag & 7)) {
          case VARINT -> fields.numbers.put(field, readVarint(in));
          case FIXED_64 -> fields.numbers.put(field, Long.reverseBytes(in.getLong()));
          case FIXED_32 -> in.getInt();
          case LENGTH_DELIMITED ->
            fields.contents.computeIfAbsent(field, unused -> new ArrayList<>()).add(readLengthDelimited(in));
          default -> throw malformed();
        }
      }
    } catch (BufferUnderflowException ignored) {
      throw malformed();
    }
    return fields;
  }

  /** A string field; empty if absent. */
  String text(long field) throws UnprovenException {
    return decode(content(field));
  }

  /** A repeated string field. */
  List<String> texts(long field) throws UnprovenException {
    List<String> texts = new ArrayList<>();
    for (byte[] content : contents.getOrDefault(field, List.of())) {
      texts.add(decode(content));
    }
    return texts;
  }

  private static String decode(byte[] content) throws UnprovenException {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(content)).toString();
    } catch (CharacterCodingException ignored) {
      throw malformed();
    }
  }

  /** A bytes field; empty if absent. */
  byte[] content(long field) {
    return contents.getOrDefault(field, List.of(new byte[0])).getLast();
  }

  private static byte[] readLengthDelimited(ByteBuffer in) throws UnprovenException {
    long size = readVarint(in);
    if (size < 0 || size > in.remaining()) {
      throw malformed();
    }
    byte[] content = new byte[(int) size];
    in.get(content);
    return content;
  }

  private static long readVarint(ByteBuffer in) throws UnprovenException {
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      byte b = in.get();
      value |= (long) (b & 0x7f) << shift;
      if (b >= 0) {
        return value;
      }
    }
    throw malformed();
  }

  private static UnprovenException malformed() {
    return new UnprovenException("the entry's disclosed payload is malformed");
  }
}
