package io.spike.keeper;

import io.spike.api.RestoreRequest;
import io.spike.api.wire.RecoveryText;
import io.spike.store.crypto.SecretBytes;
import java.util.Objects;

/**
 * Converts a Shamir shard of the root key between locked memory and the {@link RecoveryText} that operators keep. Pure
 * functions.
 */
public final class ShardText {

  private ShardText() {}

  /** Lower-case hex, no newline; the caller wipes the result. */
  public static byte[] print(Shard shard) {
    return shard.value().use(value -> RecoveryText.print(shard.index(), value));
  }

  /** A holder's shard with its label and a newline; the caller wipes the result. */
  public static byte[] printLine(Shard shard, String label) {
    return shard.value().use(value -> RecoveryText.printLine(shard.index(), value, label));
  }

  /**
   * Parses the format of {@link #print}, ignoring the case of digits and surrounding white space; the caller wipes
   * {@code text}. Throws {@link IllegalArgumentException} with one sentence that never quotes the text.
   */
  public static Shard parse(byte[] text) {
    try (RestoreRequest parsed = RecoveryText.parse(text)) {
      if (parsed.id() < 1 || parsed.id() > Shard.MAX_INDEX) {
        throw new IllegalArgumentException("a shard's index must be a number from 1 to " + Shard.MAX_INDEX);
      }
      return new Shard((int) parsed.id(), SecretBytes.copyOf(Objects.requireNonNull(parsed.shard())));
    }
  }
}
