package io.spike.store.log;

import io.spike.store.checkpoint.LogEvent;
import io.spike.store.codec.EntryCodec;
import io.spike.store.crypto.Crypto;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.entry.Subject;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Rebuilds the state by replaying the event log from its first entry, to verify a backup or reconstruct an earlier
 * state. It reads no encrypted payload, so it yields the same state root (hash of the state) regardless of what has
 * been erased. In a compacted log it yields the heads of permanent objects, but not the state root.
 * A head is the stored current state of one object, such as a secret. Not thread-safe; use once.
 */
public final class EventLogReplay {

  /** Entries replayed per write. Larger batches improve the locality of head reads and writes. */
  private static final int BATCH = 4096;

  private final LogStore log;
  private final Database heads;
  private final boolean compacted;
  private final Set<Family> keptFamilies;
  private final DeduplicationWindow deduplication = new DeduplicationWindow(this::scanRequests);
  private LogState state = LogState.EMPTY;
  /** The last entry before the batch; the deduplication window reads no further. */
  private long lastWrittenSequence;

  private EventLogReplay(LogStore log, Database heads, Set<Family> keptFamilies) {
    this.log = log;
    this.heads = heads;
    this.compacted = log.storage().packedUpTo() > 0;
    this.keptFamilies = keptFamilies;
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
   * Replays into {@code scratch} and leaves the {@code keptFamilies} families, which include the heads, as they were
   * after the last entry.
   */
  static LogState replay(LogStore log, long upTo, Database scratch, Set<Family> keptFamilies) throws IOException {
    EventLogReplay replay = new EventLogReplay(log, scratch, keptFamilies);
    List<byte[]> next;
    while (!(next = log.entryBytes(replay.state.sequence() + 1, upTo, BATCH)).isEmpty()) {
      replay.replayAll(next);
    }
    LogState state = replay.state;
    return state.sequence() == upTo
        ? state
        : state.withNextEntry(upTo, log.latestTimeOf(upTo), state.root(), state.keyRowCount());
  }

  /**
   * Whether a replay of the whole log gives its stored state. Packed entries cannot be replayed, so a compacted log is
   * compared by the heads that they do not affect.
   *
   * @param log must not change meanwhile
   */
  public static boolean reproducesState(LogStore log, Path scratch) throws IOException {
    try (Database heads = Database.open(scratch)) {
      LogState replayed = replay(log, log.state().sequence(), heads, Set.of(Family.HEADS));
      return log.storage().packedUpTo() == 0
          ? Arrays.equals(replayed.root(), log.state().root())
          : Arrays.equals(hashPermanentHeads(heads::scan), hashPermanentHeads(log.rows::scan));
    }
  }

  private static byte[] hashPermanentHeads(DeduplicationWindow.Scan rows) {
    MessageDigest digest = Crypto.sha256();
    rows.scan(Family.HEADS, new byte[0], new byte[0], (key, value) -> {
      Subject subject = Subject.of(key[Integer.BYTES]);
      if (subject != Subject.AUDIT && subject != Subject.LOG) {
        digest.update(Crypto.sha256(key, value));
      }
      return true;
    });
    return digest.digest();
  }

  private void replayAll(List<byte[]> stored) throws IOException {
    List<Entry> entries = new ArrayList<>(stored.size());
    for (byte[] bytes : stored) {
      entries.add(EntryCodec.decode(bytes));
    }
    for (int done = 0; done < entries.size();) {
      int end = done + 1;
      // The window reads only rows from before the batch, so no record may expire in the batch that adds it.
      long windowEnd = entries.get(done).header().logTime() + DeduplicationWindow.LENGTH_NANOS;
      while (end < entries.size() && entries.get(end).header().logTime() <= windowEnd) {
        end++;
      }
      replayBatch(entries.subList(done, end), stored.subList(done, end));
      done = end;
    }
  }

  private void replayBatch(List<Entry> entries, List<byte[]> stored) throws IOException {
    lastWrittenSequence = state.sequence();
    deduplication.beginBatch();
    List<byte[]> headKeys = new ArrayList<>(entries.size());
    for (Entry entry : entries) {
      Header header = entry.header();
      headKeys.add(RowKeys.head(header.tenant(), header.kind().subject(), header.stream()));
    }
    // Entries need no copy: the log has them.
    Transaction changes = new Transaction(new Prefetch((family, key) -> family == Family.ENTRIES
        ? log.entryBytes(ByteBuffer.wrap(key).getLong()).orElse(null)
        : heads.get(family, key), heads::getAll, headKeys), this::scan);
    for (int i = 0; i < entries.size(); i++) {
      if (compacted && entries.get(i).event() instanceof LogEvent event) {
        state = state.withNextEntry(entries.get(i).header().sequence() - 1, state.logTime(),
            event.recordedStateRoot().orElse(state.root()), state.keyRowCount());
      }
      EntryApplier.EntryEffects effects = EntryApplier.evolve(state, entries.get(i), stored.get(i), List.of(),
          List.of(), changes, deduplication);
      // Replaying later entries needs only the heads.
      effects.changes().stream().filter(change -> keptFamilies.contains(change.family())).forEach(changes::stage);
      state = effects.state();
    }
    heads.write(changes.changes());
  }

  private void scan(Family family, byte[] prefix, byte[] from, Database.RowVisitor row) {
    if (family == Family.ENTRIES) {
      log.rows.scan(family, prefix, from, row);
    } else {
      heads.scan(family, prefix, from, row);
    }
  }

  /**
   * Derives the deduplication window's rows by age from the requests' entries, since the replay does not write them.
   */
  private void scanRequests(Family family, byte[] prefix, byte[] from, Database.RowVisitor row) {
    long next = from.length == 1 ? 1 : RowKeys.sequenceOfAgeKey(from) + 1;
    log.rows.scan(Family.ENTRIES, new byte[0], RowKeys.entry(next), (_, stored) -> {
      Header header = EntryCodec.header(stored);
      return header.sequence() <= lastWrittenSequence && (!header.isDeduplicated()
          || row.visit(RowKeys.requestByAge(header.logTime(), header.sequence()),
              RowKeys.request(header.tenant(), header.actor(), header.request())));
    });
  }
}
