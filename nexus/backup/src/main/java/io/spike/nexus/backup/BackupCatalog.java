package io.spike.nexus.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.store.cluster.Cluster;
import io.spike.store.log.LogPosition;
import io.spike.store.log.LogStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One history's backups at their target (a directory or bucket), which restored copies of the cluster may share. A backup
 * is valid once a marker file next to it shows that it was verified. Only the latest unverified backup is kept, for
 * diagnosis.
 *
 * @param cluster the start of the cluster ID, which a restore keeps
 * @param history differs for every restore
 * @param epoch the cluster epoch of that history
 * @param retainedCount how many verified backups to keep
 */
public record BackupCatalog(BackupTarget target, String cluster, String history, long epoch, int retainedCount) {

  private static final Duration MARKER_TIMEOUT = Duration.ofMinutes(1);

  /** Verifies a backup read back from the target. */
  @FunctionalInterface
  public interface Verifier {
    /** Closes {@code copy}; throws if it is not a valid backup. */
    void verify(InputStream copy) throws IOException;
  }

  /** The cluster's files at one moment, newest first. */
  public record Listing(List<BackupName> own, List<OtherHistory> others) {

    /** Ignores a marker whose backup another node has deleted. */
    public List<BackupName> verified() {
      Set<String> files = own.stream().map(BackupName::file).collect(Collectors.toSet());
      return own.stream().filter(name -> files.contains(name.marker())).toList();
    }

    /** The verified backups that are not dated after {@code now}. */
    public VerifiedBackups verifiedUpTo(Instant now) {
      return new VerifiedBackups(verified().stream().filter(name -> !name.time().isAfter(now)).toList());
    }
  }

  /** The only way for a node with data to reach the target; empty in a rehearsal. The cluster must be initialized. */
  public static Optional<BackupCatalog> of(BackupTarget target, LogStore log, int retainedCount) {
    Cluster cluster = log.state().requireCluster();
    return log.origin().isRehearsal()
        ? Optional.empty()
        : Optional.of(new BackupCatalog(target, nameOf(cluster), log.shortHistoryId().orElseThrow(),
            cluster.clusterEpoch(), retainedCount));
  }

  static String nameOf(Cluster cluster) {
    return HexFormat.of().formatHex(cluster.clusterId(), 0, 4);
  }

  public MoveMarkers moveMarkers() {
    return new MoveMarkers(target, cluster, history);
  }

  public Increments increments() {
    return new Increments(target, cluster, history);
  }

  public Listing list() throws IOException, InterruptedException {
    target.requireWritable();
    List<BackupName> all = target.list(cluster).stream().flatMap(file -> BackupName.parse(file).stream())
        .sorted(BackupName.NEWEST_FIRST).toList();
    return new Listing(all.stream().filter(name -> isOwn(name.history())).toList(),
        all.stream().filter(name -> !isOwn(name.history()))
            .collect(Collectors.groupingBy(BackupName::history, TreeMap::new, Collectors.toList())).entrySet().stream()
            .map(files -> new OtherHistory(files.getKey(), files.getValue(),
                files.getKey().equals(BackupName.unnamedHistory(epoch)), Optional.empty()))
            .toList());
  }

  /** Only the bootstrapped cluster has the first epoch. Two restores of one backup share any later one. */
  public boolean isOwn(String candidate) {
    return candidate.equals(history) || (epoch == 1 && candidate.equals(BackupName.unnamedHistory(1)));
  }

