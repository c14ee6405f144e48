package io.spike.nexus.backup;

import io.spike.store.log.LogPosition;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a scheduled backup, of its marker or of a partial copy: {@code CLUSTER.HISTORY-TIME-POSITION.backup}. Up to
 * 0.2.0, names had no history. Those versions delete whatever starts with {@code CLUSTER-}, hence the dot.
 *
 * @param history for a name without one, {@code epoch-N}, which several histories can share
 */
public record BackupName(String file, String history, Instant time, LogPosition position) {

  /** By position first, because clocks may have been wrong. */
  public static final Comparator<BackupName> NEWEST_FIRST = Comparator
      .comparingLong((BackupName name) -> name.position.sequence()).thenComparing(BackupName::time)
      .thenComparing(BackupName::file).reversed();
  public static final Pattern HISTORY = Pattern.compile("[0-9a-f]{16}|epoch-\\d{1,18}");

  private static final String SUFFIX = ".backup";
  static final DateTimeFormatter TIME_FORMAT = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'")
      .withZone(ZoneOffset.UTC);
  private static final Pattern FORMAT = Pattern.compile(
      "[0-9a-f]+(?:\\.([0-9a-f]+))?-(\\d{8}T\\d{6}Z)-(\\d+\\.\\d+)\\.backup(?:\\.proven)?(?:\\.partial)?");

  static BackupName of(String cluster, String history, Instant time, LogPosition position) {
    return new BackupName(cluster + "." + history + "-" + TIME_FORMAT.format(time) + "-" + position + SUFFIX, history,
        time,
        position);
  }

  /** Empty for a file that no node has written. */
  public static Optional<BackupName> parse(String file) {
    Matcher fields = FORMAT.matcher(file);
    if (!fields.matches()) {
      return Optional.empty();
    }
    try {
      LogPosition position = LogPosition.parse(fields.group(3));
      return Optional
          .of(new BackupName(file, Objects.requireNonNullElse(fields.group(1), unnamedHistory(position.clusterEpoch())),
              Instant.from(TIME_FORMAT.parse(fields.group(2))), position));
    } catch (IllegalArgumentException | DateTimeParseException _) {
      return Optional.empty();
    }
  }

  static String unnamedHistory(long epoch) {
    return "epoch-" + epoch;
  }

  /** The start of the cluster ID. */
  String cluster() {
    return file.split("[.-]", 2)[0];
  }

  /** False for a marker and a partial copy. */
  boolean isBackup() {
    return file.endsWith(SUFFIX);
  }

  /** The file that shows that this backup was verified. */
  String marker() {
    return file + ".proven";
  }
}
