package io.spike.nexus.backup;

import io.spike.store.history.SegmentArchive;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Opens the audit archive, on the same kinds of storage as backups. */
public final class AuditArchives {

  /** Well above any segment, so that a replaced object fails its hash check instead of exhausting the heap. */
  static final int MAX_OBJECT_BYTES = 16 << 20;
  private static final Duration DOWNLOAD_TIMEOUT = Duration.ofSeconds(3);

  private AuditArchives() {}

  /** Connects to nothing yet; empty if no archive is configured. */
  public static Optional<SegmentArchive> open(String target, BackupSettings backups) {
    if (target.isEmpty()) {
      return Optional.empty();
    }
    SegmentArchive archive = target.startsWith("/")
        ? new DirectoryArchive(Path.of(target))
        : new BucketArchive(backups.withTarget(target));
    return Optional.of(new TimeLimitedArchive(archive, DOWNLOAD_TIMEOUT));
  }

  static IOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("interrupted while waiting for the audit archive");
  }
}
