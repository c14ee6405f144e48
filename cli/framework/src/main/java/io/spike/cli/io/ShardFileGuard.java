package io.spike.cli.io;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.api.RestoreRequest;
import io.spike.api.wire.RecoveryText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Keeps a mistyped output name from destroying key shards, which often lie beside the backups. */
public final class ShardFileGuard {

  private static final String HOLDS_SHARD = "it holds a recovery shard; name another file";
  private static final String HOLDS_MESSAGE = "it holds an OpenPGP message, such as a holder's shard; name another file";
  /** The names that the product and its manual give to shard files. */
  private static final String SHARD_NAMES = "spike\\.recovery\\..*|dev-recovery"
      + "|shards?(-\\d+)?\\.(txt|asc|sealed)(\\..*)?"
      + "|.*-(shard|root\\d+-set\\d+-need\\d+-.*)\\.asc";

  private ShardFileGuard() {}

  /** For output that is never a shard. Also refuses a file that may be one. */
  public static void requireNoShard(Path file) throws IOException {
    if (!needsContentCheck(file))
      return;
    if (holdsShard(file))
      throw new IOException(HOLDS_SHARD);
    if (holdsMessage(file))
      throw new IOException(HOLDS_MESSAGE);
  }

  /** For secret values. A secret can be a shard itself, and then replaces the file of its previous version. */
  static void requireReplaceable(Path file, Path replacement) throws IOException {
    if (!needsContentCheck(file))
      return;
    if (holdsShard(file) && !holdsShard(replacement))
      throw new IOException(HOLDS_SHARD);
    // Holders' files have this extension. A script may reuse another file for several secrets, encrypted or not.
    if (file.toString().endsWith(".asc") && holdsMessage(file) && !holdsMessage(replacement))
      throw new IOException(HOLDS_MESSAGE);
  }

  /** Only the name of an unreadable file is checked, because scripts give their output to another user and replace it later. */
  private static boolean needsContentCheck(Path file) throws IOException {
    if (!Files.isRegularFile(file) || Files.size(file) == 0 || Files.size(file) > ShardReader.MAX_INPUT_BYTES)
      return false;
    if (Files.isReadable(file))
      return true;
    if (isNamedLikeShard(file))
      throw new IOException("it is unreadable, and named like a recovery shard; remove it or name another file");
    return false;
  }

  static boolean isNamedLikeShard(Path file) {
    return String.valueOf(file.getFileName()).matches(SHARD_NAMES);
  }

  private static boolean holdsMessage(Path file) throws IOException {
    return startsWith(file, "-----BEGIN PGP MESSAGE-----");
  }

  /**
   * Whether the file is a Keeper's sealed file, starts with a shard, or has one on a line of its own. Indented lines
   * do not count, because a user's text in an earlier YAML export must not block the next one.
   */
  private static boolean holdsShard(Path file) throws IOException {
    byte[] text = readStart(file, ShardReader.MAX_INPUT_BYTES);
    try {
      int from = 0;
      for (int to = 0; to <= text.length; to++) {
        if (to < text.length && text[to] != '\n')
          continue;
        if (from < to && text[from] != ' ' && isShard(Arrays.copyOfRange(text, from, to)))
          return true;
        from = to + 1;
      }
      return isShard(firstWord(text)) || startsWith(file, "spike-shards 1 ");
    } finally {
      Arrays.fill(text, (byte) 0);
    }
  }

  private static byte[] firstWord(byte[] text) {
    int from = 0;
    while (from < text.length && text[from] <= ' ') {
      from++;
    }
    int to = from;
    while (to < text.length && text[to] > ' ') {
      to++;
    }
    return Arrays.copyOfRange(text, from, to);
  }

  /** Wipes {@code line}. */
  private static boolean isShard(byte[] line) {
    try (RestoreRequest _ = RecoveryText.parse(line)) {
      return true;
    } catch (IllegalArgumentException _) {
      return false;
    } finally {
      Arrays.fill(line, (byte) 0);
    }
  }

  private static boolean startsWith(Path file, String prefix) throws IOException {
    byte[] start = readStart(file, prefix.length());
    try {
      return Arrays.equals(start, prefix.getBytes(US_ASCII));
    } finally {
      Arrays.fill(start, (byte) 0);
    }
  }

  private static byte[] readStart(Path file, int length) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(length);
    }
  }
}
