package io.spike.store.metadata;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.crypto.DecryptionException;

/**
 * A stored record that overrides the expiry stated in an access token, for example to revoke it.
 *
 * @param expiresAt nanoseconds since 1970; 0 if the token was revoked
 */
public record TokenExpiry(long expiresAt) {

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
