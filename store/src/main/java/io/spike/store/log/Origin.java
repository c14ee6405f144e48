package io.spike.store.log;

import io.spike.store.entry.Header;

/**
 * The restores that a log has been through, as far as they recorded a {@link RestoreMode}.
 *
 * @param restoreSequence the entry of the latest one; 0 for none
 * @param restoreTime that entry's log time, in nanoseconds since 1970
 * @param rehearsalSequence the entry of the first rehearsal; 0 for none
 */
public record Origin(long restoreSequence, long restoreTime, long rehearsalSequence) {

  public static final Origin BOOTSTRAP = new Origin(0, 0, 0);

  /** A copy of a rehearsal is one too, so that no quorum recovery or second restore connects it to production. */
  public boolean isRehearsal() {
    return rehearsalSequence != 0;
  }

  /** The origin after the entry that starts the next epoch. */
  Origin after(Header epochStart) {
    boolean rehearses = RestoreMode.REHEARSAL.isRecordedIn(epochStart);
    if (!rehearses && !RestoreMode.REPLACEMENT.isRecordedIn(epochStart)) {
      return this;
    }
    return new Origin(epochStart.sequence(), epochStart.logTime(),
        rehearses && !isRehearsal() ? epochStart.sequence() : rehearsalSequence);
  }
}
