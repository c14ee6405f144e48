package io.spike.keeper.sealer;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Encrypts a Keeper's shards to a file, and decrypts them. The message of an exception gives the cause and holds no
 * secret. Not thread-safe.
 */
public interface Sealer extends AutoCloseable {

  /** More than any sealer's plaintext, key or file. */
  int MAX_BYTES = 16 * 1024;

  /** Creates {@code file}. The caller wipes {@code plaintext}. */
  void seal(byte[] plaintext, Path file) throws IOException;

  /** Returns the plaintext, which the caller wipes. */
  byte[] open(Path file) throws IOException;

  @Override
  default void close() {}
}
