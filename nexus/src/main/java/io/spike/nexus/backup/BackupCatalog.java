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
 * One cluster's backups at their target (a directory or bucket), named by time and log position. A backup is valid once
 * an empty marker file next to it shows that it was verified. Only the latest unverified backup is kept, for diagnosis.
 * Backups are ordered by position, because clocks may have been wrong.
 *
 * @param prefix the prefix of all their names
 * @param retainedCount how many verified backups to keep
 */
record BackupCatalog(BackupTarget target, String prefix, int retainedCount) {

  private static final String SUFFIX = ".backup";
  private static final String VERIFIED_SUFFIX = ".proven";
  private static final DateTimeFormatter TIME_FORMAT = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'")
      .withZone(ZoneOffset.UTC);
  private static final Comparator<NamedBackup> BY_POSITION = Comparator
      .comparingLong((NamedBackup backup) -> backup.position.clusterEpoch())
      .thenComparingLong(backup -> backup.position.sequence());

  /** Verifies a backup read back from the target. */
  @FunctionalInterface
  interface Verifier {

    /** Closes {@code copy}; throws if it is not a valid backup. */
    void verify(InputStream copy) throws IOException;
  }

  /** The verified backups that are not dated after {@code now}. */
  VerifiedBackups list(Instant now) throws IOException, InterruptedException {
    return new VerifiedBackups(verifiedNames(target.list(prefix)).stream()
        .flatMap(name -> time(name).map(time -> new VerifiedBackups.Entry(time, position(name))).stream())
        .filter(backup -> !backup.time().isAfter(now)).toList());
  }

  /**
   * Uploads a backup and verifies it at the target; only then are older ones deleted.
   *
   * @param marker an empty file
   * @return the backup's name
   */
  String add(Instant time, LogPosition position, Path file, Path marker, Verifier verifier)
      throws IOException, InterruptedException {
    String name = prefix + TIME_FORMAT.format(time) + "-" + position + SUFFIX;
    List<String> all = target.list(prefix);
    List<String> verified = verifiedNames(all);
    List<String> unverified = all.stream()
        .filter(other -> !other.equals(name) && !verified.contains(other) && !verified.contains(withoutMarker(other)))
        .toList();
    // Free space for the new backup. If none is verified, keep the last complete attempt until the new one is uploaded.
    Predicate<String> keepUntilUploaded = other -> verified.isEmpty() && other.endsWith(SUFFIX);
    delete(unverified.stream().filter(keepUntilUploaded.negate()).toList());
    target.put(name, file);
    delete(unverified.stream().filter(keepUntilUploaded).toList());
    verifier.verify(target.get(name));
    target.put(name + VERIFIED_SUFFIX, marker);
    // Without writes in between, another backup has the same position. Keep the new one regardless of that one's date.
    List<String> others = verifiedNames(target.list(prefix)).stream().filter(other -> !other.equals(name)).toList();
    for (String old : others.stream().skip(retainedCount - 1L).toList()) {
      delete(List.of(old, old + VERIFIED_SUFFIX));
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
  private List<String> verifiedNames(List<String> all) {
    return all.stream().filter(name -> all.contains(name + VERIFIED_SUFFIX))
        .map(name -> new NamedBackup(name, position(name)))
        .sorted(BY_POSITION.thenComparing(NamedBackup::name).reversed()).map(NamedBackup::name).toList();
  }

  private static String withoutMarker(String name) {
    return name.endsWith(VERIFIED_SUFFIX) ? name.substring(0, name.length() - VERIFIED_SUFFIX.length()) : name;
  }

  private record NamedBackup(String name, LogPosition position) {}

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
      return Optional.of(Instant.from(TIME_FORMAT.parse(name.substring(prefix.length()).split("-", 2)[0])));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }
}
