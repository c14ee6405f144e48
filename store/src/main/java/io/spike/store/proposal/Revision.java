package io.spike.store.proposal;

import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Subject;

/**
 * A precondition of a proposal, like an etcd revision comparison: the secret or metadata record must not have changed
 * since this log entry.
 *
 * @param sequence the newest entry about it; 0 if it has none
 */
public record Revision(int tenant, Subject subject, BlindedName stream, long sequence) {

  public Revision {
    if (subject != Subject.SECRET && subject != Subject.NOTE) {
      throw new IllegalArgumentException("streams with subject " + subject + " have no revision");
    }
  }
}
