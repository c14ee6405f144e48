package io.spike.store.metadata;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.crypto.UnopenableException;

/**
 * When a token ends, where that is not what it says itself.
 *
 * @param until nanoseconds since 1970; 0: it was revoked
 */
public record TokenExpiry(long until) {

  private static final String TOKEN = "token/";

  /** The name of the note about the token with this hash. */
  public static String name(String hash) {
    return TOKEN + hash;
  }

  /** The text of the note: protobuf. */
  public byte[] encode() {
    return io.spike.store.proto.TokenTerm.newBuilder().setUntil(until).build().toByteArray();
  }

  /** Reads what {@link #encode} wrote. */
  public static TokenExpiry decode(byte[] content) throws UnopenableException {
    try {
      return new TokenExpiry(io.spike.store.proto.TokenTerm.parseFrom(content).getUntil());
    } catch (InvalidProtocolBufferException e) {
      throw new UnopenableException("the note is not about a token: " + e.getMessage());
    }
  }
}
