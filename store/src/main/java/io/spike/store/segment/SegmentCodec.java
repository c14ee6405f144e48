package io.spike.store.segment;

import static io.spike.store.proposal.ProtoFields.require;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** Parses and compresses the rows of segments. Malformed input throws {@link IllegalArgumentException}. */
public final class SegmentCodec {

  private static final int MAX_INFLATED_BYTES = 32 << 20;

  private SegmentCodec() {}

  public static <T> T parse(Parser<T> parser, byte[] bytes) {
    try {
      return parser.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("a row of a segment is malformed", e);
    }
  }

  /** The zlib format of RFC 1950. */
  public static byte[] compress(byte[] bytes) {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (DeflaterOutputStream out = new DeflaterOutputStream(compressed)) {
      out.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return compressed.toByteArray();
  }

  public static <T> T parseCompressed(Parser<T> parser, byte[] compressed) {
    try (InflaterInputStream in = new InflaterInputStream(new ByteArrayInputStream(compressed))) {
      byte[] bytes = in.readNBytes(MAX_INFLATED_BYTES);
      require(in.read() < 0);
      return parse(parser, bytes);
    } catch (IOException e) {
      throw new IllegalArgumentException("a row of a segment cannot be decompressed", e);
    }
  }
}
