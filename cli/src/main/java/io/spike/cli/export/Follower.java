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
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the log and delivers each entry to a sink at least once, in order per tenant. New entries and the {@link
 * Backlog} of unsealed tenants alternate page by page, so that neither stalls the other.
 */
final class Follower {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  /** Limits the requests for sealed tenants to twenty a second, however many there are. */
  private static final Duration PROBE_INTERVAL = Duration.ofMillis(50);

  private final SpikeClient client;
  private final Sink sink;
  private final Consumer<String> notices;
  private final Progress progress;
  private final Omissions omissions;
  private Backlog backlog;
  private @Nullable Position last;
  private @Nullable Cursor saved;
  private long next = 1;
  private long nextProbe = System.nanoTime();
  private boolean started;
  /** Whether the sink's entries are known to match this log. */
  private boolean positionVerified;

  /** Saves the sink's position. */
  interface Progress {
    void reached(Cursor cursor) throws IOException, CommandException;
  }

  /** Starts at the first entry by default. */
  Follower(SpikeClient client, Sink sink, Consumer<String> notices, Progress progress) {
    this.client = client;
    this.sink = sink;
    this.notices = notices;
    this.progress = progress;
    this.omissions = new Omissions(notices);
    this.backlog = new Backlog(Map.of(), notices);
  }

  void startAt(long sequence) {
    next = sequence;
  }

  void resume(Cursor cursor) {
    saved = cursor;
    last = cursor.position();
    next = last.sequence() + 1;
    backlog = new Backlog(cursor.pending(), notices);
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
        if (step()) {
          if (once)
            break;
          Thread.sleep(POLL_INTERVAL);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      interruption = once ? "interrupted before the end of the log" : "";
    }
    String missing = Stream.of(interruption, backlog.summary(), omissions.summary()).filter(part -> !part.isEmpty())
        .collect(Collectors.joining("; "));
    if (!missing.isEmpty())
      throw new CommandException(ExitCode.INCOMPLETE, "The export is incomplete: " + missing + ".");
  }

  /** Whether there is nothing more to send for now. After the first success, waits out cluster outages. */
  private boolean step() throws IOException, CommandException, InterruptedException {
    try {
      boolean atEnd = sendNewEntries();
      sendBacklog();
      return atEnd && !backlog.isCatchingUp();
    } catch (SpikeException e) {
      // The cluster may be restored from a backup during an outage.
      positionVerified = false;
      if ((e.kind() != SpikeException.Kind.NOT_READY && e.kind() != SpikeException.Kind.UNAVAILABLE) || !started)
        throw e;
      notices.accept("the log is unavailable, retrying: " + e.getMessage());
      Thread.sleep(POLL_INTERVAL);
      return false;
    }
  }

  private boolean sendNewEntries() throws IOException, CommandException, InterruptedException {
    if (!positionVerified && last != null)
      next = Math.min(next, resumeSequenceAfter(last));
    backlog.settle(next);
    LogAnswer page = client.log(next, 0, "");
    started = true;
    positionVerified = true;
    deliver(backlog.admit(page.entries()));
    if (!page.entries().isEmpty())
      last = page.entries().getLast().position();
    next = page.next();
    save();
    return next > page.newest();
  }

  private void sendBacklog() throws IOException, CommandException, InterruptedException {
    if (!backlog.isCatchingUp() && System.nanoTime() - nextProbe >= 0) {
      Map<Long, Long> pending = backlog.pending();
      pending.forEach((tenant, from) -> backlog.probed(tenant, client.log(from, from, "").entries()));
      nextProbe = System.nanoTime() + PROBE_INTERVAL.multipliedBy(pending.size()).toNanos();
    }
    if (backlog.isCatchingUp()) {
      LogAnswer page = client.log(backlog.catchUpFrom(), next - 1, "");
      deliver(backlog.catchUp(page.entries(), page.next()));
      backlog.settle(next);
      save();
    }
  }

  private void deliver(List<LogEntry> entries) throws IOException, InterruptedException {
    if (!entries.isEmpty())
      sink.send(entries);
    entries.forEach(omissions::sent);
  }

  private void save() throws IOException, CommandException {
    Cursor cursor = last == null ? null : new Cursor(last, backlog.pending());
    if (cursor != null && !cursor.equals(saved))
      progress.reached(cursor);
    saved = cursor;
  }

  /**
   * The first sequence missing from a sink that has everything up to {@code lastPosition}. After a restore, new entries replace
   * those that were not in the backup.
   */
  private long resumeSequenceAfter(Position last) {
    if (last.sequence() == 0 || isInLog(last))
      return last.sequence() + 1;
    long kept = 0;
    for (long lost = last.sequence(); lost - kept > 1;) {
      long middle = kept + (lost - kept) / 2;
      if (isInLog(new Position(last.epoch(), middle))) {
        kept = middle;
      } else {
        lost = middle;
      }
    }
    notices.accept("the cluster was restored from a backup that ends at " + new Position(last.epoch(), kept)
        + "; sending all later entries, which have new positions");
    return kept + 1;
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
