package io.spike.store.backup;

import io.spike.store.crypto.Crypto;
import io.spike.store.log.LogChunk;
import io.spike.store.log.LogCopy;
import io.spike.store.rocks.Change;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Objects;

/** Hashes all rows of a log, ciphertext included, which the Merkle and state roots only commit to. */
public final class RowHash {

  private RowHash() {}

  public static byte[] of(LogCopy log) throws IOException {
    MessageDigest digest = Crypto.sha256();
    log.writeChunks(new byte[LogChunk.ID_BYTES], chunk -> chunk.rows().forEach(row -> add(row, digest)));
    return digest.digest();
  }

  public static byte[] ofBackup(InputStream file) throws IOException {
    MessageDigest digest = Crypto.sha256();
    BackupFile.read(file, (chunk, _) -> chunk.rows().forEach(row -> add(row, digest)));
    return digest.digest();
  }

  private static void add(Change row, MessageDigest digest) {
    byte[] value = Objects.requireNonNull(row.value());
    digest.update(ByteBuffer.allocate(3 * Integer.BYTES).putInt(row.family().number()).putInt(row.key().length)
        .putInt(value.length).array());
    digest.update(row.key());
    digest.update(value);
  }
}
