package io.spike.nexus.inspect;

import io.spike.api.Limits;
import io.spike.api.LogEntry;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.VisibleEntries;
import io.spike.nexus.log.LogReader;
import io.spike.store.EventStore;
import io.spike.store.codec.EntryCodec;
import io.spike.store.entry.Entry;
import io.spike.store.entry.EntryKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * Lists log entries in readable form; a sealed node decrypts nothing. A caller confined to a tenant sees only its
 * entries. Thread-safe.
 */
public final class LogEntryLister {

  public static final List<String> KINDS = Arrays.stream(EntryKind.values()).map(EntryKind::label).distinct().toList();

  /** Entries scanned per page, so that a query for a rare kind stays short. */
  private static final int MAX_SCANNED = 20_000;
  /** A page ends once it has this many access records; one entry may hold thousands. */
  private static final int MAX_ACCESSES = 5_000;

  private final EventStore store;
  private final LogReader reader;
  private final EntryDescriber describer;

  public LogEntryLister(EventStore store, LogReader reader) {
    this.store = store;
    this.reader = reader;
    this.describer = new EntryDescriber(store);
  }

  /**
   * A page of entries, oldest first.
   *
   * @param next where the next page begins
   */
  public record Page(List<LogEntry> entries, long next, long lastSequence) {}

  /**
   * Returns a page.
   *
   * @param from the first sequence number; 0 means 1
   * @param to the last sequence number; 0 for the newest
   * @param kind one of {@link #KINDS}; empty for all
   */
  public Result<Page> page(Call call, long from, long to, String kind) throws Exception {
    Result<Page> page = reader.read(call, view -> {
      Predicate<Entry> isIncluded = VisibleEntries.filterFor(call.principal(), store)
          .and(entry -> kind.isEmpty() || entry.event().kind().label().equals(kind));
      return page(from, to, view.state().sequence(), isIncluded);
    });
    if (page.value().entries().stream().anyMatch(LogEntryLister::revealsNames)) {
      call.audit().setNamesDecrypted();
    }
    return page;
  }

  /**
   * Whether names were decrypted in an entry that was not itself caused by reading or signing the log. Otherwise a
   * client that follows the log would read about its own reads forever.
   */
  private static boolean revealsNames(LogEntry entry) {
    if (entry.kind().equals(EntryKind.ACCESS_RECORDED.label())) {
      return entry.accesses().stream().anyMatch(access -> !access.operation().equals(Operation.LOG_READ.auditName()));
    }
    return entry.descriptor() != null && !entry.kind().equals(EntryKind.CHECKPOINTED.label());
  }

  private Page page(long from, long to, long lastSequence, Predicate<Entry> isIncluded) {
    long end = to == 0 ? lastSequence : Math.min(to, lastSequence);
    List<LogEntry> entries = new ArrayList<>();
    long first = Math.max(1, from);
    long next = first;
    int accesses = 0;
    while (next <= end && next - first < MAX_SCANNED && entries.size() < Limits.MAX_LOG_ENTRIES
        && accesses < MAX_ACCESSES) {
      byte[] stored = storedBytes(next);
      Entry entry = EntryCodec.decode(stored);
      if (isIncluded.test(entry)) {
        entries.add(describer.describe(entry, stored));
        accesses += entries.getLast().accesses().size();
      }
      next++;
    }
    return new Page(entries, next, lastSequence);
  }

  private byte[] storedBytes(long sequence) {
    return store.log().entryBytes(sequence)
        .orElseThrow(() -> new IllegalStateException("entry " + sequence + " is missing from the log"));
  }
}
