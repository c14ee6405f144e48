package io.spike.raft.snapshot;

import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports how much of a snapshot has arrived. One thread updates it; any thread may read it. */
final class FetchProgress {
  private static final Logger LOG = LoggerFactory.getLogger(FetchProgress.class);
  private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final double MIB = 1 << 20;

  private String peer = "";
  private long totalBytes;
  private long completedFileBytes;
  private long loggedNanos;
  private volatile Optional<String> description = Optional.empty();

  void onRequest(String source) {
    peer = source;
    description = Optional.of("waiting for " + peer + " to prepare a snapshot");
    log();
  }

  void onManifest(Manifest manifest) {
    totalBytes = manifest.files().stream().mapToLong(Manifest.Entry::size).sum();
    completedFileBytes = 0;
    loggedNanos = System.nanoTime() - LOG_INTERVAL_NANOS;
    onPartialFile(0);
  }

  void onPartialFile(long bytes) {
    long done = completedFileBytes + bytes;
    description = Optional
        .of(String.format(Locale.ROOT, "copying a snapshot from %s: %.1f of %.1f MiB (%d%%)", peer, done / MIB,
            totalBytes / MIB, 100 * done / Math.max(1, totalBytes)));
    if (System.nanoTime() - loggedNanos >= LOG_INTERVAL_NANOS) {
      log();
    }
  }

  void onFile(Manifest.Entry file) {
    completedFileBytes += file.size();
    onPartialFile(0);
  }

  void onEnd() {
    description = Optional.empty();
  }

  Optional<String> describe() {
    return description;
  }

  private void log() {
    loggedNanos = System.nanoTime();
    description.ifPresent(text -> LOG.info("{}", text));
  }
}
