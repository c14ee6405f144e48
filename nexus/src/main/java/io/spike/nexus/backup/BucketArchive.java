package io.spike.nexus.backup;

import io.spike.nexus.config.NexusConfig;
import io.spike.store.history.SegmentArchive;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;

/** Stores audit segments in a bucket. Timeouts are short, because a query waits for each download. */
final class BucketArchive implements SegmentArchive {

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(2);
  /** Including retries. */
  private static final Duration DOWNLOAD_TIMEOUT = Duration.ofSeconds(3);
  private static final Duration UPLOAD_TIMEOUT = Duration.ofSeconds(20);

  private final BucketTarget target;

  BucketArchive(NexusConfig.Backups settings) {
    target = new BucketTarget(settings, Long.MAX_VALUE, READ_TIMEOUT);
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    try {
      target.putBytes(name, content, UPLOAD_TIMEOUT);
    } catch (InterruptedException _) {
      throw interrupted();
    }
  }

  @Override
  public byte[] get(String name) throws IOException {
    try {
      return target.getBytes(name, AuditArchives.MAX_OBJECT_BYTES, DOWNLOAD_TIMEOUT);
    } catch (InterruptedException _) {
      throw interrupted();
    }
  }

  @Override
  public void delete(String name) throws IOException {
    try {
      target.delete(name);
      target.purge(name);
    } catch (InterruptedException _) {
      throw interrupted();
    }
  }

  private static IOException interrupted() {
    Thread.currentThread().interrupt();
    return new InterruptedIOException("interrupted while waiting for the audit archive");
  }
}
