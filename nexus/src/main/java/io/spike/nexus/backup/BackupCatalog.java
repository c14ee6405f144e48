package io.spike.nexus.backup;

import io.spike.store.log.LogPosition;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One cluster's backups at their target, named by time and position. A backup is valid once an empty marker file next
 * to it shows that it was verified. Only the latest unverified backup is kept, for diagnosis. Backups are ordered by
 * position, because clocks may have been wrong.
 *
 * @param prefix the prefix of all their names
 * @param keep how many verified backups to keep
 */
record BackupCatalog(BackupTarget target, String prefix, int keep) {

  private static final String SUFFIX = ".backup";
  private static final String PROVEN = ".proven";
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'")
      .withZone(ZoneOffset.UTC);
  private static final Comparator<Named> BY_POSITION = Comparator
      .comparingLong((Named backup) -> backup.position.clusterEpoch())
      .thenComparingLong(backup -> backup.position.sequence());

  /** Verifies a backup read back from the target. */
  @FunctionalInterface
  interface Proof {

    /** Closes {@code kept}; throws if it is not a valid backup. */
    void prove(InputStream kept) throws IOException;
  }

  /** The verified backups that are not dated after {@code now}. */
  ProvenBackups list(Instant now) throws IOException, InterruptedException {
    return new ProvenBackups(proven(target.list(prefix)).stream()
        .flatMap(name -> time(name).map(time -> new ProvenBackups.Entry(time, position(name))).stream())
        .filter(backup -> !backup.time().isAfter(now)).toList());
  }

  /**
   * Uploads a backup and verifies it at the target; only then are older ones deleted.
   *
   * @param mark an empty file
   * @return the backup's name
   */
  String add(Instant time, LogPosition position, Path file, Path mark, Proof proof)
      throws IOException, InterruptedException {
    String name = prefix + TIME.format(time) + "-" + position + SUFFIX;
    List<String> all = target.list(prefix);
    List<String> proven = proven(all);
    List<String> unproven = all.stream()
        .filter(other -> !other.equals(name) && !proven.contains(other) && !proven.contains(withoutMark(other)))
        .toList();
    // Free space for the new backup. If none is verified, keep the last complete attempt until the new one is uploaded.
    Predicate<String> waits = other -> proven.isEmpty() && other.endsWith(SUFFIX);
    delete(unproven.stream().filter(waits.negate()).toList());
    target.put(name, file);
    delete(unproven.stream().filter(waits).toList());
    proof.prove(target.get(name));
    target.put(name + PROVEN, mark);
    // Without writes in between, another backup has the same position. Keep the new one regardless of that one's date.
    List<String> others = proven(target.list(prefix)).stream().filter(other -> !other.equals(name)).toList();
    for (String old : others.stream().skip(keep - 1L).toList()) {
      delete(List.of(old, old + PROVEN));
    }
    target.purge(prefix);
    return name;
  }

  private void delete(List<String> names) throws IOException, InterruptedException {
    for (String name : names) {
      target.delete(name);
    }
  }

  /** Newest first. Ignores a marker whose backup another node has deleted. */
  private List<String> proven(List<String> all) {
    return all.stream().filter(name -> all.contains(name + PROVEN)).map(name -> new Named(name, position(name)))
        .sorted(BY_POSITION.thenComparing(Named::name).reversed()).map(Named::name).toList();
  }

  private static String withoutMark(String name) {
    return name.endsWith(PROVEN) ? name.substring(0, name.length() - PROVEN.length()) : name;
  }

  private record Named(String name, LogPosition position) {}

  /** Zero for a name that is not in our format. */
  private LogPosition position(String name) {
    try {
      return LogPosition.parse(name.substring(name.indexOf('-', prefix.length()) + 1).replace(SUFFIX, ""));
    } catch (IllegalArgumentException _) {
      return new LogPosition(0, 0);
    }
  }

  private Optional<Instant> time(String name) {
    try {
      return Optional.of(Instant.from(TIME.parse(name.substring(prefix.length()).split("-", 2)[0])));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }
}
