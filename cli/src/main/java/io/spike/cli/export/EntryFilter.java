package io.spike.cli.export;

import io.spike.api.AuditGap;
import io.spike.api.AuditQuery;
import io.spike.api.LogEntry;
import io.spike.client.SpikeClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Reduces log entries to the records that an audit query finds in them, so that a filter means the same in both. */
final class EntryFilter {

  /** The node could decrypt the entries, but cannot search them at the moment. */
  static final class NotSearchableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NotSearchableException(String message) {
      super(message);
    }
  }

  private record Key(long sequence, Instant time, String actor, String operation, String path) {}

  private static final Set<String> TEMPORARY_GAPS = Set.of(AuditGap.TENANT_SEALED, AuditGap.TENANT_UNAVAILABLE,
      AuditGap.ARCHIVE_UNAVAILABLE);

  private final SpikeClient client;
  private final AuditQuery query;
  private final Consumer<String> notices;
  private final Map<List<String>, String> gaps = new LinkedHashMap<>();

  EntryFilter(SpikeClient client, AuditQuery query, Consumer<String> notices) {
    this.client = client;
    this.query = query;
    this.notices = notices;
  }

  /** @param entries in the order of the log */
  List<LogEntry> select(List<LogEntry> entries) {
    Set<Long> sequences = new HashSet<>();
    Set<Key> records = new HashSet<>();
    long first = entries.getFirst().position().sequence() - Math.max(0, entries.getFirst().removedEntries() - 1);
    client.audit().onGap(gap -> recordGap(gap, entries))
        .query(query.toBuilder().from(first).to(entries.getLast().position().sequence()).build(), record -> {
          long sequence = record.position().sequence();
          sequences.add(sequence);
          records.add(new Key(sequence, record.time(), record.actor(), record.operation(), record.path()));
          return true;
        });
    List<LogEntry> selected = new ArrayList<>();
    for (LogEntry entry : entries) {
      long sequence = entry.position().sequence();
      List<LogEntry.Access> accesses = entry.accesses().stream()
          .filter(each -> records.contains(new Key(sequence, each.time(), each.actor(), each.operation(), each.path())))
          .toList();
      if (entry.kind().equals("AccessRecorded") ? !accesses.isEmpty() : sequences.contains(sequence))
        selected.add(entry.withAccesses(accesses));
    }
    return selected;
  }

  private void recordGap(AuditGap gap, List<LogEntry> entries) {
    if (!TEMPORARY_GAPS.contains(gap.reason())) {
      if (gaps.put(List.of(gap.reason(), gap.tenant()), gap.message()) == null)
        notices.accept("incomplete: " + gap.message());
    } else if (gap.reason().equals(AuditGap.ARCHIVE_UNAVAILABLE)
        || entries.stream().anyMatch(entry -> gap.tenant().equals(entry.tenantName()))) {
      throw new NotSearchableException(gap.message());
    }
  }

  /** A one-clause summary of the gaps; empty if none. */
  String summary() {
    return gaps.isEmpty() ? "" : "some records could not be compared with the filter";
  }
}
