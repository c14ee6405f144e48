package io.spike.nexus.backup;

import io.spike.store.history.SegmentArchive;
import java.io.IOException;
import java.time.Duration;

/** Stores audit segments in a bucket. Timeouts are short, because compaction waits for each call. */
final class BucketArchive implements SegmentArchive {

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(3);
  /** Including retries. */
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(15);

  private final BucketTarget target;

  BucketArchive(BackupSettings settings) {
    target = new BucketTarget(settings, Long.MAX_VALUE, READ_TIMEOUT);
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    try {
      target.putBytes(name, content, CALL_TIMEOUT);
    } catch (InterruptedException _) {
      throw AuditArchives.interrupted();
    }
  }

  @Override
  public byte[] get(String name) throws IOException {
    try {
      return target.getBytes(name, AuditArchives.MAX_OBJECT_BYTES, CALL_TIMEOUT);
    } catch (InterruptedException _) {
      throw AuditArchives.interrupted();
    }
  }

  @Override
  public void delete(String name) throws IOException {
    try {
      target.delete(name);
      target.purge(name, name::equals, _ -> true);
    } catch (InterruptedException _) {
      throw AuditArchives.interrupted();
    }
  }
}
