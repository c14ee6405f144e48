package io.spike.nexus.backupservice;

import io.spike.api.Reason;
import io.spike.nexus.call.Failure;
import io.spike.store.EventStore;
import io.spike.store.backup.Backup;
import io.spike.store.files.DamagedException;
import io.spike.store.files.FileTrees;
import io.spike.store.log.LogStore;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.UUID;

/**
 * Temporary storage for backups. Each is written in full before it is sent, so a slow reader never blocks the store.
 * Leaves enough free disk space for the node. Thread-safe.
 */
public final class BackupSpool {

  private static final int BUFFER_BYTES = 256 * 1024;
  private static final int MIB_SHIFT = 20;

  private final EventStore store;
  private final Path directory;
  private final long reservedBytes;

  private BackupSpool(EventStore store, Path directory, long reservedBytes) {
    this.store = store;
    this.directory = directory;
    this.reservedBytes = reservedBytes;
  }

  /** Deletes files left by a crash, before free disk space is measured. */
  public static void clear(Path directory) throws IOException {
    FileTrees.delete(directory);
  }

  /** Creates {@code directory}; backups must leave {@code reservedBytes} bytes of disk space free. */
  public static BackupSpool open(Path directory, EventStore store, long reservedBytes) throws IOException {
    Files.createDirectories(directory);
    return new BackupSpool(store, directory, reservedBytes);
  }

  /** A backup on disk; the caller deletes {@code file}. */
  public record SpooledBackup(Path file, Backup backup) implements AutoCloseable {

    /** Opens the backup; closing the stream deletes the file. */
    InputStream openAndDeleteOnClose() throws IOException {
      return Files.newInputStream(file, StandardOpenOption.READ, StandardOpenOption.DELETE_ON_CLOSE);
    }

    @Override
    public void close() throws IOException {
      Files.deleteIfExists(file);
    }
  }

  /**
   * Backs up the current log, blocking until done.
   *
   * @throws Failure not ready, if that would leave too little disk space
   */
  public SpooledBackup create() throws Failure, IOException, InterruptedException {
    requireFreeSpace(store.log().databaseLoad().map(LogStore.DatabaseLoad::bytes).orElse(0L));
    Path file = directory.resolve(UUID.randomUUID() + ".backup");
    boolean created = false;
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file, StandardOpenOption.CREATE_NEW),
        BUFFER_BYTES)) {
      Backup backup = store.backups().write(out);
      created = true;
      return new SpooledBackup(file, backup);
    } finally {
      if (!created) {
        Files.deleteIfExists(file);
      }
    }
  }

  private void requireFreeSpace(long bytes) throws Failure, IOException {
    long free = Files.getFileStore(directory).getUsableSpace();
    if (free - bytes < reservedBytes) {
      throw Failure.notReady(Reason.OVERLOADED,
          "not enough disk space: the backup needs " + Math.ceilDiv(bytes, 1L << MIB_SHIFT) + " MiB, but this node has "
              + (free >> MIB_SHIFT) + " MiB free and must reserve " + (reservedBytes >> MIB_SHIFT) + " MiB");
    }
  }

  /** Verifies that {@code copy} is the spooled backup, by restoring it in that file's place. Closes both. */
  void verifyByRestore(SpooledBackup spooled, InputStream copy) throws IOException {
    try (copy; Scratch scratch = newScratch()) {
      spooled.close();
      Backup restored = store.backups().testRestore(new BufferedInputStream(copy, BUFFER_BYTES), scratch.directory);
      if (!Arrays.equals(restored.hash(), spooled.backup.hash())) {
        throw new DamagedException("the target returned another backup than the one that was uploaded", null);
      }
    }
  }

  /** An empty directory that is deleted on close. */
  record Scratch(Path directory) implements AutoCloseable {
    @Override
    public void close() throws IOException {
      FileTrees.delete(directory);
    }
  }

  Scratch newScratch() throws IOException {
    return new Scratch(Files.createDirectory(directory.resolve(UUID.randomUUID().toString())));
  }
}
