package io.spike.store.proposal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.entry.BlindedName;
import java.nio.ByteBuffer;

/**
 * Computes a request's fingerprint: the keyed hash of its content, by which the log distinguishes a retry from another
 * request with the same ID. docs/reference/verify.md has the format.
 */
final class Fingerprint {

  /** Not the code of any subject, which a canonical command begins with. */
  private static final byte REQUEST_HASH_MARKER = (byte) 0xff;

  private Fingerprint() {}

  /** Takes the proposal's first mutation, and its command as it is submitted. */
  static byte[] of(TenantKeys keys, BlindedName requestId, Mutation first, Command command) {
    if (first instanceof Mutation.Planned planned) {
      return ofRequestHash(keys, requestId, planned.requestHash());
    }
    byte[] canonical = canonicalBytes(first, command);
    try {
      return keys.fingerprint(requestId, canonical);
    } finally {
      Crypto.wipe(canonical);
    }
  }

  static byte[] ofRequestHash(TenantKeys keys, BlindedName requestId, byte[] requestHash) {
    return keys.fingerprint(requestId,
        ByteBuffer.allocate(1 + requestHash.length).put(REQUEST_HASH_MARKER).put(requestHash).array());
  }

  /** The same mutation yields the same bytes, whichever API it came through. */
  private static byte[] canonicalBytes(Mutation mutation, Command command) {
    byte[] path = mutation.path().getBytes(UTF_8);
    byte[] content = mutation.content();
    byte[] salt = mutation.salt();
    Command.RequestFingerprint fields = command.fingerprint();
    ByteBuffer out = ByteBuffer
        .allocate(1 + 2 + 4 + path.length + 4 + 8 * fields.numbers().size() + 1 + 8 + 4 + content.length + salt.length);
    out.put((byte) fields.kind().subject().code()).putShort((short) fields.kind().code()).putInt(path.length).put(path);
    out.putInt(fields.numbers().size());
    fields.numbers().forEach(out::putLong);
    out.put((byte) (fields.expectedVersion().isPresent() ? 1 : 0)).putLong(fields.expectedVersion().orElse(0));
    return out.putInt(content.length).put(content).put(salt).array();
  }
}
