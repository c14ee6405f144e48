package io.spike.raft.history;

import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies the Raft log that a node belongs to, much like etcd's cluster ID. Raft compares logs by term and index
 * only, which is not enough once nodes with lost disks have formed a second group from the same settings.
 *
 * @param token a random ID that is compared until {@code historyId} is known; chosen by each leader of a group that has
 *     no data, and fixed from the first proposal on. Empty if the data came from a version without histories
 * @param historyId identifies the initialization or restore that the log began with, see
 *     {@link io.spike.store.log.Replica#historyId}; empty until it is known
 * @param hasData whether the group has committed a proposal (a write), which it may have acknowledged
 */
public record History(String token, String historyId, boolean hasData) {

  /** Data that came from a version without histories, and whose first entry has not been applied yet. */
  public static final History UNIDENTIFIED = new History("", "", true);
  /** What a damaged node without a history file presents when it asks for help. Never stored. */
  public static final History ANY_DATA = new History("-", "", true);

  private static final Pattern ENCODED_FORM = Pattern.compile("([0-9a-f-]*):([0-9a-f]*):(data|empty)");

  /** The history of a new group. */
  public static History empty() {
    return new History(UUID.randomUUID().toString(), "", false);
  }

  /** Whether nodes of the two histories may exchange messages. Groups without data have nothing to lose, so they may merge. */
  public boolean matches(History other) {
    if (!hasData && !other.hasData) {
      return true;
    }
    if (!historyId.isEmpty() && !other.historyId.isEmpty()) {
      return historyId.equals(other.historyId);
    }
    if (equals(ANY_DATA) || other.equals(ANY_DATA)) {
      return hasData && other.hasData;
    }
    // Only clusters that an older version initialized have an empty token.
    return token.equals(other.token) && (!token.isEmpty() || (hasData && other.hasData));
  }

  /** Whether the data is more than a first proposal or an unfinished restore, which hold nothing that could be lost. */
  public boolean isInitialized() {
    return !historyId.isEmpty() || equals(UNIDENTIFIED);
  }

  public History withData() {
    return new History(token, historyId, true);
  }

  public History withHistoryId(String newHistoryId) {
    return new History(token, newHistoryId, true);
  }

  /** The form in files and messages. */
  public String encode() {
    return token + ":" + historyId + ":" + (hasData ? "data" : "empty");
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for anything else. */
  public static History decode(String text) {
    Matcher fields = ENCODED_FORM.matcher(text);
    if (!fields.matches()) {
      throw new IllegalArgumentException("malformed history ID");
    }
    return new History(fields.group(1), fields.group(2), fields.group(3).equals("data"));
  }
}
