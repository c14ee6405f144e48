package io.spike.cli.io;

import io.spike.api.RestoreRequest;
import io.spike.api.wire.RecoveryText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Keeps a mistyped output name from destroying a recovery shard, which often lies beside the backups. */
final class ShardFileGuard {

  private static final int MAX_SHARD_FILE_BYTES = 4096;

  private ShardFileGuard() {}

  static void requireNoShard(Path file) throws IOException {
    if (Files.isReadable(file) && Files.size(file) <= MAX_SHARD_FILE_BYTES && holdsShard(file))
      throw new IOException("it holds a recovery shard; name another file");
  }

  private static boolean holdsShard(Path file) throws IOException {
    byte[] text = Files.readAllBytes(file);
    try (RestoreRequest _ = RecoveryText.parse(text)) {
      return true;
    } catch (IllegalArgumentException _) {
      return false;
    } finally {
      Arrays.fill(text, (byte) 0);
    }
  }
}
