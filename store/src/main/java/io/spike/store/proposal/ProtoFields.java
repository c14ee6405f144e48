package io.spike.store.proposal;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.List;

/** Helpers for the wire format of commands. Readers throw {@link IllegalArgumentException} for malformed input. */
public final class ProtoFields {

  private ProtoFields() {}

  /** Wraps the bytes without copying. */
  public static ByteString wrap(byte[] bytes) {
    return UnsafeByteOperations.unsafeWrap(bytes);
  }

  /** Wraps each array without copying. */
  public static List<ByteString> wrap(List<byte[]> all) {
    return all.stream().map(ProtoFields::wrap).toList();
  }

  /** The bytes, which must have exactly this length. */
  public static byte[] requireLength(ByteString bytes, int length) {
    require(bytes.size() == length);
    return bytes.toByteArray();
  }

  /** Throws unless it holds. */
  public static void require(boolean condition) {
    if (!condition) {
      throw new IllegalArgumentException("malformed proposal");
    }
  }
}
