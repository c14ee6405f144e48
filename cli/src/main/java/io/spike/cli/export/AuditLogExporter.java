package io.spike.cli.export;

import io.spike.api.Consistency;
import io.spike.api.LogAnswer;
import io.spike.api.LogEntry;
import io.spike.api.Position;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the audit log and delivers each entry to a sink at least once, in order per tenant. A sealed tenant's entries
 * cannot be decrypted, so they wait in the {@link SealedTenantBacklog}. Once it is unsealed, new entries and the
 * backlog alternate page by page, so that neither stalls the other.
 */
final class AuditLogExporter {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  /** Limits the requests for sealed tenants to twenty a second, however many there are. */
  private static final Duration PROBE_INTERVAL = Duration.ofMillis(50);

  private final SpikeClient client;
  private final Sink sink;
  private final Consumer<String> notices;
  private final CursorStore cursorStore;
  private final MissingDetailsCounter missingDetails;
  private final List<String> gaps = new ArrayList<>();
  private SealedTenantBacklog backlog;
  private @Nullable EntryFilter filter;
  private @Nullable Position lastPosition;
  private @Nullable ExportCursor savedCursor;
  private long nextSequence = 1;
  private long nextProbeNanos = System.nanoTime();
  private boolean hasConnected;
  /** Whether the sink's entries are known to match this log. */
  private boolean positionVerified;

  /** Saves the sink's position. */
  interface CursorStore {
    void store(ExportCursor cursor) throws IOException, CommandException;
  }

  /** Starts at the first entry by default. */
  AuditLogExporter(SpikeClient client, Sink sink, Consumer<String> notices, CursorStore cursorStore) {
    this.client = client;
    this.sink = sink;
    this.notices = notices;
    this.cursorStore = cursorStore;
    this.missingDetails = new MissingDetailsCounter(notices);
    this.backlog = new SealedTenantBacklog(Map.of(), notices);
  }

  void startAt(long sequence) {
    nextSequence = sequence;
  }

  void setFilter(EntryFilter filter) {
    this.filter = filter;
  }

  void resume(ExportCursor cursor) {
    savedCursor = cursor;
    lastPosition = cursor.position();
    nextSequence = lastPosition.sequence() + 1;
    backlog = new SealedTenantBacklog(cursor.pending(), notices);
  }

  /**
   * Runs until interrupted, or with {@code once} until the end of the log.
   *
   * @throws IOException if the sink fails or progress cannot be saved
   * @throws CommandException if the export ends incomplete
   */
  void run(boolean once) throws IOException, CommandException {
    String interruption = "";
    try {
      while (true) {
        if (sendNextPages(once)) {
          if (once)
            break;
          Thread.sleep(POLL_INTERVAL);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      interruption = once ? "interrupted before the end of the log" : "";
    }
    String missing = Stream
        .of(interruption, String.join("; ", gaps), backlog.summary(),
            filter == null ? missingDetails.summary() : filter.summary())
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining("; "));
    if (!missing.isEmpty())
      throw new CommandException(ExitCode.INCOMPLETE, "The export is incomplete: " + missing + ".");
  }

  /** Whether there is nothing more to send for now. After the first success, a continuous export waits out cluster outages. */
  private boolean sendNextPages(boolean once) throws IOException, CommandException, InterruptedException {
    try {
      boolean atEnd = sendNewEntries(once && !hasConnected);
      sendBacklog();
      return atEnd && !backlog.isCatchingUp();
    } catch (SpikeException e) {
      // The cluster may be restored from a backup during an outage.
      positionVerified = false;
      if ((e.kind() != SpikeException.Kind.NOT_READY && e.kind() != SpikeException.Kind.UNAVAILABLE) || !hasConnected
          || once)
        throw e;
      prepareRetry(e);
    } catch (EntryFilter.NotSearchableException e) {
      if (once)
        throw new IOException(e.getMessage(), e);
      prepareRetry(e);
    }
    return false;
  }

  private void prepareRetry(RuntimeException failure) throws InterruptedException {
    notices.accept("the log is unavailable, retrying: " + failure.getMessage());
    // The filter's query can fail after the backlog has released its entries.
    if (filter != null && savedCursor != null)
      resume(savedCursor);
    Thread.sleep(POLL_INTERVAL);
  }

  private boolean sendNewEntries(boolean closeCounts) throws IOException, CommandException, InterruptedException {
    if (!positionVerified && lastPosition != null)
      nextSequence = Math.min(nextSequence, resumeSequenceAfter(lastPosition));
    backlog.dropCaughtUpTenants(nextSequence);
    LogAnswer page = client.log(nextSequence, 0, "", closeCounts);
    page.gaps().forEach(gap -> gaps.add(gap.message()));
    hasConnected = true;
    positionVerified = true;
    deliver(backlog.holdSealedEntries(page.entries()));
    if (!page.entries().isEmpty())
      lastPosition = page.entries().getLast().position();
    nextSequence = page.next();
    saveCursor();
    return nextSequence > page.newest();
  }

  private void sendBacklog() throws IOException, CommandException, InterruptedException {
    if (!backlog.isCatchingUp() && System.nanoTime() - nextProbeNanos >= 0) {
      Map<Long, Long> pending = backlog.pending();
      pending.forEach((tenant, from) -> backlog.recordProbe(tenant, client.log(from, from, "").entries()));
      nextProbeNanos = System.nanoTime() + PROBE_INTERVAL.multipliedBy(pending.size()).toNanos();
    }
    if (backlog.isCatchingUp()) {
      LogAnswer page = client.log(backlog.catchUpFrom(), nextSequence - 1, "");
      deliver(backlog.catchUp(page.entries(), page.next()));
      backlog.dropCaughtUpTenants(nextSequence);
      saveCursor();
    }
  }

  private void deliver(List<LogEntry> entries) throws IOException, InterruptedException {
    List<LogEntry> selected = filter == null || entries.isEmpty() ? entries : filter.select(entries);
    if (!selected.isEmpty())
      sink.send(selected);
    selected.forEach(missingDetails::recordOutput);
  }

  private void saveCursor() throws IOException, CommandException {
    ExportCursor cursor = lastPosition == null ? null : new ExportCursor(lastPosition, backlog.pending());
    if (cursor != null && !cursor.equals(savedCursor))
      cursorStore.store(cursor);
    savedCursor = cursor;
  }

  /**
   * The first sequence missing from a sink that has everything up to {@code lastPosition}. After a restore, new entries replace
   * those that were not in the backup.
   */
  private long resumeSequenceAfter(Position lastPosition) {
    if (lastPosition.sequence() == 0 || isInLog(lastPosition))
      return lastPosition.sequence() + 1;
    long lastInLog = 0;
    for (long firstLost = lastPosition.sequence(); firstLost - lastInLog > 1;) {
      long middle = lastInLog + (firstLost - lastInLog) / 2;
      if (isInLog(new Position(lastPosition.epoch(), middle))) {
        lastInLog = middle;
      } else {
        firstLost = middle;
      }
    }
    notices
        .accept("the cluster was restored from a backup that ends at " + new Position(lastPosition.epoch(), lastInLog)
            + "; sending all later entries, which have new positions");
    return lastInLog + 1;
  }

  private boolean isInLog(Position position) {
    try {
      client.with(client.options().withConsistency(new Consistency.AtLeast(position)))
          .log(position.sequence(), position.sequence(), "");
      return true;
    } catch (SpikeException e) {
      if (e.kind() != SpikeException.Kind.GONE)
        throw e;
      return false;
    }
  }
}
