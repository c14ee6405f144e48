package io.spike.nexus.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Empty objects at the backup target through which the cancellation and the restore of a planned move exclude each other.
 * Each side writes its marker and then looks for the other's, so at least one sees the conflict. Every attempt has its own
 * marker, so that one that gives up cannot remove the marker of one that went ahead. Thread-safe.
 */
public record MoveMarkers(BackupTarget target, String cluster, String history) {

  static final String PREFIX = "move-";
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final String CLAIM = "claim";
  private static final String CANCEL = "cancel";
  private static final String CONFIRMED = ".confirmed";

  /** Announces that a restore is about to complete. Returns the marker's name. */
  public String addClaim(long frozenSequence) throws IOException, InterruptedException {
    return add(CLAIM, frozenSequence);
  }

  /** Announces that the old cluster is about to accept writes. Returns the marker's name. */
  public String addCancellation(long frozenSequence) throws IOException, InterruptedException {
    return add(CANCEL, frozenSequence);
  }

  /** The claims of all freezes, because a repeated start does not stop an earlier restore. */
  public List<String> claims() throws IOException, InterruptedException {
    return list(CLAIM, 0);
  }

  /** The cancellations of this freeze, and of those that replaced it. */
  public List<String> cancellations(long frozenSequence) throws IOException, InterruptedException {
    return list(CANCEL, frozenSequence);
  }

  /** Shows the restores of this freeze that they use the old cluster's target, and not a copy. Returns whether one is new. */
  public boolean confirmClaims(long frozenSequence) throws IOException, InterruptedException {
    boolean hasNew = false;
    for (String claim : list(CLAIM, frozenSequence)) {
      if (!isConfirmed(claim)) {
        target.putBytes(claim + CONFIRMED, new byte[0], TIMEOUT);
        hasNew = true;
      }
    }
    return hasNew;
  }

  public boolean isConfirmed(String claim) throws IOException, InterruptedException {
    return target.list(claim).contains(claim + CONFIRMED);
  }

  public void remove(String name) throws IOException, InterruptedException {
    target.delete(name);
  }

  void removeAll() throws IOException, InterruptedException {
    for (String name : target.list(prefix())) {
      remove(name);
    }
  }

  private String add(String kind, long frozenSequence) throws IOException, InterruptedException {
    String name = prefix() + kind + "-" + frozenSequence + "-" + UUID.randomUUID();
    target.putBytes(name, new byte[0], TIMEOUT);
    return name;
  }

  private List<String> list(String kind, long minSequence) throws IOException, InterruptedException {
    Pattern format = Pattern.compile(Pattern.quote(prefix() + kind) + "-(\\d{1,18})-[0-9a-f-]{36}");
    return target.list(prefix() + kind).stream().map(format::matcher)
        .filter(name -> name.matches() && Long.parseLong(name.group(1)) >= minSequence).map(name -> name.group())
        .toList();
  }

  /** Not a folder: in a directory, the user who created it might be the only one who can write to it. */
  private String prefix() {
    return PREFIX + cluster + "." + history + "-";
  }
}
