package io.spike.store.entry;

import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The unencrypted data of a log entry, called its facts in docs/reference/verify.md. It is permanent, so it must not contain
 * anything that has to be erasable. The entries about one object, such as a secret, form a stream; the object's stored
 * current state is the stream's head.
 *
 * <p>Each subject has its own sealed type in its package, so that the code that updates its state cannot receive
 * another subject's events.
 */
public interface Event {

  EntryKind kind();

  /** The event data, without its length, as docs/reference/verify.md lays it out under the kind. */
  byte[] encodeData();

  /** The cluster epoch of this event's entry, given that of the previous entry. */
  default long clusterEpoch(long current) {
    return current;
  }

  /** Reads the sequence of the newest entry from the stored head of this event's stream. */
  long lastSequence(byte[] head);

  /**
   * The change in the tenant's usage.
   *
   * @param addedBytes size of the entry's value, 0 for none
   * @param head the stream's stored head before the entry; null before its first entry
   * @param valueBytes returns the size of an earlier entry's value
   */
  default Usage usageChange(int addedBytes, byte @Nullable [] head, LongUnaryOperator valueBytes) {
    return Usage.NONE;
  }

  /** Applies this event to the heads that it affects; must handle every event that was ever accepted. */
  void evolve(Header header, MutableState state);
}
