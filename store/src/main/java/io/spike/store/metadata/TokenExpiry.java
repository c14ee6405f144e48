package io.spike.store.metadata;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.crypto.DecryptionException;

/**
 * A stored record that overrides the expiry stated in an access token, for example to revoke it.
 *
 * @param expiresAt nanoseconds since 1970; 0 if the token was revoked
 */
public record TokenExpiry(long expiresAt) {

  private static final String TOKEN_PREFIX = "token/";

  /** The name of the metadata record for the token with this hash. */
  public static String recordName(String hash) {
    return TOKEN_PREFIX + hash;
  }

  public static boolean isRecordName(String name) {
    return name.startsWith(TOKEN_PREFIX);
  }

  /** The record's text: protobuf. */
  public byte[] encode() {
    return io.spike.store.proto.TokenTerm.newBuilder().setUntil(expiresAt).build().toByteArray();
  }

  public static TokenExpiry decode(byte[] content) throws DecryptionException {
    try {
      return new TokenExpiry(io.spike.store.proto.TokenTerm.parseFrom(content).getUntil());
    } catch (InvalidProtocolBufferException e) {
      throw new DecryptionException("malformed token metadata: " + e.getMessage());
    }
  }
}
