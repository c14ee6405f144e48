package io.spike.nexus.secret;

import java.util.List;
import java.util.OptionalLong;

/**
 * A request to delete, undelete or destroy versions.
 *
 * @param versions their numbers; an empty list means the version that the {@link VersionSelection} selects
 * @param all whether all versions are meant instead
 * @param cas the version that must be current, 0 for none; empty for any
 */
public record VersionChange(Action action, List<Long> versions, boolean all, OptionalLong cas) {

  /** What happens to the versions. */
  public enum Action {
    /** They become unreadable, but can be restored. */
    DELETE,
    /** Deleted and expired ones become readable, and their lifetime starts again. */
    UNDELETE,
    /** Their values are removed permanently. */
    DESTROY
  }

  public static VersionChange of(Action action, List<Long> versions) {
    return new VersionChange(action, versions, false, OptionalLong.empty());
  }
}
