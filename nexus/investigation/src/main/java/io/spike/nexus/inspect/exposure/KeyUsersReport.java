package io.spike.nexus.inspect.exposure;

import io.spike.api.AuditGap;
import io.spike.api.SecretUsesAnswer;
import io.spike.nexus.call.Failure;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexReader;
import io.spike.store.index.IndexedRecord;
import io.spike.store.index.SecretUseSummary;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lists who used a transit key or the cipher, by the path that policies grant. For one page; not thread-safe. */
final class KeyUsersReport {

  /** Starts a cursor of this report. */
  static final String CURSOR_PREFIX = "keys:";

  /** Each record can be another identity's, and so become a row. */
  private static final int MAX_RECORDS = 10_000;

  private final ExposurePage page;
  private final AuditTrail trail;
  private final IndexReader indexReader;

  KeyUsersReport(ExposurePage page, AuditTrail trail, IndexReader indexReader) {
    this.page = page;
    this.trail = trail;
    this.indexReader = indexReader;
  }

  /** Appends a page to {@code earlier}. The cursor {@code after} is empty for the first page. */
  SecretUsesAnswer appendTo(SecretUsesAnswer earlier, String after) throws Failure {
    AuditFilter filter = page.requestedKeyRecords().orElse(null);
    if (filter == null) {
      return earlier;
    }
    Map<List<String>, SecretUseSummary> byIdentity = new LinkedHashMap<>();
    IndexedRecord.Position next = indexReader.scan(filter, trail.decodeCursor(after), MAX_RECORDS, record -> {
      Exposure exposure = Exposure.of(record);
      if (exposure == Exposure.TRANSIT || exposure == Exposure.CIPHER) {
        SecretUseSummary.of(record).stream().filter(page::isByRequestedActor)
            .forEach(use -> byIdentity.merge(List.of(use.identity(), use.tokenOwner()), use, SecretUseSummary::plus));
      }
      return true;
    });
    List<AuditGap> gaps = trail.gaps(filter.withOutcome(AuditFilter.DONE), indexReader);
    return earlier.with(
        Stream.concat(earlier.uses().stream(), byIdentity.values().stream().map(page::describeKeyUse)).toList(),
        next == null ? "" : CURSOR_PREFIX + trail.encodeCursor(next),
        Stream.concat(earlier.gaps().stream(), gaps.stream()).distinct().toList(), List.of(), earlier.notes());
  }
}
