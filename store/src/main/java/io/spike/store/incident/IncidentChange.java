package io.spike.store.incident;

import java.util.List;
import java.util.Map;

/** What one entry adds to an incident. Times are nanoseconds since 1970, and 0 stands for none. */
public sealed interface IncidentChange {

  enum SubjectType {
    LOGIN, ADDRESS, SPIFFE_ID, PATH, VALUE;

    public boolean isIdentity() {
      return this != PATH && this != VALUE;
    }
  }

  /**
   * The first entry. A path is not stored, so that erasing its tenant erases it.
   *
   * @param entry for a path, an entry of a secret whose full path starts with it; 0 if {@code name} has the whole subject
   * @param pathLength the length of that path
   * @param findings for a value, its matches and gaps, which no later scan could find; for a subject with several SPIFFE
   *     IDs, their items
   */
  record Opening(SubjectType type, String name, long entry, int pathLength, long since,
      long until, List<Finding> findings) implements IncidentChange {

    public Opening(SubjectType type, String name, long entry, int pathLength, long since, long until) {
      this(type, name, entry, pathLength, since, until, List.of());
    }
  }

  /**
   * What a scan found. Its parts apply in this order.
   *
   * @param added new items, and additions to known ones
   * @param reopened the items whose evidence and decision no longer hold
   */
  record Findings(List<Finding> added, List<Long> reopened, Map<Long, Evidence> evidence) implements IncidentChange {}

  /**
   * A person's decision. Its author and reason are in the entry's descriptor.
   *
   * @param accepted the items that were still exposed
   * @param marked the items that its author is about to mark as not secret; only those marks resolve them
   */
  record Decision(List<Long> confirmed, List<Long> accepted, List<Long> marked) implements IncidentChange {}

  /**
   * The incident is closed for as long as this is its last entry.
   *
   * @param isDiscarded whether it was a mistake, whose items were never resolved
   */
  record Closing(boolean isDiscarded) implements IncidentChange {}

  /**
   * Why an item needs no decision.
   *
   * @param text for people; contains no name
   * @param endedAt when the credential permanently stopped working; 0 if the evidence holds only while the state lasts
   * @param entry the entry that shows it; 0 for none
   */
  record Evidence(Kind kind, String text, long time, long endedAt, long entry) {

    /** The kinds of evidence that a scan treats differently. */
    public enum Kind {
      TOKENS_EXPIRED, MARKED_NOT_SECRET, OTHER
    }

    public Evidence(String text, long time, long endedAt, long entry) {
      this(Kind.OTHER, text, time, endedAt, entry);
    }
  }
}
