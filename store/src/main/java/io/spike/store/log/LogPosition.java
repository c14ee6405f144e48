package io.spike.store.log;

/**
 * A log position as users see it: {@code <cluster epoch>.<sequence>}.
 *
 * @param clusterEpoch from 1; 0 before the cluster is initialized
 * @param sequence the last entry covered, 0 for none
 */
public record LogPosition(long clusterEpoch, long sequence) {

  /** Parses {@code 1.42}; throws {@link IllegalArgumentException} with a one-sentence message. */
  public static LogPosition parse(String text) {
    int dot = text.indexOf('.');
    try {
      if (dot > 0) {
        return new LogPosition(Long.parseUnsignedLong(text.substring(0, dot)),
            Long.parseUnsignedLong(text.substring(dot + 1)));
      }
    } catch (NumberFormatException _) {
      // Falls through to the exception below.
    }
    throw new IllegalArgumentException("position '" + text + "' is not of the form <cluster epoch>.<sequence>");
  }

  @Override
  public String toString() {
    return Long.toUnsignedString(clusterEpoch) + "." + Long.toUnsignedString(sequence);
  }
}