  /**
   * Uploads a backup and verifies it at the target.
   *
   * @return the backup's name
   */
  public BackupName add(Instant time, LogPosition position, Path file, Verifier verifier)
      throws IOException, InterruptedException {
    BackupName name = BackupName.of(cluster, history, time, position);
    Listing before = list();
    Set<String> verified = before.verified().stream().flatMap(backup -> Stream.of(backup.file(), backup.marker()))
        .collect(Collectors.toSet());
    List<BackupName> unverified = before.own().stream()
        .filter(other -> !other.file().equals(name.file()) && !verified.contains(other.file())).toList();
    // Free space for the new backup. If none is verified, keep the last complete attempt until the new one is uploaded.
    Predicate<BackupName> keepUntilUploaded = other -> verified.isEmpty() && other.isBackup();
    deleteFiles(unverified.stream().filter(keepUntilUploaded.negate()).toList());
    target.put(name.file(), file);
    deleteFiles(unverified.stream().filter(keepUntilUploaded).toList());
    byte[] tag = tagOf(name);
    verifier.verify(target.get(name.file()));
    target.putBytes(name.marker(), tag, MARKER_TIMEOUT);
    return name;
  }

  private byte[] tagOf(BackupName name) throws IOException, InterruptedException {
    return target.listTags(name.file(), "").getOrDefault(name.file(), "missing").getBytes(UTF_8);
  }

  /** Whether a verified backup's size, and its ETag or time, are still those that its marker records. */
  public boolean isUnchanged(BackupName name) throws IOException, InterruptedException {
    byte[] tag = tagOf(name);
    return Arrays.equals(tag, target.getBytes(name.marker(), tag.length + 1, MARKER_TIMEOUT));
  }

  /** Lists the target, and says in a clause why its newest verified backup and the increments do not reach this entry. */
  public Optional<String> findGapUpTo(long sequence) throws IOException, InterruptedException {
    Optional<BackupName> base = list().verified().stream().filter(name -> name.history().equals(history)).findFirst();
    if (base.isEmpty()) {
      return Optional.of("the target has no verified full backup");
    }
    if (!isUnchanged(base.get())) {
      return Optional.of(base.get().file() + " has changed at the target");
    }
    long start = base.get().position().sequence();
    long reached = IncrementName.reach(start, increments().listAfter(start).keySet());
    return reached < sequence ? Optional.of("the target lacks entry " + (reached + 1)) : Optional.empty();
  }

  /**
   * Deletes the oldest backups after {@code name} was added, with the increments that only they needed. Returns false if
   * the target retains a version of a deleted file beyond the retention period. A lock may keep a younger one, such as an
   * increment from before the first backup.
   *
   * @param interval the time between scheduled backups
   */
  public boolean prune(BackupName name, Duration interval) throws IOException, InterruptedException {
    // Without writes in between, another backup has the same position. Keep the new one regardless of that one's date.
    for (BackupName old : list().verified().stream().filter(other -> !other.file().equals(name.file()))
        .skip(retainedCount - 1L).toList()) {
      target.delete(old.file());
      target.delete(old.marker());
    }
    long oldest = list().verified().stream().mapToLong(kept -> kept.position().sequence()).min().orElse(0);
    Instant overdueBefore = Instant.now().minus(interval.multipliedBy(retainedCount));
    boolean hasPurgedIncrements = increments().deleteUpTo(oldest, overdueBefore);
    return purge(this::isOwn, overdueBefore) && hasPurgedIncrements;
  }

  /** Returns false if the target retains versions of the deleted files. */
  public boolean delete(OtherHistory other) throws IOException, InterruptedException {
    // The backups go last, because only they show that the history exists.
    boolean hasPurgedIncrements = new Increments(target, cluster, other.id()).deleteUpTo(Long.MAX_VALUE, Instant.MAX);
    new MoveMarkers(target, cluster, other.id()).removeAll();
    deleteFiles(other.files());
    return purge(other.id()::equals, Instant.MAX) && hasPurgedIncrements;
  }

  private void deleteFiles(List<BackupName> names) throws IOException, InterruptedException {
    for (BackupName name : names) {
      target.delete(name.file());
    }
  }

  private boolean purge(Predicate<String> histories, Instant overdueBefore) throws InterruptedException {
    return target.purge(cluster, file -> BackupName.parse(file).map(BackupName::history).filter(histories).isPresent(),
        file -> BackupName.parse(file).orElseThrow().time().isBefore(overdueBefore));
  }
}
