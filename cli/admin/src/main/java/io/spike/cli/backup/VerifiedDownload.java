package io.spike.cli.backup;

import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.store.backup.Backup;
import io.spike.store.backup.BackupFile;
import io.spike.store.files.DamagedException;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Verifies a backup while it is downloaded. */
final class VerifiedDownload {
  @FunctionalInterface
  interface Source {
    void writeTo(OutputStream target) throws IOException;
  }

  private VerifiedDownload() {}

  /** Copies the backup to {@code file}; fails with {@link ExitCode#VERIFICATION_FAILED} if it is damaged. */
  static Backup copy(Source source, OutputStream file) throws IOException, CommandException {
    Pipe pipe = Pipe.open();
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      CompletableFuture<Backup> verified = CompletableFuture.supplyAsync(() -> verify(pipe, file), thread);
      try (OutputStream download = Channels.newOutputStream(pipe.sink())) {
        source.writeTo(download);
      } catch (IOException e) {
        // The pipe breaks when the verification fails, which has the cause.
        await(verified);
        throw e;
      }
      return await(verified);
    } catch (DamagedException e) {
      throw new CommandException(ExitCode.VERIFICATION_FAILED,
          "the backup failed verification and was not saved: " + e.getMessage() + "; try again.");
    }
  }

  private static Backup verify(Pipe pipe, OutputStream file) {
    try (InputStream in = new BufferedInputStream(new FilterInputStream(Channels.newInputStream(pipe.source())) {
      /** The only method that the buffer reads with. */
      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = super.read(bytes, offset, length);
        if (count > 0)
          file.write(bytes, offset, count);
        return count;
      }
    })) {
      return BackupFile.read(in, (_, _) -> {});
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Backup await(CompletableFuture<Backup> verified) throws IOException {
    try {
      return verified.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof UncheckedIOException failure)
        throw Objects.requireNonNull(failure.getCause());
      throw e;
    }
  }
}
