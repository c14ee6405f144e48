package io.spike.nexus.token;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The part of a token that its MAC covers.
 *
 * @param keyVersion the version of the token key; 0 for the name key, which tokens do not mention
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record SignedClaims(int keyVersion, byte[] claims) {

  /** No format of {@link Token} starts with this byte. */
  private static final byte VERSION_MARKER = 0;
  private static final int PREFIX_BYTES = 1 + Integer.BYTES;

  static SignedClaims decode(byte[] bytes) {
    return bytes.length > PREFIX_BYTES && bytes[0] == VERSION_MARKER
        ? new SignedClaims(ByteBuffer.wrap(bytes).getInt(1), Arrays.copyOfRange(bytes, PREFIX_BYTES, bytes.length))
        : new SignedClaims(0, bytes);
  }

  byte[] encode() {
    return keyVersion == 0
        ? claims
        : ByteBuffer.allocate(PREFIX_BYTES + claims.length).put(VERSION_MARKER).putInt(keyVersion).put(claims).array();
  }
}
