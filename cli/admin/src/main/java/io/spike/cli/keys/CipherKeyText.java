package io.spike.cli.keys;

import io.spike.api.wire.HexBytes;
import io.spike.cli.line.CommandException;
import io.spike.keeper.Shamir;
import io.spike.keeper.Shard;
import io.spike.keeper.ShardText;
import io.spike.store.crypto.SecretBytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The encryption key of a Go SPIKE deployment, parsed from the input of {@code spike operator import-cipher-key}: 64
 * hex digits, or concatenated recovery shards with or without newlines.
 *
 * @param key 32 bytes, wiped on close
 * @param combined whether it was combined from shards; mismatched shards silently give a wrong key
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record CipherKeyText(byte[] key, boolean combined) implements AutoCloseable {

  private static final byte[] SHARD_PREFIX = "spike:".getBytes(StandardCharsets.US_ASCII);
  private static final int KEY_BYTES = 32;

  /** Reads either form; {@code text} is left for the caller to wipe. */
  static CipherKeyText parse(byte[] text) throws CommandException {
    int from = 0;
    int to = text.length;
    while (from < to && text[from] <= ' ') {
      from++;
    }
    while (to > from && text[to - 1] <= ' ') {
      to--;
    }
    return isShardStart(text, from)
        ? new CipherKeyText(combineShards(text, from, to), true)
        : new CipherKeyText(parseHex(text, from, to), false);
  }

  private static boolean isShardStart(byte[] text, int at) {
    return at + SHARD_PREFIX.length <= text.length
        && Arrays.equals(text, at, at + SHARD_PREFIX.length, SHARD_PREFIX, 0, SHARD_PREFIX.length);
  }

  private static byte[] combineShards(byte[] text, int from, int to) throws CommandException {
    List<Shard> shards = new ArrayList<>();
    try {
      int start = from;
      for (int at = from + 1; at <= to; at++) {
        if (at == to || isShardStart(text, at)) {
          shards.add(parseShard(text, start, at));
          start = at;
        }
      }
      try (SecretBytes key = Shamir.combine(shards)) {
        return key.copy();
      }
    } catch (IllegalArgumentException e) {
      throw CommandException.usage("the shards cannot be combined: " + e.getMessage() + ".");
    } finally {
      shards.forEach(Shard::close);
    }
  }

  private static Shard parseShard(byte[] text, int from, int to) {
    byte[] shardText = Arrays.copyOfRange(text, from, to);
    try {
      return ShardText.parse(shardText);
    } finally {
      Arrays.fill(shardText, (byte) 0);
    }
  }

  private static byte[] parseHex(byte[] text, int from, int to) throws CommandException {
    byte[] key = new byte[KEY_BYTES];
    if (to - from == 2 * KEY_BYTES && HexBytes.read(text, from, key))
      return key;
    throw CommandException
        .usage("invalid key: expected 64 hex digits, or recovery shards of the form spike:<index>:<64 hex digits>.");
  }

  /** Shows whether the key came from shards, never the key. */
  @Override
  public String toString() {
    return "CipherKeyText[" + (combined ? "from shards]" : "from digits]");
  }

  @Override
  public void close() {
    Arrays.fill(key, (byte) 0);
  }
}
