package io.spike.cli.export;

import io.spike.api.LogEntry;
import io.spike.api.Position;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;

final class Entries {

  static final Instant TIME = Instant.parse("2026-01-02T03:04:05Z");

  private Entries() {}

  static LogEntry of(long sequence, long tenant) {
    return new LogEntry(new Position(1, sequence), TIME, TIME, tenant, "t" + tenant, "SecretWritten", 0, 0, 0, 0, 1, 0,
        "", "", "", "", "", List.of(), null, List.of(), "", 0);
  }

  /** With access records numbered from 1, each that many seconds after {@link #TIME}. */
  static LogEntry reads(int count, String path) {
    return of(1, 1).withAccesses(LongStream.rangeClosed(1, count).mapToObj(number -> new LogEntry.Access(number,
        TIME.plusSeconds(number), "spiffe://a/b", "secret get", path, "", "", "", "")).toList());
  }
}
