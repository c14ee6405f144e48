package io.spike.store.metadata;

import com.google.protobuf.ByteString;
import java.util.List;

/**
 * What the cluster keeps of a holder's OpenPGP public key.
 *
 * @param fingerprint of the primary key, as GnuPG prints it
 * @param encryptionKey the packet of the key or subkey that shards are encrypted to; empty if the key is revoked
 * @param addresses the e-mail addresses of its user IDs, in lower case
 * @param expiresAt seconds since 1970; 0 for never
 */
public record HolderKey(String fingerprint, ByteString encryptionKey, List<String> addresses, long expiresAt,
    boolean isRevoked) {

  /** Whether both are the same key, apart from its expiry and user IDs. */
  public boolean isSameAs(HolderKey other) {
    return fingerprint.equals(other.fingerprint) && encryptionKey.equals(other.encryptionKey);
  }

  public boolean isExpiredAt(long epochSecond) {
    return expiresAt != 0 && expiresAt <= epochSecond;
  }
}
