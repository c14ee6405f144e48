package io.spike.nexus.move;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.store.crypto.Crypto;
import io.spike.store.log.LogPosition;
import io.spike.store.move.ExportSource;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Ends the reason of each log entry that a tenant import writes, and so records where an item came from. Its text is a
 * stored format.
 *
 * @param source a hash of the source's log key
 * @param position the export's position in that log
 */
record ImportMark(String source, LogPosition position) {

  private static final int SOURCE_BYTES = 16;
  private static final Pattern TEXT = Pattern
      .compile("(?:^|; )export ([0-9]{1,18})\\.([0-9]{1,18}) of source ([0-9a-f]{32})\\z");

  static ImportMark of(ExportSource export) {
    return new ImportMark(HexFormat.of().formatHex(Crypto.sha256(export.logKey().getBytes(UTF_8)), 0, SOURCE_BYTES),
        export.position());
  }

  static Optional<ImportMark> parse(String reason) {
    Matcher text = TEXT.matcher(reason);
    return text.find()
        ? Optional.of(new ImportMark(text.group(3),
            new LogPosition(Long.parseLong(text.group(1)), Long.parseLong(text.group(2)))))
        : Optional.empty();
  }

  String appendTo(String reason) {
    return (reason.isEmpty() ? "" : reason + "; ") + "export " + position.clusterEpoch() + "." + position.sequence()
        + " of source " + source;
  }

  boolean isNewerThan(ImportMark other) {
    return Comparator.comparingLong(LogPosition::clusterEpoch).thenComparingLong(LogPosition::sequence)
        .compare(position, other.position) > 0;
  }
}
