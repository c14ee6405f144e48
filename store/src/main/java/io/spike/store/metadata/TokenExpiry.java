package io.spike.store.metadata;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.crypto.DecryptionException;

/**
 * Overrides the expiry stated in a token.
 *
 * @param until nanoseconds since 1970; 0 if the token was revoked
 */
public record TokenExpiry(long until) {

  private static final String TOKEN = "token/";

  /** The name of the metadata record for the token with this hash. */
  public static String name(String hash) {
    return TOKEN + hash;
  }

  /** The record's text: protobuf. */
  public byte[] encode() {
    return io.spike.store.proto.TokenTerm.newBuilder().setUntil(until).build().toByteArray();
  }

  public static TokenExpiry decode(byte[] content) throws DecryptionException {
    try {
      return new TokenExpiry(io.spike.store.proto.TokenTerm.parseFrom(content).getUntil());
    } catch (InvalidProtocolBufferException e) {
      throw new DecryptionException("malformed token metadata: " + e.getMessage());
    }
  }
}
