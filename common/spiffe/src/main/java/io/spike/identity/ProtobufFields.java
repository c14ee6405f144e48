package io.spike.identity;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A protobuf message indexed by field number, for the CLI and the Java client, which have no protobuf library. An absent
 * field is zero or empty. If a field repeats, the last value wins, except in {@link #texts} and {@link #messages}.
 * Only the results are copies, so wiping the message leaves no key behind.
 *
 * @param <E> what is thrown for a malformed message
 */
public final class ProtobufFields<E extends Exception> {

  private static final int VARINT = 0;
  private static final int FIXED_64 = 1;
  private static final int LENGTH_DELIMITED = 2;
  private static final int FIXED_32 = 5;

  private final Map<Long, Long> numbers = new HashMap<>();
  private final Map<Long, List<ByteBuffer>> contents = new HashMap<>();
  private final Supplier<E> malformed;

  private ProtobufFields(ByteBuffer in, Supplier<E> malformed) throws E {
    this.malformed = malformed;
    try {
      while (in.hasRemaining()) {
        long tag = readVarint(in);
        long field = tag >>> 3;
        switch ((int) (tag & 7)) {
          case VARINT -> numbers.put(field, readVarint(in));
          case FIXED_64 -> numbers.put(field, Long.reverseBytes(in.getLong()));
          case FIXED_32 -> in.getInt();
          case LENGTH_DELIMITED -> contents.computeIfAbsent(field, unused -> new ArrayList<>()).add(readSlice(in));
          default -> throw malformed.get();
        }
      }
    } catch (BufferUnderflowException ignored) {
      throw malformed.get();
    }
  }

  public static <E extends Exception> ProtobufFields<E> read(byte[] message, Supplier<E> malformed) throws E {
    return new ProtobufFields<>(ByteBuffer.wrap(message), malformed);
  }

  /** A varint or fixed64 field. */
  public long number(long field) {
    return numbers.getOrDefault(field, 0L);
  }

  /** A bytes field, or packed numbers. */
  public byte[] content(long field) {
    ByteBuffer slice = contents.getOrDefault(field, List.of(ByteBuffer.allocate(0))).getLast();
    byte[] content = new byte[slice.remaining()];
    slice.get(0, content);
    return content;
  }

  public String text(long field) throws E {
    return decode(ByteBuffer.wrap(content(field)));
  }

  public List<String> texts(long field) throws E {
    List<String> texts = new ArrayList<>();
    for (ByteBuffer slice : contents.getOrDefault(field, List.of())) {
      texts.add(decode(slice.duplicate()));
    }
    return texts;
  }

  List<ProtobufFields<E>> messages(long field) throws E {
    List<ProtobufFields<E>> messages = new ArrayList<>();
    for (ByteBuffer slice : contents.getOrDefault(field, List.of())) {
      messages.add(new ProtobufFields<>(slice.duplicate(), malformed));
    }
    return messages;
  }

  private String decode(ByteBuffer content) throws E {
    try {
      return UTF_8.newDecoder().decode(content).toString();
    } catch (CharacterCodingException ignored) {
      throw malformed.get();
    }
  }

  private ByteBuffer readSlice(ByteBuffer in) throws E {
    long size = readVarint(in);
    if (size < 0 || size > in.remaining()) {
      throw malformed.get();
    }
    ByteBuffer slice = in.slice(in.position(), (int) size);
    in.position(in.position() + (int) size);
    return slice;
  }

  private long readVarint(ByteBuffer in) throws E {
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      byte b = in.get();
      value |= (long) (b & 0x7f) << shift;
      if (b >= 0) {
        return value;
      }
    }
    throw malformed.get();
  }
}
