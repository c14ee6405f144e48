package io.spike.store.secret;

import io.spike.store.entry.Entry;
import java.util.Optional;

/** Looks up the log entries of one secret, to validate a command that refers to them by sequence. */
public interface SecretEntries {

  /** The entry at a sequence; empty if there is none or it belongs to another stream. */
  Optional<Entry> entry(long sequence);

  /** Whether an entry's value is still stored. */
  boolean hasValue(long sequence);
}
