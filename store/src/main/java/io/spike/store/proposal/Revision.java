package io.spike.store.proposal;

import io.spike.store.entry.Blinded;
import io.spike.store.entry.Subject;

/**
 * The state of a secret or metadata record that a proposal was derived from.
 *
 * @param sequence the newest entry of its stream; 0 if it has none
 */
public record Revision(int tenant, Subject subject, Blinded stream, long sequence) {

  public Revision {
    if (subject != Subject.SECRET && subject != Subject.NOTE) {
      throw new IllegalArgumentException("streams with subject " + subject + " have no revision");
    }
  }
}
