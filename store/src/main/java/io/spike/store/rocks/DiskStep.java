package io.spike.store.rocks;

/**
 * A point just before or after a change to the store's files, at which tests inject faults through
 * {@link DiskFaultHook}.
 */
public enum DiskStep {
  /** A batch is about to be written, to memory only. */
  BEFORE_BATCH,
  /** A batch was written but is not published to readers yet. */
  AFTER_BATCH,
  /** A flush is about to start. */
  BEFORE_FLUSH,
  /** The flush has finished. */
  AFTER_FLUSH,
  /** A copy was written and may not be on disk yet. */
  COPY_WRITTEN,
  /** The copy is on disk. */
  COPY_FORCED,
  /** A column family is about to be rewritten. */
  BEFORE_COMPACTION,
  /** The column family was rewritten. */
  AFTER_COMPACTION,
  /** The replacement for the store's directory is complete and on disk. */
  SUCCESSOR_READY,
  /** The directory was moved aside; its replacement is not in place yet. */
  MOVED_ASIDE,
  /** The replacement is in place but not open yet. */
  EXCHANGED
}
