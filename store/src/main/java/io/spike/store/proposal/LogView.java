package io.spike.store.proposal;

import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Entry;
import io.spike.store.entry.PayloadKey;
import io.spike.store.entry.Subject;
import io.spike.store.merkle.MerkleTree;
import io.spike.store.rocks.Rows;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * What a command can read while it is accepted or rejected: the log, including earlier entries of the same proposal,
 * and the data attached to the command. A stream is the entries about one object, and its head is that object's stored
 * current state.
 */
public interface LogView {

  /** Number of the tenant that the command goes to. */
  int tenant();

  /** The root epoch known to the proposer. */
  int rootEpoch();

  /** Blinded name of the command's stream. */
  BlindedName stream();

  /** The wrapped keys that came with it. */
  List<WrappedKey> keys();

  /** The stored head of its stream; null where nothing was ever written. */
  byte @Nullable [] head();

  /** The stored head of another stream in the system tenant; null if nothing was ever written. */
  byte @Nullable [] head(Subject subject, BlindedName stream);

  /** Sequence of the newest entry. */
  long sequence();

  /** The state root after it, 32 bytes, not copied. */
  byte[] stateRoot();

  /** The log time that the command's entry would have, nanoseconds since 1970. */
  long logTime();

  /** The entry at a sequence; empty where there is none. */
  Optional<Entry> entry(long sequence);

  /** A stored payload; empty where it was removed, or never was. */
  Optional<byte[]> payload(PayloadKey payload);

  /** The keys that an entry added; empty if they were removed. */
  Optional<List<WrappedKey>> keys(long entry);

  /** The Merkle tree over all entries. */
  MerkleTree tree();

  /** The highest feature level that this version knows. */
  int newestLevel();

  /** Up to {@code max} entries from {@code first} to {@code last}, without those that were packed. */
  List<Entry> entries(long first, long last, int max);

  /** The log time at which a packed range ends; empty unless one ends exactly at {@code sequence}. */
  OptionalLong packedRangeEndTime(long sequence);

  /** A tenant's current key epoch; empty if it is unknown or erased. */
  OptionalInt keyEpoch(int tenant);

  boolean isCompactionEnabled();

  /** Whether sections, segments or the summary may still hold data under this key epoch of a tenant. */
  boolean hasCompactedDataUnder(int tenant, int keyEpoch);

  /** The stored rows, for commands that change more than heads. */
  Rows rows();
}
