package io.spike.nexus.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.store.crypto.Crypto;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A SHA-256 hash of a write request's arguments, by which a retry is told apart from a reuse of its request ID. A retry
 * may reach a node of another version, so existing encodings must not change.
 */
public final class RequestDigest {

  private static final long ABSENT = -1;

  private final MessageDigest hash = Crypto.sha256();

  public RequestDigest add(long number) {
    hash.update(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    return this;
  }

  public RequestDigest add(OptionalLong number) {
    return number.isPresent() ? add(0).add(number.getAsLong()) : add(ABSENT);
  }

  public RequestDigest add(byte @Nullable [] bytes) {
    if (bytes == null) {
      return add(ABSENT);
    }
    add(bytes.length).hash.update(bytes);
    return this;
  }

  /** Adds the text form of a string, number, boolean or instant. */
  public RequestDigest addText(@Nullable Object value) {
    return add(value == null ? null : value.toString().getBytes(UTF_8));
  }

  /** Adds a temporary copy of secret values, and wipes it. */
  public RequestDigest addAndWipe(byte[] copy) {
    add(copy);
    Crypto.wipe(copy);
    return this;
  }

  public byte[] finish() {
    return hash.digest();
  }
}
