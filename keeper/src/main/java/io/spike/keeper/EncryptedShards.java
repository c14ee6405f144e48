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
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private final Path program;
  private final Path file;
  private final HeldShards shards;
  private final Duration limit;
  private final ExecutorService worker = Executors
      .newSingleThreadExecutor(Thread.ofPlatform().daemon().name("keeper-encrypt").factory());
  private final AtomicBoolean waiting = new AtomicBoolean();
  /** The file's plaintext; null if unknown. Used only by the worker after construction. */
  private @Nullable SecretBytes saved;

  /**
   * Restores saved shards, if there are any. If decryption fails, the Keeper starts empty, as it would without
   * persistence.
   */
  EncryptedShards(Path program, Path file, HeldShards shards) {
    this(program, file, shards, LIMIT);
  }

  /** @param limit time limit for one run of the program, after which it is killed */
  EncryptedShards(Path program, Path file, HeldShards shards, Duration limit) {
    this.program = program;
    this.file = file;
    this.shards = shards;
    this.limit = limit;
    if (!Files.exists(file)) {
      return;
    }
    byte[] opened = new byte[0];
    try {
      opened = run("open", file, new byte[0]);
      shards.restore(opened);
      saved = SecretBytes.copyOf(opened);
      LOG.info("loaded the encrypted shards from {}", file);
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn("cannot decrypt the shards in {}: {}; waiting for Nexus to send them", file, e.getMessage());
    } finally {
      Arrays.fill(opened, (byte) 0);
    }
  }

  /** Saves the current shards asynchronously, unless the file already holds them. */
  void save() {
    if (!waiting.getAndSet(true)) {
      worker.execute(this::encrypt);
    }
  }

  private void encrypt() {
    waiting.set(false);
    byte[] all = shards.all();
    try {
      if (saved != null && saved.matches(all)) {
        return;
      }
      Path fresh = file.resolveSibling(file.getFileName() + ".new");
      Files.deleteIfExists(fresh);
      run("seal", fresh, all);
      FileTrees.force(fresh);
      forgetSaved();
      Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
      FileTrees.force(Objects.requireNonNull(file.getParent(), "the shard file has no parent directory"));
      saved = SecretBytes.copyOf(all);
    } catch (IOException e) {
      LOG.error(
          "cannot save the encrypted shards to {}: {}; they would not survive a power loss. Will retry "
              + "the next time Nexus sends them",
          file, e.getMessage());
    } finally {
      Arrays.fill(all, (byte) 0);
    }
  }

  private void forgetSaved() {
    if (saved != null) {
      saved.close();
      saved = null;
    }
  }

  private byte[] run(String what, Path where, byte[] in) throws IOException {
    Process process = new ProcessBuilder(program.toString(), what, where.toString())
        .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try (OutputStream to = process.getOutputStream(); InputStream from = process.getInputStream()) {
      to.write(in);
      to.close();
      if (!process.waitFor(limit)) {
        throw new IOException(program + " " + what + " timed out after " + limit.toSeconds() + " s");
      }
      if (process.exitValue() != 0) {
        throw new IOException(program + " " + what + " failed with exit status " + process.exitValue());
      }
      // All its output is already in the pipe, which a leftover child process may hold open.
      return from.readNBytes(Math.min(from.available(), MAX_OUTPUT_BYTES));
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
    forgetSaved();
  }
}
