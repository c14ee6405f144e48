package io.spike.nexus.cipher;

import io.spike.api.Reason;
import io.spike.nexus.call.BulkInputStream;
import io.spike.nexus.call.Failure;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Temporary storage for large ciphertexts, never plaintext. Files are unlinked as soon as they are opened, so a crash
 * leaves nothing. Thread-safe.
 */
final class CiphertextSpool {

  /** The maximum number of concurrent ciphertexts. */
  private static final int MAX_OPEN_FILES = 4;

  private final Path directory;
  private final Semaphore freeSlots = new Semaphore(MAX_OPEN_FILES);

  private CiphertextSpool(Path directory) {
    this.directory = directory;
  }

  /** Uses {@code directory}, creating or emptying it. */
  static CiphertextSpool create(Path directory) throws IOException {
    Files.createDirectories(directory);
    try (DirectoryStream<Path> leftoverFiles = Files.newDirectoryStream(directory)) {
      for (Path file : leftoverFiles) {
        Files.delete(file);
      }
    }
    return new CiphertextSpool(directory);
  }

  /** The caller closes the result. Throws a not-ready {@link Failure} if too many are open. */
  SpoolFile open() throws Failure, IOException {
    if (!freeSlots.tryAcquire()) {
      throw Failure.notReady(Reason.OVERLOADED,
          "this node is processing too many large cipher payloads; retry, or use another node");
    }
    boolean opened = false;
    try {
      Path file = directory.resolve(UUID.randomUUID().toString());
      FileChannel channel = FileChannel.open(file,
          Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE),
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      Files.delete(file);
      opened = true;
      return new SpoolFile(channel);
    } finally {
      if (!opened) {
        freeSlots.release();
      }
    }
  }

  /** One ciphertext; used by one thread at a time. */
  final class SpoolFile implements AutoCloseable {

    private static final int BUFFER_BYTES = 64 * 1024;

    private final FileChannel file;
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile boolean ioFailed;

    private SpoolFile(FileChannel file) {
      this.file = file;
    }

    /** Appends; to be closed before anything is read. */
    OutputStream openOutput() {
      OutputStream direct = new OutputStream() {
        @Override
        public void write(int b) throws IOException {
          write(new byte[]{(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
          try {
            for (ByteBuffer rest = ByteBuffer.wrap(bytes, offset, length); rest.hasRemaining();) {
              file.write(rest);
            }
          } catch (IOException e) {
            ioFailed = true;
            throw e;
          }
        }
      };
      return new BufferedOutputStream(direct, BUFFER_BYTES);
    }

    /** Whether reading or writing the file failed, which is not the client's fault. */
    boolean hasIoFailed() {
      return ioFailed;
    }

    long size() throws IOException {
      return file.size();
    }

    /** A new stream over the whole content; closing it does not close the ciphertext. */
    InputStream openInput() {
      return new BulkInputStream() {
        private long position;

        @Override
        public int read(byte[] into, int start, int length) throws IOException {
          try {
            int n = file.read(ByteBuffer.wrap(into, start, length), position);
            position += Math.max(n, 0);
            return n;
          } catch (IOException e) {
            ioFailed = true;
            throw e;
          }
        }
      };
    }

    @Override
    public void close() throws IOException {
      if (closed.compareAndSet(false, true)) {
        // Free the disk space before releasing the slot.
        try {
          file.close();
        } finally {
          freeSlots.release();
        }
      }
    }
  }
}
