package io.spike.nexus.backup;

import io.spike.store.CompromisedKeys.Recovery;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * Empty objects at the backup target that name the time of each recovery from a compromise. They are shared by all
 * histories of a cluster and never deleted, because a state from before a recovery cannot know of it. Thread-safe.
 */
public record CompromiseMarkers(BackupTarget target, String cluster) {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

  /** Whether a recovery at this time is missing from a log whose latest one is {@code own}. */
  public static boolean isLater(Instant time, Optional<Recovery> own) {
    return own.filter(recovery -> !recovery.time().isBefore(time)).isEmpty();
  }

  /** The time of the latest recovery. Ignores a marker from the future, which no new recovery could supersede. */
  public Optional<Instant> latest() throws IOException, InterruptedException {
    return target.list(prefix()).stream().map(name -> name.substring(prefix().length()))
        .filter(millis -> millis.matches("\\d{1,15}")).map(millis -> Instant.ofEpochMilli(Long.parseLong(millis)))
        .filter(Instant.now().plus(MAX_CLOCK_SKEW)::isAfter).max(Comparator.naturalOrder());
  }

  /** Adds the marker of a log's own latest recovery if it is missing, and returns {@link #latest}. */
  public Optional<Instant> update(Optional<Recovery> own) throws IOException, InterruptedException {
    Optional<Instant> latest = latest();
    if (own.isEmpty() || covers(latest, own.get())) {
      return latest;
    }
    target.putBytes(prefix() + own.get().time().toEpochMilli(), new byte[0], TIMEOUT);
    return own.map(Recovery::time);
  }

  public static boolean covers(Optional<Instant> marked, Recovery recovery) {
    return marked.filter(time -> time.toEpochMilli() >= recovery.time().toEpochMilli()).isPresent();
  }

  private String prefix() {
    return "keys-replaced-" + cluster + "-";
  }
}
