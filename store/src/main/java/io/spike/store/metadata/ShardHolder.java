package io.spike.store.metadata;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.ByteString;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SecretBytes;
import java.util.regex.Pattern;

/**
 * A person to whom the cluster encrypts a recovery shard.
 *
 * @param challengeKey random bytes from which the responses to this holder's challenges are derived
 * @param confirmedAt the time of the newest challenge that the holder has decrypted, in seconds since 1970; 0 for none
 */
public record ShardHolder(String name, HolderKey key, ByteString challengeKey, long confirmedAt) {

  /** Names become part of file names. */
  public static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,39}");

  public byte[] challengeMac(String text) {
    try (SecretBytes macKey = SecretBytes.copyAndWipe(challengeKey.toByteArray())) {
      return Crypto.hmac(macKey, text.getBytes(US_ASCII));
    }
  }

  /** Only a confirmed holder receives shards, and counts toward the threshold. */
  public boolean isConfirmed() {
    return confirmedAt != 0;
  }

  /** Omits the challenge key. */
  @Override
  public String toString() {
    return name + " (" + key.fingerprint() + ")";
  }
}
