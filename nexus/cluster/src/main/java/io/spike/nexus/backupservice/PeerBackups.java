package io.spike.nexus.backupservice;

import io.spike.nexus.backup.BackupName;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the nodes that have another backup target than this one, as when each has a local directory of the same name.
 * After restarts, each of them can have a recent backup, so nothing else would show it. Not thread-safe.
 */
final class PeerBackups {

  private final int retainedCount;
  private final Duration cacheTime;
  private final Map<String, Long> missingSinceNanos = new HashMap<>();

  /** @param cacheTime how long a network file system may omit a new file from listings */
  PeerBackups(int retainedCount, Duration cacheTime) {
    this.retainedCount = retainedCount;
    this.cacheTime = cacheTime;
  }

  /**
   * The nodes whose newest backup should be in {@code listed}, but is not.
   *
   * @param newestByNode collected before the listing
   */
  List<String> findDiffering(Map<String, BackupName> newestByNode, List<BackupName> listed, long nowNanos) {
    Map<String, BackupName> missing = new HashMap<>(newestByNode);
    missing.values().removeIf(name -> listed.contains(name) || countNewer(listed, name) >= retainedCount);
    missingSinceNanos.keySet().retainAll(missing.keySet());
    missing.keySet().forEach(node -> missingSinceNanos.putIfAbsent(node, nowNanos));
    return missing.entrySet().stream()
        .filter(each -> countNewer(listed, each.getValue()) > 0
            || nowNanos - missingSinceNanos.getOrDefault(each.getKey(), nowNanos) >= cacheTime.toNanos())
        .map(Map.Entry::getKey).sorted().toList();
  }

  private static long countNewer(List<BackupName> listed, BackupName name) {
    return listed.stream().filter(other -> BackupName.NEWEST_FIRST.compare(other, name) < 0).count();
  }
}
