package io.spike.raft.history;

import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies the Raft log that a node belongs to, much like etcd's cluster ID. Raft compares logs by term and index
 * only, which is not enough once nodes with lost disks have formed a second group from the same settings.
 *
 * @param token random; chosen by each leader of a group that has no data, and fixed from the first proposal on. Empty if the data
 *     came from a version without histories
 * @param origin identifies the initialization or restore that the log began with, see
 *     {@link io.spike.store.log.Replica#origin}; empty until it is known
 * @param hasData whether the group has committed a proposal, which it may have acknowledged
 */
public record History(String token, String origin, boolean hasData) {

  /** Data that came from a version without histories, and whose first entry has not been applied yet. */
  public static final History UNIDENTIFIED = new History("", "", true);

  private static final Pattern TEXT = Pattern.compile("([0-9a-f-]*):([0-9a-f]*):(data|empty)");

  /** The history of a new group. */
  public static History empty() {
    return new History(UUID.randomUUID().toString(), "", false);
  }

  /** Whether nodes of the two histories may exchange messages. Groups without data have nothing to lose, so they may merge. */
  public boolean matches(History other) {
    if (!hasData && !other.hasData) {
      return true;
    }
    if (!origin.isEmpty() && !other.origin.isEmpty()) {
      return origin.equals(other.origin);
    }
    if (equals(UNIDENTIFIED) || other.equals(UNIDENTIFIED)) {
      return hasData && other.hasData;
    }
    return !token.isEmpty() && token.equals(other.token);
  }

  public History withData() {
    return new History(token, origin, true);
  }

  public History withOrigin(String known) {
    return new History(token, known, true);
  }

  /** The form in files and messages. */
  public String encode() {
    return token + ":" + origin + ":" + (hasData ? "data" : "empty");
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for anything else. */
  public static History decode(String text) {
    Matcher fields = TEXT.matcher(text);
    if (!fields.matches()) {
      throw new IllegalArgumentException("malformed history ID");
    }
    return new History(fields.group(1), fields.group(2), fields.group(3).equals("data"));
  }
}
