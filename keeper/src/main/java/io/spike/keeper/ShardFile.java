package io.spike.keeper;

import io.spike.keeper.sealer.Sealer;
import io.spike.keeper.sealer.SealerAddress;
import io.spike.keeper.sealer.SealerSettings;
import io.spike.store.crypto.Crypto;
import io.spike.store.files.FileTrees;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The file of a Keeper's encrypted shards. It is replaced only by a file that has been decrypted. Not thread-safe. */
final class ShardFile implements AutoCloseable {

  private final Path path;
  private final Path candidate;
  private final Sealer sealer;
  private final @Nullable Sealer previousSealer;
  private byte[] writtenHash = new byte[0];

  /** @param timeout for each call of a sealer */
  ShardFile(SealerSettings settings, Duration timeout) {
    SealerAddress previous = settings.previous();
    this.path = settings.file();
    this.candidate = path.resolveSibling(path.getFileName() + ".new");
    this.sealer = settings.current().newSealer(settings.keeperName(), timeout);
    this.previousSealer = previous == null ? null : previous.newSealer(settings.keeperName(), timeout);
  }

  Path path() {
    return path;
  }

  /** Also true if its directory cannot be read. */
  boolean mayExist() {
    return !Files.notExists(path);
  }

  /** The plaintext, which the caller wipes. */
  byte[] read() throws IOException {
    try {
      return open(sealer);
    } catch (IOException failure) {
      if (previousSealer == null) {
        throw failure;
      }
      try {
        return open(previousSealer);
      } catch (IOException e) {
        throw new IOException("previous sealer: " + e.getMessage() + "; current sealer: " + failure.getMessage(), e);
      }
    }
  }

  private byte[] open(Sealer opener) throws IOException {
    byte[] plaintext = opener.open(path);
    if (!HeldShards.isEncoding(plaintext)) {
      Crypto.wipe(plaintext);
      throw new IOException("the sealer returned " + plaintext.length + " bytes, which are not shards");
    }
    return plaintext;
  }

  void write(byte[] plaintext) throws IOException {
    roundTrip(plaintext, true);
    writtenHash = hashContent();
  }

  /** Whether the file is as {@link #write} left it. Only with {@code decrypt} does this call the sealer. */
  boolean isIntact(boolean decrypt) {
    try {
      if (decrypt) {
        Crypto.wipe(open(sealer));
      }
      return MessageDigest.isEqual(hashContent(), writtenHash);
    } catch (IOException _) {
      // Saving again either repairs the file or reports the cause.
      return false;
    }
  }

  private byte[] hashContent() throws IOException {
    try (InputStream in = Files.newInputStream(path)) {
      return Crypto.sha256(in.readNBytes(Sealer.MAX_BYTES + 1));
    }
  }

  /** Proves the sealer and the directory without saving anything. */
  void probe() throws IOException {
    roundTrip(Crypto.random(HeldShards.ENCODED_SHARD_BYTES), false);
  }

  private void roundTrip(byte[] plaintext, boolean keep) throws IOException {
    try {
      Files.deleteIfExists(candidate);
      sealer.seal(plaintext, candidate);
      Files.setPosixFilePermissions(candidate, PosixFilePermissions.fromString("rw-------"));
      FileTrees.force(candidate);
      byte[] opened = sealer.open(candidate);
      boolean same = MessageDigest.isEqual(opened, plaintext);
      Crypto.wipe(opened);
      if (!same) {
        throw new IOException("the sealer decrypted something other than what it had encrypted");
      }
      if (keep) {
        Files.move(candidate, path, StandardCopyOption.ATOMIC_MOVE);
        FileTrees.force(Objects.requireNonNull(path.getParent(), "the shard file has no parent directory"));
      } else {
        Files.delete(candidate);
      }
    } catch (FileSystemException e) {
      throw new IOException("cannot write " + candidate + ": "
          + Objects.requireNonNullElse(e.getReason(), "check that its directory exists and is writable"), e);
    }
  }

  @Override
  public void close() {
    sealer.close();
    if (previousSealer != null) {
      previousSealer.close();
    }
  }
}
