package io.spike.store.log;

import io.spike.store.codec.EntryCodec;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Rebuilds the state by replaying the event log from its first entry, to verify a backup or reconstruct an earlier
 * state. It reads no encrypted payload, so it yields the same state root (hash of the state) regardless of what has
 * been erased. Not thread-safe; use once.
 */
public final class EventLogReplay {

  /** Entries folded per write. Larger batches improve the locality of head reads and writes. */
  private static final int BATCH = 4096;

  private final LogStore log;
  private final Database heads;
  private final Set<Family> kept;
  private final Window window = new Window(this::requests);
  private LogState state = LogState.EMPTY;
  /** The last entry before the batch; the deduplication window reads no further. */
  private long settled;

  private EventLogReplay(LogStore log, Database heads, Set<Family> kept) {
    this.log = log;
    this.heads = heads;
    this.kept = kept;
  }

  /**
   * The state after entries 1 to {@code upTo}, without a Raft position.
   *
   * @param log only read; it may keep growing meanwhile
   * @param upTo a sequence that the log holds
   * @param scratch an empty or nonexistent directory for intermediate heads; the caller deletes it
   * @throws IOException if {@code scratch} cannot be used
   * @throws IllegalStateException if an entry is missing
   * @throws IllegalArgumentException if an entry is malformed
   */
  public static LogState replay(LogStore log, long upTo, Path scratch) throws IOException {
    try (Database heads = Database.open(scratch)) {
      return replay(log, upTo, heads, Set.of(Family.HEADS));
    }
  }

  /**
   * Replays into {@code scratch} and leaves the {@code kept} families, which include the heads, as they were after the
   * last entry.
   */
  static LogState replay(LogStore log, long upTo, Database scratch, Set<Family> kept) throws IOException {
    EventLogReplay replay = new EventLogReplay(log, scratch, kept);
    while (replay.state.sequence() < upTo) {
      long first = replay.state.sequence() + 1;
      replay.foldAll(log.stored(first, Math.min(upTo, first + BATCH - 1)));
    }
    return replay.state;
  }

  private void foldAll(List<byte[]> stored) throws IOException {
    List<Entry> entries = new ArrayList<>(stored.size());
    for (byte[] bytes : stored) {
      entries.add(EntryCodec.decode(bytes));
    }
    for (int done = 0; done < entries.size();) {
      int end = done + 1;
      // The window reads only rows from before the batch, so no record may expire in the batch that adds it.
      long windowEnd = entries.get(done).header().logTime() + Window.LENGTH;
      while (end < entries.size() && entries.get(end).header().logTime() <= windowEnd) {
        end++;
      }
      fold(entries.subList(done, end), stored.subList(done, end));
      done = end;
    }
  }

  private void fold(List<Entry> entries, List<byte[]> stored) throws IOException {
    settled = state.sequence();
    window.begin();
    List<byte[]> touched = new ArrayList<>(entries.size());
    for (Entry entry : entries) {
      Header header = entry.header();
      touched.add(Keys.head(header.tenant(), header.kind().subject(), header.stream()));
    }
    // Entries need no copy: the log has them.
    Transaction changes = new Transaction(new Prefetch((family, key) -> family == Family.ENTRIES
        ? log.stored(ByteBuffer.wrap(key).getLong()).orElse(null)
        : heads.get(family, key), heads::getAll, touched), heads::scan);
    for (int i = 0; i < entries.size(); i++) {
      Evolver.Step step = Evolver.evolve(state, entries.get(i), stored.get(i), List.of(), List.of(), changes, window);
      // Folding later entries needs only the heads.
      step.changes().stream().filter(change -> kept.contains(change.family())).forEach(changes::stage);
      state = step.state();
    }
    heads.write(changes.changes());
  }

  /**
   * Derives the deduplication window's rows by age from the requests' entries, since the replay does not write them.
   */
  private void requests(Family family, byte[] prefix, byte[] from, Database.Row row) {
    long next = from.length == 1 ? 1 : Keys.sequenceOfAge(from) + 1;
    while (next <= settled) {
      long last = Math.min(settled, next + Window.FETCH - 1);
      for (byte[] stored : log.stored(next, last)) {
        Header header = EntryCodec.decode(stored).header();
        byte[] request = Keys.request(header.tenant(), header.actor(), header.request());
        if (!header.kind().control() && header.ordinal() == 0
            && !row.visit(Keys.age(header.logTime(), header.sequence()), request)) {
          return;
        }
      }
      next = last + 1;
    }
  }
}
