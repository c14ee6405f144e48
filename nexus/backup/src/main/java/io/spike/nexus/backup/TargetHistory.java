package io.spike.nexus.backup;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * One history's objects at a target, as far as their names tell. A restore reads them without a cluster.
 *
 * @param backups newest first
 * @param verified those that a node has restored as a test
 * @param chain in log order
 */
public record TargetHistory(Increments increments, List<BackupName> backups, Set<BackupName> verified,
    List<IncrementName> chain) {

  /**
   * All histories at a target, the most recently written last.
   *
   * @param onUnknown receives each file that looks like a backup or an increment, but has no valid name
   */
  public static List<TargetHistory> list(BackupTarget target, Consumer<String> onUnknown)
      throws IOException, InterruptedException {
    // In this order, so that a new backup is never ahead of the listed increments.
    return parse(target, Set.copyOf(target.list("")), target.list(IncrementName.FOLDER), onUnknown);
  }

  /** What delete markers hide: this history's increments after its end, and the backups of all its cluster's histories. */
  public List<TargetHistory> listDeleted() throws IOException, InterruptedException {
    BackupTarget target = increments.target();
    String cluster = increments.cluster();
    return parse(target, Set.copyOf(target.listDeleted(cluster, "")),
        target.listDeleted(IncrementName.prefix(cluster, id()), IncrementName.prefix(cluster, id(), end() + 1)),
        _ -> {});
  }

  private static List<TargetHistory> parse(BackupTarget target, Set<String> files, List<String> incrementFiles,
      Consumer<String> onUnknown) {
    Map<Increments, List<BackupName>> backups = new HashMap<>();
    Map<Increments, List<IncrementName>> chains = new HashMap<>();
    for (String file : files.stream().filter(name -> name.endsWith(".backup")).toList()) {
      BackupName.parse(file).ifPresentOrElse(
          name -> backups
              .computeIfAbsent(new Increments(target, name.cluster(), name.history()), _ -> new ArrayList<>())
              .add(name),
          () -> onUnknown.accept(file));
    }
    for (String file : Stream
        .concat(incrementFiles.stream(), files.stream().filter(name -> name.contains(".increment")))
        .toList()) {
      IncrementName.parseLeniently(file).ifPresentOrElse(
          name -> chains.computeIfAbsent(new Increments(target, name.cluster(), name.history()), _ -> new ArrayList<>())
              .add(name),
          () -> onUnknown.accept(file));
    }
    return Stream.concat(backups.keySet().stream(), chains.keySet().stream()).distinct().map(key -> {
      List<BackupName> full = backups.getOrDefault(key, List.of()).stream().sorted(BackupName.NEWEST_FIRST).toList();
      return new TargetHistory(key, full,
          full.stream().filter(name -> files.contains(name.marker())).collect(Collectors.toSet()),
          chains.getOrDefault(key, List.of()).stream().filter(name -> !name.isPartial())
              .sorted(IncrementName.IN_LOG_ORDER).toList());
    }).filter(history -> history.end() > 0).sorted(Comparator.comparing(TargetHistory::newestTime)).toList();
  }

  public String id() {
    return increments.history();
  }

  /** Whether 0.2.0 or earlier wrote it, so that it may be the start of another history. */
  public boolean isUnnamed() {
    return id().equals(BackupName.unnamedHistory(epoch()));
  }

  /** 0 if it has no full backup. */
  public long epoch() {
    return backups.isEmpty() ? 0 : backups.getFirst().position().clusterEpoch();
  }

  /** The last entry that any object names. */
  public long end() {
    return LongStream.concat(backups.stream().mapToLong(name -> name.position().sequence()),
        chain.stream().mapToLong(IncrementName::last)).max().orElse(0);
  }

  public Instant newestTime() {
    return Stream.concat(backups.stream().map(BackupName::time), chain.stream().map(IncrementName::time))
        .max(Comparator.naturalOrder()).orElseThrow();
  }

  /** The last entry that the increments after this backup reach. */
  public long reachOf(BackupName backup) {
    return IncrementName.reach(backup.position().sequence(), chain);
  }

  public Instant timeReachedBy(BackupName backup) {
    long reach = reachOf(backup);
    return Stream
        .concat(Stream.of(backup.time()), chain.stream().filter(name -> name.last() == reach).map(IncrementName::time))
        .max(Comparator.naturalOrder()).orElseThrow();
  }

  /** The backups from which to try to reach an entry, the best first. */
  public List<BackupName> basesFor(long sequence) {
    Map<BackupName, Long> reach = backups.stream()
        .collect(Collectors.toMap(name -> name, name -> Math.min(sequence, reachOf(name))));
    return backups.stream().filter(name -> name.position().sequence() <= sequence)
        .sorted(Comparator.comparingLong((BackupName name) -> -reach.getOrDefault(name, 0L))
            .thenComparing(name -> !verified.contains(name)))
        .toList();
  }
}
