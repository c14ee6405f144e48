package io.spike.nexus.inspect.query;

import io.spike.api.Limits;
import io.spike.api.LogEntry;
import io.spike.api.Position;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.VisibleEntries;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Subject;
import io.spike.store.history.AuditLogReader;
import io.spike.store.history.LoggedEntry;
import io.spike.store.log.LogState;
import io.spike.store.segment.SegmentEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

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
    Result<Page> page = reader.read(call,
        view -> page(from, to, kind, view.state(), VisibleEntries.of(call.principal(), store)));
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

  private Page page(long from, long to, String kind, LogState state, VisibleEntries visible) {
    AuditLogReader log = store.auditLog().newReader();
    long end = to == 0 ? state.sequence() : Math.min(to, state.sequence());
    long firstRemovable = canBeRemoved(kind) ? visible.firstRemovable() : Long.MAX_VALUE;
    List<LogEntry> entries = new ArrayList<>();
    long next = Math.max(1, from);
    int accesses = 0;
    for (int scanned = 0; next <= end && scanned < MAX_SCANNED && accesses < MAX_ACCESSES; scanned++) {
      // Segments have nothing for a listing of changes, which therefore works without the archive.
      long start = next >= firstRemovable ? next : store.log().entryAtOrAfter(next).header().sequence();
      LoggedEntry logged = log.next(start, end).orElse(null);
      long sequence = logged == null ? end + 1 : logged.header().sequence();
      List<LogEntry> items = new ArrayList<>();
      if (sequence > next && next >= firstRemovable) {
        items.add(LogEntry.ofRemovedRange(next, positionOf(sequence - 1, state),
            Clocks.instant(logged == null ? state.logTime() : logged.header().logTime())));
      }
      if (logged != null && matches(kind, logged.header().kind()) && visible.includes(logged)) {
        items.addAll(describer.describe(logged, visible));
      }
      // A cursor names a whole entry, so a batch is never split.
      if (!entries.isEmpty() && entries.size() + items.size() > Limits.MAX_LOG_ENTRIES) {
        break;
      }
      entries.addAll(items);
      accesses += items.stream().mapToInt(item -> item.accesses().size()).sum();
      next = Math.min(sequence, end) + 1;
    }
    return new Page(entries, next, state.sequence());
  }

  private static boolean matches(String filter, EntryKind kind) {
    return filter.isEmpty() || filter.equals(kind.label())
        || (kind == EntryKind.ACCESS_BATCH && filter.equals(EntryKind.ACCESS_RECORDED.label()));
  }

  /** Metadata entries include the records of tokens. */
  private static boolean canBeRemoved(String filter) {
    return Arrays.stream(EntryKind.values())
        .anyMatch(kind -> matches(filter, kind) && (SegmentEvent.isPackable(kind) || kind.subject() == Subject.NOTE));
  }

  private static Position positionOf(long sequence, LogState state) {
    Cluster cluster = state.requireCluster();
    return new Position(LongStream.rangeClosed(1, cluster.clusterEpoch())
        .filter(epoch -> cluster.containsPosition(epoch, sequence)).findFirst().orElseThrow(), sequence);
  }
}
