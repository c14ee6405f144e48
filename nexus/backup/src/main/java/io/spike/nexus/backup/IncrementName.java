package io.spike.nexus.backup;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of an increment, or of a partial copy: {@code increments/CLUSTER.HISTORY-LAST-FIRST-TIME.increment}. The
 * last sequence comes first and has a fixed width, so that a listing can start at a full backup.
 *
 * @param time that of the last entry
 */
public record IncrementName(String file, String cluster, String history, long first, long last, Instant time) {

  public static final String FOLDER = "increments/";
  static final Comparator<IncrementName> IN_LOG_ORDER = Comparator.comparingLong(IncrementName::first)
      .thenComparingLong(IncrementName::last).thenComparing(IncrementName::file);
  private static final String SUFFIX = ".increment";
  private static final Pattern FORMAT = Pattern
      .compile(FOLDER + "([0-9a-f]+)\\.([0-9a-f]+)-(\\d{15})-(\\d{1,15})-(\\d{8}T\\d{6}Z)\\.increment(?:\\.partial)?");

  static String prefix(String cluster, String history) {
    return FOLDER + cluster + "." + history + "-";
  }

  /** Sorts before all names that end with this entry or later. */
  static String prefix(String cluster, String history, long last) {
    return prefix(cluster, history) + String.format(Locale.ROOT, "%015d", last);
  }

  static String format(String cluster, String history, long first, long last, Instant time) {
    return prefix(cluster, history, last) + "-" + first + "-" + BackupName.TIME_FORMAT.format(time) + SUFFIX;
  }

  /** Empty for a file that no node has written. */
  static Optional<IncrementName> parse(String file) {
    Matcher fields = FORMAT.matcher(file);
    try {
      return !fields.matches()
          ? Optional.empty()
          : Optional.of(new IncrementName(file, fields.group(1), fields.group(2), Long.parseLong(fields.group(4)),
              Long.parseLong(fields.group(3)), Instant.from(BackupName.TIME_FORMAT.parse(fields.group(5)))));
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }

  /** Also recognizes one that has lost its folder or got a suffix, so that a restore names it instead of ending before it. */
  static Optional<IncrementName> parseLeniently(String file) {
    return parse((file.startsWith(FOLDER) ? "" : FOLDER) + file.replaceFirst("\\.increment.+", SUFFIX))
        .map(name -> new IncrementName(file, name.cluster, name.history, name.first, name.last, name.time));
  }

  boolean isPartial() {
    return file.endsWith(".partial");
  }

  /** The last entry that follows {@code start} without a gap. */
  public static long reach(long start, Collection<IncrementName> inLogOrder) {
    long reached = start;
    for (IncrementName each : inLogOrder) {
      if (each.first <= reached + 1) {
        reached = Math.max(reached, each.last);
      }
    }
    return reached;
  }
}
