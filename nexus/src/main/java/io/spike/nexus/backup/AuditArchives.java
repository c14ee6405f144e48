package io.spike.nexus.backup;

import io.spike.nexus.config.NexusConfig;
import io.spike.store.history.SegmentArchive;
import java.nio.file.Path;
import java.util.Optional;

/** Opens the audit archive, on the same kinds of storage as backups. */
public final class AuditArchives {

  /** Well above any segment, so that a replaced object fails its hash check instead of exhausting the heap. */
  static final int MAX_OBJECT_BYTES = 16 << 20;

  private AuditArchives() {}

  /** Connects to nothing yet; empty if no archive is configured. */
  public static Optional<SegmentArchive> open(NexusConfig config) {
    String target = config.auditStorage().archive();
    if (target.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(target.startsWith("/")
        ? new DirectoryArchive(Path.of(target))
        : new BucketArchive(config.backups().withTarget(target)));
  }
}
