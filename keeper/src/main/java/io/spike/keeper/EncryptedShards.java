package io.spike.keeper;

import io.spike.store.crypto.SecretBytes;
import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the root key shards that a Keeper holds across a power loss, encrypted by a program that the operator
 * chooses. {@code PROGRAM seal FILE} receives them on standard input and {@code PROGRAM open FILE} returns them on
 * standard output. The plaintext exists only in memory and in that pipe. Thread-safe; runs the program once at a time.
 */
final class EncryptedShards implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(EncryptedShards.class);
  private static final int MAX_OUTPUT_BYTES = 4096;
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);

  private final Path program;
  private final Path file;
  private final HeldShards shards;
  private final Duration timeout;
  private final ExecutorService worker = Executors
      .newSingleThreadExecutor(Thread.ofPlatform().daemon().name("keeper-encrypt").factory());
  private final AtomicBoolean saveQueued = new AtomicBoolean();
  /** The file's plaintext; null if unknown. Used only by the worker after construction. */
  private @Nullable SecretBytes savedPlaintext;

  /**
   * Restores saved shards, if there are any. If decryption fails, the Keeper starts empty, as it would without
   * persistence.
   */
  EncryptedShards(Path program, Path file, HeldShards shards) {
    this(program, file, shards, DEFAULT_TIMEOUT);
  }

  /** @param timeout time limit for one run of the program, after which it is killed */
  EncryptedShards(Path program, Path file, HeldShards shards, Duration timeout) {
    this.program = program;
    this.file = file;
    this.shards = shards;
    this.timeout = timeout;
    if (!Files.exists(file)) {
      return;
    }
    byte[] decrypted = new byte[0];
    try {
      decrypted = runProgram("open", file, new byte[0]);
      shards.restore(decrypted);
      savedPlaintext = SecretBytes.copyOf(decrypted);
      LOG.info("loaded the encrypted shards from {}", file);
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn("cannot decrypt the shards in {}: {}; waiting for Nexus to send them", file, e.getMessage());
    } finally {
      Arrays.fill(decrypted, (byte) 0);
    }
  }

  /** Saves the current shards asynchronously, unless the file already holds them. */
  void save() {
    if (!saveQueued.getAndSet(true)) {
      worker.execute(this::saveNow);
    }
  }

  private void saveNow() {
    saveQueued.set(false);
    byte[] plaintext = shards.encodeAll();
    try {
      if (savedPlaintext != null && savedPlaintext.matches(plaintext)) {
        return;
      }
      Path temporaryFile = file.resolveSibling(file.getFileName() + ".new");
      Files.deleteIfExists(temporaryFile);
      runProgram("seal", temporaryFile, plaintext);
      FileTrees.force(temporaryFile);
      wipeSavedPlaintext();
      Files.move(temporaryFile, file, StandardCopyOption.ATOMIC_MOVE);
      FileTrees.force(Objects.requireNonNull(file.getParent(), "the shard file has no parent directory"));
      savedPlaintext = SecretBytes.copyOf(plaintext);
    } catch (IOException e) {
      LOG.error(
          "cannot save the encrypted shards to {}: {}; they would not survive a power loss. Will retry "
              + "the next time Nexus sends them",
          file, e.getMessage());
    } finally {
      Arrays.fill(plaintext, (byte) 0);
    }
  }

  private void wipeSavedPlaintext() {
    if (savedPlaintext != null) {
      savedPlaintext.close();
      savedPlaintext = null;
    }
  }

  private byte[] runProgram(String action, Path shardFile, byte[] input) throws IOException {
    Process process = new ProcessBuilder(program.toString(), action, shardFile.toString())
        .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try (OutputStream stdin = process.getOutputStream(); InputStream stdout = process.getInputStream()) {
      stdin.write(input);
      stdin.close();
      if (!process.waitFor(timeout)) {
        throw new IOException(program + " " + action + " timed out after " + timeout.toSeconds() + " s");
      }
      if (process.exitValue() != 0) {
        throw new IOException(program + " " + action + " failed with exit status " + process.exitValue());
      }
      // All its output is already in the pipe, which a leftover child process may hold open.
      return stdout.readNBytes(Math.min(stdout.available(), MAX_OUTPUT_BYTES));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  /** Waits until the current shards are saved or saving has failed. */
  @Override
  public void close() {
    worker.close();
    wipeSavedPlaintext();
  }
}
